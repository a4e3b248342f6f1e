package disk

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
)

// Replace atomically replaces a file with what write writes, and syncs it. An existing file keeps its permissions, and a
// new one gets mode. A crash can leave a temporary file named PATH.*.new behind.
func Replace(path string, mode fs.FileMode, write func(io.Writer) error) error {
	if err := MkdirSynced(filepath.Dir(path)); err != nil {
		return err
	}
	return replace(path, mode, write, Sync)
}

// ReplaceUnsynced is a faster [Replace] for files that can be rebuilt after a power cut.
func ReplaceUnsynced(path string, text []byte) error {
	return replace(path, FileMode, Text(text), func(...string) error { return nil })
}

func replace(path string, mode fs.FileMode, write func(io.Writer) error, sync func(...string) error) error {
	old, err := os.Stat(path)
	exists := err == nil
	if exists {
		mode = 0o600 // the old file may be private
	}
	temporary := fmt.Sprintf("%s.%08x.new", path, rand.Uint32()) // others may replace the same file
	err = create(temporary, mode, write)
	if err == nil && exists {
		KeepPermissions(old, temporary)
	}
	if err == nil {
		err = sync(temporary)
	}
	if err == nil {
		err = Rename(temporary, path)
	}
	if err != nil {
		return errors.Join(err, RemoveAll(temporary))
	}
	return sync(filepath.Dir(path))
}

// RemoveUnfinished removes the temporary files that remain if a process ended during a [Replace] of path.
func RemoveUnfinished(path string) error {
	entries, err := os.ReadDir(filepath.Dir(path))
	if err != nil {
		return err
	}
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), filepath.Base(path)+".") && strings.HasSuffix(e.Name(), ".new") {
			err = errors.Join(err, RemoveAll(filepath.Join(filepath.Dir(path), e.Name())))
		}
	}
	return err
}

// ShareLikeFolder gives a file its folder's owners, and lets everyone who may change the folder write to it. Like
// [KeepPermissions], it ignores errors.
func ShareLikeFolder(path string) {
	folder, folderErr := os.Stat(filepath.Dir(path))
	file, fileErr := os.Lstat(path)
	if folderErr == nil && fileErr == nil && file.Mode().IsRegular() {
		_ = os.Chmod(path, folder.Mode()&0o666)
		keepOwners(folder, file, path)
	}
}

// KeepPermissions gives the file or folder at path, if there is one, the mode and owners of its old version. It ignores
// errors, because some file systems have no permissions.
func KeepPermissions(old fs.FileInfo, path string) {
	now, err := os.Lstat(path)
	if err != nil || now.Mode().Type() != old.Mode().Type() {
		return
	}
	keepOwners(old, now, path)
	if now.Mode() != old.Mode() {
		_ = os.Chmod(path, old.Mode())
	}
}
