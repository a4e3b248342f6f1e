package cli

import (
	"fmt"
	"os"
	"strings"
)

// checkReplaceable returns an error if writing the file that -o names would destroy anything but the command's earlier
// output. isOutput recognises that output, and what describes it.
func checkReplaceable(path, what string, isOutput func([]byte) bool) error {
	_, err := earlierOutput(path, what, isOutput)
	return err
}

// earlierOutput is like checkReplaceable, but also returns the earlier output, if there is any.
func earlierOutput(path, what string, isOutput func([]byte) bool) ([]byte, error) {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() || info.Size() == 0 || strings.HasPrefix(path, "/dev/") {
		return nil, nil
	}
	old, err := os.ReadFile(path)
	if err != nil || isOutput(old) {
		return old, err
	}
	return nil, fmt.Errorf("%s doesn't hold %s, so it wasn't replaced: choose another file with -o", path, what)
}
