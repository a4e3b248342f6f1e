package disk

import (
	"archive/zip"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
)

// WriteAll writes files below a folder. Their names are slash-separated paths.
func WriteAll(dir string, files map[string][]byte) error {
	for name, text := range files {
		path := filepath.Join(dir, filepath.FromSlash(name))
		if err := create(path, FileMode, Text(text)); err != nil {
			return err
		}
	}
	return nil
}

// ReplaceAll replaces the contents of a folder by the given files.
func ReplaceAll(dir string, files map[string][]byte) error {
	return errors.Join(RemoveAll(dir), WriteAll(dir, files))
}

// Exists reports whether a file or folder exists.
func Exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// Unused returns path if nothing exists there, and otherwise the first such path of path-2, path-3 and so on.
func Unused(path string) string {
	unused := path
	for n := 2; Exists(unused); n++ {
		unused = path + "-" + strconv.Itoa(n)
	}
	return unused
}

// Same reports whether two paths lead to the same file, which exists.
func Same(a, b string) bool {
	x, errA := os.Stat(a)
	y, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(x, y)
}

// Missing reports whether err means that a file does not exist.
func Missing(err error) bool { return errors.Is(err, fs.ErrNotExist) }

// WriteZip writes files as a .zip. The same files give the same bytes. mode returns the mode
// of each file; nil means ordinary files.
func WriteZip(w io.Writer, files map[string][]byte, mode func(name string, text []byte) fs.FileMode) error {
	archive := zip.NewWriter(w)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		head := &zip.FileHeader{Name: name, Method: zip.Deflate}
		if mode != nil {
			head.SetMode(mode(name, files[name]))
		}
		f, err := archive.CreateHeader(head)
		if err != nil {
			return err
		}
		if _, err := f.Write(files[name]); err != nil {
			return err
		}
	}
	return archive.Close()
}
