package cli

import (
	"fmt"
	"os"
	"strings"
)

// checkReplaceable returns an error if writing the file that -o names would destroy anything but the command's earlier
// output. isOutput recognises that output, and what describes it.
func checkReplaceable(path, what string, isOutput func([]byte) bool) error {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() || info.Size() == 0 || strings.HasPrefix(path, "/dev/") {
		return nil
	}
	old, err := os.ReadFile(path)
	if err != nil || isOutput(old) {
		return err
	}
	return fmt.Errorf("%s doesn't hold %s, so it wasn't replaced: choose another file with -o", path, what)
}
