// Package files replaces, renames and removes files that other programs may use at the same time.
//
//	err := files.Replace("out/page.html", text, 0o666) // readers see the old or the new text
//	err = files.Rename("a", "b")
//	err = files.RemoveAll("out/run")
//
// On Windows, a file that another program has opened cannot be renamed or removed. A virus scanner, for
// example, opens each new file for a moment. So these functions try again for two seconds there.
//
// The program lab uses this package before anything else is compiled, so it imports little.
package files

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"time"
)

// Exists reports whether a file or folder exists.
func Exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// Rename renames a file or a folder. A file with the new name is replaced.
func Rename(from, to string) error {
	return retry(inUse, func() error { return os.Rename(from, to) })
}

// Read returns the contents of a file. On Windows, it retries, because a file cannot be opened while it is being
// replaced.
func Read(path string) (contents []byte, err error) {
	err = retry(inUse, func() error {
		contents, err = os.ReadFile(path)
		return err
	})
	return contents, err
}

// RemoveAll removes a file, or a folder with its contents. It returns nil if there is none.
func RemoveAll(path string) error {
	return retry(inUse, func() error { return os.RemoveAll(path) })
}

// Replace replaces the contents of a file, or creates it with these permissions. If it fails, the old contents remain.
func Replace(path string, contents []byte, mode fs.FileMode) error {
	return ReplaceWith(path, mode, func(f *os.File) error {
		_, err := f.Write(contents)
		return err
	})
}

// ReplaceWith is like [Replace], but write writes the contents.
func ReplaceWith(path string, mode fs.FileMode, write func(*os.File) error) error {
	whole := fmt.Sprintf("%s.%08x.new", path, rand.Uint32()) // others may replace the same file
	f, err := os.OpenFile(whole, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return err
	}
	if err = errors.Join(write(f), f.Close()); err == nil {
		err = Rename(whole, path)
	}
	if err != nil {
		return errors.Join(err, RemoveAll(whole))
	}
	return nil
}

const (
	patience = 2 * time.Second // for programs that use a file
	pause    = 10 * time.Millisecond
)

// retry calls f until it succeeds or fails for another reason than a file that is in use, but not
// much longer than patience.
func retry(inUse func(error) bool, f func() error) error {
	for began := time.Now(); ; time.Sleep(pause) {
		if err := f(); err == nil || !inUse(err) || time.Since(began) > patience {
			return err
		}
	}
}
