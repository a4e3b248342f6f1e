package sandbox

import (
	"io/fs"
	"os"
	"slices"
)

// Libraries returns the paths that a test binary with the race detector needs in order to start: the folders with the
// system's C libraries, and the dynamic loader if it is outside them.
func Libraries() []string { return librariesIn(os.DirFS("/")) }

func librariesIn(root fs.FS) []string {
	isFolder := func(name string) bool {
		info, err := fs.Stat(root, name)
		return err == nil && info.IsDir()
	}

	// Debian and Ubuntu have a folder for each architecture, such as /lib/aarch64-linux-gnu. The pattern also matches
	// /lib/ld-linux-aarch64.so.1, which is where programs for arm64 look for the loader.
	names, _ := fs.Glob(root, "lib/*-linux-*") // the pattern is valid
	if !slices.ContainsFunc(names, isFolder) {
		names = []string{"lib", "usr/lib", "usr/lib64"}
	}

	var paths []string
	for _, name := range append(names, "lib64") {
		if _, err := fs.Stat(root, name); err == nil {
			paths = append(paths, "/"+name)
		}
	}
	return paths
}
