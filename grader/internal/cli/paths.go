package cli

import (
	"os"
	"path/filepath"
)

// isBelow reports whether path is dir or is inside it. Both must be absolute.
func isBelow(dir, path string) bool {
	below, err := filepath.Rel(dir, path)
	return err == nil && filepath.IsLocal(below)
}

// relative returns path relative to the working directory, or unchanged if it is outside that directory.
func relative(path string) string {
	here, err := os.Getwd()
	if err != nil {
		return path
	}
	if below, err := filepath.Rel(here, path); err == nil && filepath.IsLocal(below) {
		return below
	}
	return path
}

// hasFiles reports whether a folder exists and is not empty.
func hasFiles(dir string) bool {
	entries, err := os.ReadDir(dir)
	return err == nil && len(entries) > 0
}
