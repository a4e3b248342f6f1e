package disk

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
)

// maxList is the largest list in bytes. Even the gradebook of a very large class takes only a few megabytes.
const maxList = 64 << 20

// MaxRows is the largest number of rows in a list, apart from empty ones. It is far more than any class has.
const MaxRows = 20_000

// ErrTooManyRows is the error about a list with more than [MaxRows] rows.
var ErrTooManyRows = fmt.Errorf("it has more than %d rows, which is the limit for a list; "+
	"check that it is the right file, and delete any unused rows", MaxRows)

// ListCopies is the folder in which a report stores copies of its lists.
const ListCopies = "_lists"

// IsListCopy reports whether a file is a report's copy of a list. The staff can't save such a copy again, so it is read
// in any form and size that a released version accepted.
func IsListCopy(path string) bool { return filepath.Base(filepath.Dir(path)) == ListCopies }

// ReadList reads a roster or a similar list. It refuses a file that is far too large to be one, because parsing that file
// could use up the memory.
func ReadList(path string) ([]byte, error) {
	if IsListCopy(path) {
		return os.ReadFile(path)
	}
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, maxList+1)) // a pipe has no size that we could check first
	if len(text) > maxList {
		return nil, fmt.Errorf("%s is larger than %d MB, which is the limit for a list; check that it is the right file",
			path, maxList>>20)
	}
	return text, err
}

// UnlessStopped returns the result of read, or ctx's error as soon as there is one. In that case read keeps running until
// the program ends, so it must not change any files.
func UnlessStopped[T any](ctx context.Context, read func() (T, error)) (T, error) {
	var result, none T
	done := make(chan error, 1)
	go func() {
		var err error
		result, err = read()
		done <- err
	}()
	select {
	case err := <-done:
		return result, err
	case <-ctx.Done():
		return none, ctx.Err()
	}
}
