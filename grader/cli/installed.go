package cli

import (
	"path/filepath"

	"distlabs/grader/internal/disk"
)

// isInstalled reports whether the folder of a course is a copy that "make install" has made: PREFIX/share/distlabs,
// without a repository. The path decides, and not the running program, because -course can name any installation.
func isInstalled(root string) bool {
	inShare := filepath.Base(root) == "distlabs" && filepath.Base(filepath.Dir(root)) == "share"
	return inShare && !disk.Exists(filepath.Join(root, ".git"))
}
