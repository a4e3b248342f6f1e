// Applyrecipe applies a recipe to the Go files in a folder.
//
//	applyrecipe RECIPE DIR
//
// If an old text of the recipe does not occur exactly once, it fails and changes no file. .ci/released-solutions uses
// it to correct the reference solutions of released commits, and selects the recipes by their line "commits:".
package main

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"distlabs/grader/internal/disk"
	"distlabs/grader/labcheck/recipe"
)

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: applyrecipe RECIPE DIR")
		os.Exit(2)
	}
	if err := apply(os.Args[1], os.Args[2]); err != nil {
		fmt.Fprintln(os.Stderr, "applyrecipe:", err)
		os.Exit(1)
	}
}

func apply(path, dir string) error {
	r, err := recipe.Read(path, "commits")
	if err != nil {
		return err
	}
	names, err := fs.Glob(os.DirFS(dir), "*.go")
	if err != nil {
		return err
	}
	files := make(map[string][]byte)
	for _, name := range names {
		if files[name], err = os.ReadFile(filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	if files, err = r.Apply(files); err != nil {
		return err
	}
	return disk.WriteAll(dir, files)
}
