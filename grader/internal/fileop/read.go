package fileop

import (
	"fmt"
	"io"
	"os"
)

// maxList is the largest list in bytes. Even the gradebook of a very large class takes only a few megabytes.
const maxList = 64 << 20

// ReadList reads a roster or a similar list. It refuses a file that is far too large to be one, because parsing that file
// could use up the memory.
func ReadList(path string) ([]byte, error) {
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
