package release

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"distlabs/grader/internal/disk"
)

const (
	// unfinishedMarker exists in a folder while a release is being written or removed there, so that the next release
	// recognises the folder after an interruption.
	unfinishedMarker = "UNFINISHED-RELEASE"

	// sumsFile records what was written to a release's folder. Git ignores it there, and the archive omits it.
	sumsFile = "out/released.sha256"
)

// WriteFolder replaces the release in a folder with the tree. If somebody has worked in the folder, WriteFolder first
// copies their files next to it, and prints where they are.
func (t Tree) WriteFolder(dir string, out io.Writer) error {
	if err := t.emptyFolder(dir, out); err != nil {
		return err
	}
	var sums []byte
	for _, name := range t.paths() {
		sums = append(sums, sumOf(name, t[name])...)
	}
	if err := errors.Join(disk.WriteAll(dir, t), disk.WriteAll(dir, Tree{sumsFile: sums})); err != nil {
		return err
	}
	return disk.RemoveAll(filepath.Join(dir, unfinishedMarker))
}

// RemoveFolder removes a release's folder and its archive. It keeps edits as [Tree.WriteFolder] does.
func RemoveFolder(dir string, out io.Writer) error {
	if err := Tree(nil).emptyFolder(dir, out); err != nil {
		return err
	}
	return errors.Join(disk.RemoveAll(ArchiveOf(dir)), disk.RemoveAll(dir))
}

// ArchiveOf returns the path of the archive next to a release's folder.
func ArchiveOf(dir string) string { return filepath.Clean(dir) + ".tar.gz" }

// CheckReplaceable returns an error if a folder contains anything but a release.
func CheckReplaceable(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil && !disk.Missing(err) {
		return err
	}
	has := func(name string) bool { return disk.Exists(filepath.Join(dir, name)) }
	isRelease := (has(versionFile) || has(unfinishedMarker)) && !has(".git") && !has("grader")
	if len(entries) > 0 && !isRelease {
		return fmt.Errorf("%s is not empty and is not a release: choose another folder with -o", dir)
	}
	return nil
}

// emptyFolder makes room for the tree, and leaves only unfinishedMarker in the folder.
func (t Tree) emptyFolder(dir string, out io.Writer) error {
	if err := CheckReplaceable(dir); err != nil {
		return err
	}
	marker := filepath.Join(dir, unfinishedMarker)
	if disk.Exists(dir) && !disk.Exists(marker) {
		if err := t.keepEdits(dir, out); err != nil {
			return err
		}
	}
	if err := disk.Create(marker, disk.Text(nil)); err != nil {
		return err
	}
	entries, err := os.ReadDir(dir)
	err = errors.Join(err, disk.Sync(marker, dir))
	for _, e := range entries {
		if err == nil && e.Name() != unfinishedMarker {
			err = disk.RemoveAll(filepath.Join(dir, e.Name()))
		}
	}
	return err
}

// generated matches the files that programs leave in a release's folder.
var generated = regexp.MustCompile(`^out/|(^|/)(_artifacts/|__debug_bin|\.DS_Store$)|\.test$`)

// keepEdits copies the files in a release's folder that are neither as they were written, nor in the tree.
func (t Tree) keepEdits(dir string, out io.Writer) error {
	sums, noSums := os.ReadFile(filepath.Join(dir, sumsFile))
	to := disk.Unused(filepath.Join(filepath.Dir(filepath.Clean(dir)), "_"+filepath.Base(dir)+"-edits"))
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		isOurs := noSums != nil && (strings.HasPrefix(name, solutions+"/") || strings.HasPrefix(name, "site/"))
		if err != nil || !d.Type().IsRegular() || generated.MatchString(name) || isOurs {
			return err
		}
		text, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil || bytes.Equal(text, t[name]) || bytes.Contains(sums, sumOf(name, text)) {
			return err
		}
		return disk.Replace(filepath.Join(to, name), disk.FileMode, disk.Text(text))
	})
	if err == nil && disk.Exists(to) {
		fmt.Fprintf(out, "some files in %s may have been edited, so they were copied to %s\n", dir, to)
	}
	return err
}

// sumOf returns a file's line in sumsFile.
func sumOf(name string, text []byte) []byte {
	return fmt.Appendf(nil, "%x  %s\n", sha256.Sum256(text), name)
}
