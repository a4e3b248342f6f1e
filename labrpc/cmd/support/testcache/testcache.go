// Package testcache makes Go's test cache see the files that a test's child processes read.
//
// The go command repeats a cached test if its binary has changed, or a file of the module that the test process has
// opened. It does not notice what a child process reads. A test that starts the compiler, or another program that
// reads the repository, must therefore open these files itself:
//
//	testcache.Packages(t, "./testdata/bad")
//	build := exec.Command("go", "test", "-c", "./testdata/bad")
//
// Call the functions in a test, and not in TestMain: the go command records files only while the tests run. One call
// is enough for all tests of the process.
package testcache

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// listFiles is a template for go list. It prints the folder, the embedded files and the go.mod of each package in
// the main module.
const listFiles = `{{if and .Module .Module.Main}}{{.Dir}}
{{.Module.GoMod}}
{{range .EmbedFiles}}{{$.Dir}}/{{.}}
{{end}}{{end}}`

// Packages makes the test's result depend on the packages that the patterns match, on their tests, and on all that
// these import. The patterns are those of the go command.
func Packages(t testing.TB, patterns ...string) {
	t.Helper()
	args := append([]string{"list", "-e", "-deps", "-test", "-f", listFiles}, patterns...)
	list := exec.CommandContext(t.Context(), "go", args...)
	list.Stderr = t.Output()
	out, err := list.Output()
	if err != nil {
		t.Fatalf("go list %s: %v", strings.Join(patterns, " "), err)
	}
	seen := make(map[string]bool)
	for line := range strings.Lines(string(out)) {
		path := strings.TrimSpace(line)
		if path != "" && !seen[path] {
			seen[path] = true
			openAll(t, path, false)
		}
	}
}

// Folders makes the test's result depend on all files below some folders. It leaves out what the go command ignores,
// which are names that begin with a dot or an underscore, and the folders named out.
func Folders(t testing.TB, dirs ...string) {
	t.Helper()
	for _, dir := range dirs {
		openAll(t, dir, true)
	}
}

// openAll opens a file, or a folder and its files. It enters subfolders only if recursive is true. Opening the folder
// itself makes the result depend on new and removed files.
func openAll(t testing.TB, top string, recursive bool) {
	t.Helper()
	open := func(path string) error {
		file, err := os.Open(path)
		if err != nil {
			return err
		}
		return file.Close()
	}
	err := filepath.WalkDir(top, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name := entry.Name()
		ignored := strings.HasPrefix(name, ".") || strings.HasPrefix(name, "_") || name == "out"
		switch {
		case path == top:
			return open(path)
		case entry.IsDir() && (ignored || !recursive):
			return fs.SkipDir
		case ignored:
			return nil // such as an editor's lock file, which is a broken link
		}
		return open(path)
	})
	if err != nil {
		t.Fatal(err)
	}
}
