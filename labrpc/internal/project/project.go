// Package project describes the folder in which students test a protocol of their own. The commands treat it like a
// lab, except that it has no parts, isn't graded, and may import any package.
package project

import (
	"bytes"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"

	"distlabs/labrpc/course"
)

const (
	Folder   = "project"                  // next to the labs' folders
	Tutorial = "handouts/own-protocol.md" // explains how to use Folder
)

// Folders returns the names of the folders that hold the student's code for the lab or project in dir: its own folder,
// followed by the labs that it builds on.
func Folders(dir string) []string {
	if name := filepath.Base(dir); name != Folder {
		return course.Find(name).Folders()
	}
	code := readCode(os.DirFS(dir))
	labs, _ := course.Labs(filepath.Dir(dir)) // the compiler reports a lab that can't be read
	var imported []string
	for _, lab := range labs {
		if bytes.Contains(code, []byte("/"+lab+`"`)) { // another string that ends like the import path does no harm
			imported = append(imported, course.Find(lab).Folders()...)
		}
	}
	slices.Sort(imported)
	return append([]string{Folder}, slices.Compact(imported)...)
}

// readCode concatenates the Go files in a folder and its subfolders. It skips the files that it can't read.
func readCode(folder fs.FS) (code []byte) {
	fs.WalkDir(folder, ".", func(name string, _ fs.DirEntry, _ error) error {
		if path.Ext(name) == ".go" {
			text, _ := fs.ReadFile(folder, name)
			code = append(code, text...)
		}
		return nil
	})
	return code
}
