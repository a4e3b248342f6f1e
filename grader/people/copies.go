package people

import (
	"path/filepath"

	"distlabs/grader/internal/disk"
)

// CopiesFolder is the folder in which a report stores copies of its lists. The staff can't save these copies again, so
// they are read in any form that a released version accepted.
const CopiesFolder = "_lists"

func isCopy(path string) bool { return filepath.Base(filepath.Dir(path)) == CopiesFolder }

// readFile returns the contents of a list.
func readFile(path string) ([]byte, error) {
	raw, err := disk.ReadList(path)
	if isCopy(path) {
		raw = disk.MarkStored(raw)
	}
	return raw, err
}
