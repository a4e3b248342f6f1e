package disk

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// CheckWritable returns an error if this account may not change one of the files or folders. Missing ones are skipped.
func CheckWritable(paths ...string) error {
	for _, path := range paths {
		if err := accessError(path); err != nil {
			return &fs.PathError{Op: "change", Path: path, Err: err}
		}
	}
	return nil
}

// CheckRemovable returns an error if this account may not remove a file, or a folder with its contents. It doesn't look
// into the skipped folders.
func CheckRemovable(path string, skipped ...string) error {
	if !IsTaken(path) {
		return nil
	}
	return filepath.WalkDir(path, func(path string, _ fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case slices.Contains(skipped, path):
			return fs.SkipDir
		}
		return CheckWritable(filepath.Dir(path))
	})
}

// MakePrivate takes away other accounts' rights to files and folders. The group keeps its rights if it may write, or if the
// path is in a group folder. Close ignores errors, because a path may be missing or belong to a colleague.
func MakePrivate(paths ...string) {
	for _, path := range paths {
		if info, err := os.Lstat(path); err == nil && info.Mode()&fs.ModeSymlink == 0 {
			mode := info.Mode() &^ 0o007
			if mode&0o020 == 0 && !isInGroupFolder(path) {
				mode &^= 0o070
			}
			_ = os.Chmod(path, mode)
		}
	}
}

// IsPublic reports whether a file or folder's own permissions let every account read it.
func IsPublic(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode()&0o004 != 0
}

// isInGroupFolder reports whether the nearest existing folder at or above a path passes its group on to new files.
func isInGroupFolder(path string) bool {
	for ; ; path = filepath.Dir(path) {
		if info, err := os.Stat(path); err == nil && info.IsDir() || path == filepath.Dir(path) {
			return err == nil && info.Mode()&fs.ModeSetgid != 0
		}
	}
}
