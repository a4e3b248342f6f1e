package journal

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/warning"
)

// leftover is the name of a folder that couldn't be removed. It gets a number if there are several.
const leftover = ".leftover"

var leftoverName = regexp.MustCompile(`^` + regexp.QuoteMeta(leftover) + `(-\d+)?$`)

// IsLeftover reports whether path names a folder that [Discard] couldn't remove.
func IsLeftover(path string) bool { return leftoverName.MatchString(filepath.Base(path)) }

// Discard removes a folder that a change no longer needs. That can fail for a while: NFS, for example, keeps a deleted
// file under a hidden name as long as a program has it open. Discard then renames the folder and prints a warning, and
// the next [Lock] tries again.
func Discard(path string) error {
	removeErr := disk.RemoveAll(path)
	if removeErr == nil {
		return nil
	}
	aside := disk.Unused(filepath.Join(filepath.Dir(path), leftover))
	if err := disk.Rename(path, aside); err != nil {
		return errors.Join(removeErr, err)
	}
	fmt.Fprintln(os.Stderr, warning.Leftovers.Textf("some old files couldn't be deleted (%v). They are now in %s, and the next "+
		"command will try again. Close any program that has them open.", removeErr, aside))
	return nil
}

// RemoveLeftovers removes what [Discard] has left in a folder.
func RemoveLeftovers(dir string) error {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if path := filepath.Join(dir, e.Name()); IsLeftover(path) {
			if removeErr := disk.RemoveSynced(path); removeErr != nil {
				err = errors.Join(err, fmt.Errorf("cannot delete the old files in %s: %w", path, removeErr))
			}
		}
	}
	return err
}
