// Package overlay writes the overlays with which the go command compiles a student's rewritten files.
package overlay

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"strings"

	"distlabs/labrpc/internal/project"
	"distlabs/labrpc/source"
)

// A Program holds the student's files of a lab, and of the labs that it builds on.
type Program struct {
	Files map[string][]byte // by slash-separated path in the course; their prints go into the trace

	root     string
	base     map[string]string // the overlay through which the files were read
	printing map[string][]byte // the Files that differ from the originals
}

// Read reads the program in a lab's folder through the overlay base, which may be "".
func Read(lab, base string) (p *Program, err error) {
	p = &Program{root: filepath.Dir(lab), Files: make(map[string][]byte), printing: make(map[string][]byte)}
	if p.base, err = source.ReadOverlay(base, p.root); err != nil {
		return nil, err
	}
	for _, folder := range project.Folders(lab) {
		files, err := source.StudentFiles(filepath.Join(p.root, folder), p.base)
		if err != nil {
			return nil, err
		}
		for to, from := range files {
			text, err := os.ReadFile(from)
			if err != nil {
				return nil, err
			}
			name := folder + "/" + filepath.Base(to)
			if p.Files[name] = source.WithPrints(text); !bytes.Equal(p.Files[name], text) {
				p.printing[name] = p.Files[name]
			}
		}
	}
	return p, nil
}

// Write writes an overlay into a folder, and returns its path. changed replaces some of p.Files.
func (p *Program) Write(into string, changed map[string][]byte) (path string, err error) {
	replace, files := maps.Clone(p.base), maps.Clone(p.printing)
	maps.Copy(files, changed)
	for name, text := range files {
		to := filepath.Join(p.root, name)
		replace[to] = filepath.Join(into, strings.ReplaceAll(name, "/", "-"))
		if err := os.WriteFile(replace[to], text, 0o666); err != nil {
			return "", err
		}
	}
	path = filepath.Join(into, "print-overlay.json")
	return path, source.WriteOverlay(replace, path)
}
