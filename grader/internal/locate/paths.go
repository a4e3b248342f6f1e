package locate

import (
	"os"
	"path/filepath"
)

// Absolute returns the absolute form of a path, or the path itself if the working directory is gone.
func Absolute(path string) string {
	if abs, err := filepath.Abs(path); err == nil {
		return abs
	}
	return path
}

// Real is like [Absolute], but also resolves links if the path exists.
func Real(path string) string {
	if target, err := filepath.EvalSymlinks(Absolute(path)); err == nil {
		return target
	}
	return Absolute(path)
}

// Short returns path relative to the working directory, or unchanged if it is outside that directory.
func Short(path string) string {
	here, err := os.Getwd()
	if err != nil {
		return path
	}
	if below, err := filepath.Rel(here, path); err == nil && filepath.IsLocal(below) {
		return below
	}
	return path
}

// HasFiles reports whether a folder exists and is not empty.
func HasFiles(dir string) bool {
	entries, err := os.ReadDir(dir)
	return err == nil && len(entries) > 0
}
