package files

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"
)

// ErrLocked means that another process has locked a file.
var ErrLocked = errors.New("another process is using it")

// turn is how long Update waits for other processes. Each of them needs some milliseconds.
const turn = 20 * time.Second

// Update changes a file that several processes use, and creates it with its folder if necessary: change
// receives the old contents, or nil, and returns the new ones. Meanwhile, no other call changes the file.
func Update(path string, change func(old []byte) ([]byte, error)) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	lock, err := Lock(path + ".lock")
	for began := time.Now(); errors.Is(err, ErrLocked); lock, err = Lock(path + ".lock") {
		if time.Since(began) > turn {
			return fmt.Errorf("change %s: %w", path, err)
		}
		time.Sleep(5 * time.Millisecond)
	}
	if err == nil { // otherwise the file system has no locks
		defer lock.Close()
	}
	old, err := Read(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	contents, err := change(old)
	if err != nil {
		return err
	}
	return Replace(path, contents, 0o666)
}
