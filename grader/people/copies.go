package people

import "distlabs/grader/internal/disk"

// readFile returns the contents of a list.
func readFile(path string) ([]byte, error) {
	raw, err := disk.ReadList(path)
	if disk.IsListCopy(path) {
		raw = disk.MarkStored(raw)
	}
	return raw, err
}
