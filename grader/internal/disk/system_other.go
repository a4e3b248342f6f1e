//go:build !unix

package disk

import (
	"errors"
	"io/fs"
	"os"
)

// syncPath syncs a file. Windows requires write access for that, and can't sync a folder.
func syncPath(path string, _ bool) error {
	if info, err := os.Stat(path); err != nil || info.IsDir() {
		return err
	}
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}

func keepOwners(_, _ fs.FileInfo, _ string) {}

func accessError(string) error { return nil }

// KeepNewFilesPrivate does nothing, because there is no umask.
func KeepNewFilesPrivate(string) {}
