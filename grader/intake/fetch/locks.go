package fetch

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"time"

	"distlabs/grader/internal/disk"
)

// minLockAge protects the locks of programs that we can't see, such as a git in another container.
const minLockAge = 10 * time.Minute

// scratch returns a private folder for new clones. It exists from the start of a fetch until a fetch has fully succeeded.
func (c clone) scratch() string { return filepath.Join(RecordFolder(c.dir), "unfinished") }

// prepare removes what earlier fetches left behind, and creates the scratch folder.
func (c clone) prepare(ctx context.Context) error {
	minAge := minLockAge
	if disk.Exists(c.scratch()) { // the previous fetch's git may have been killed just now
		minAge = 0
	}
	if err := errors.Join(c.removeStaleLocks(ctx, minAge), disk.MkdirAll(c.scratch())); err != nil {
		return err
	}
	makePrivate(c.scratch())
	return errors.Join(c.emptyScratch(ctx), disk.RemoveUnfinished(filepath.Join(RecordFolder(c.dir), recordFile)))
}

// emptyScratch removes unfinished clones, unless a git that has outlived its grader is still writing one.
func (c clone) emptyScratch(ctx context.Context) error {
	entries, err := os.ReadDir(c.scratch())
	for _, e := range entries {
		if path := filepath.Join(c.scratch(), e.Name()); checkIdle(ctx, path) == nil {
			err = errors.Join(err, disk.RemoveAll(path))
		}
	}
	return err
}

// removeScratch marks the fetch as finished.
func (c clone) removeScratch() error {
	if entries, _ := os.ReadDir(c.scratch()); len(entries) > 0 {
		return nil // see emptyScratch
	}
	return disk.RemoveAll(c.scratch())
}

// removeStaleLocks removes the locks and partial downloads of gits that have ended. A lock doesn't name its owner, so
// they all stay while any git is working in the clone. If one of them is in the way, our own git will report it.
func (c clone) removeStaleLocks(ctx context.Context, minAge time.Duration) error {
	locks, err := c.gitFiles()
	maps.DeleteFunc(locks, func(path string, info fs.FileInfo) bool {
		return info.IsDir() || !c.isTemporary(path) || time.Since(info.ModTime()).Abs() < minAge
	})
	if err != nil || len(locks) == 0 || checkIdle(ctx, c.dir) != nil {
		return err
	}
	for path, seen := range locks {
		// The owner may have finished before checkIdle looked, and another git may have taken the lock since.
		if now, statErr := os.Lstat(path); statErr == nil && now.ModTime().Equal(seen.ModTime()) {
			err = errors.Join(err, disk.RemoveAll(path))
		}
	}
	return err
}

// isTemporary reports whether git would have removed a file before exiting. A branch's name can't end in ".lock".
func (c clone) isTemporary(path string) bool {
	isDownload := disk.IsBelow(c.objects(), path) && strings.HasPrefix(filepath.Base(path), "tmp_")
	return isDownload || strings.HasSuffix(path, ".lock") || path == filepath.Join(c.gitDir(), "packed-refs.new")
}
