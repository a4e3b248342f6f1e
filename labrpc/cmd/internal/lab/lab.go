// Package lab finds a lab, and knows its parts, its tests and what the student has written.
//
//	l, err := lab.Workspace{Dir: dir}.Find("lab4")
//	tests, err := l.Choose(all, "4B", "")
package lab

import (
	"cmp"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/cmd/internal/terminal"
	"distlabs/labrpc/internal/project"
	"distlabs/labrpc/internal/screen"
	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/computer"
	"distlabs/labrpc/trace"
)

// A Lab is a folder of the course, or the student's own project.
type Lab struct {
	Name string // "lab1-clocks"
	Root string // the absolute path of the course
	Dir  string // Root/Name
	Out  string // the absolute path of the folder for the files of runs

	Self    string // the command that starts this program
	Course  string // the value of -course; may be ""
	Overlay string // the value of -overlay as an absolute path; may be ""
	Without string // the value of -without; may be ""
}

// IsProject reports whether the folder is the student's own project, which has no parts and isn't graded.
func (l Lab) IsProject() bool { return l.Name == project.Folder }

// Short returns the name without the number: "clocks".
func (l Lab) Short() string {
	_, after, _ := strings.Cut(l.Name, "-")
	return cmp.Or(after, l.Name)
}

// Rel returns a path relative to the course's folder, with slashes.
func (l Lab) Rel(path string) string {
	if r, err := filepath.Rel(l.Root, path); err == nil && !strings.HasPrefix(r, "..") {
		path = r
	}
	return filepath.ToSlash(path)
}

// Shown returns a path relative to the course's folder, for files that one opens. In the old shell of Windows,
// this needs backslashes.
func (l Lab) Shown(path string) string { return filepath.FromSlash(l.Rel(path)) }

// Contains reports whether a folder is in the lab's course.
func (l Lab) Contains(dir string) bool {
	rel, err := filepath.Rel(l.Root, dir)
	return err == nil && filepath.IsLocal(rel)
}

// Flags returns the flags -without, -overlay and -course that a printed command needs to test the same program.
func (l Lab) Flags() (flags string) {
	if l.Without != "" {
		flags += " -without " + terminal.Quote(l.Without)
	}
	if l.Overlay != "" {
		flags += " -overlay " + terminal.QuotePath(l.Overlay)
	}
	if l.Course != "" {
		flags += " -course " + terminal.QuotePath(l.Course)
	}
	return flags
}

// HasChangedSince reports whether a Go file of the lab, or of a lab that it builds on, was written after a time.
func (l Lab) HasChangedSince(t time.Time) bool {
	return slices.ContainsFunc(project.Folders(l.Dir), func(folder string) bool {
		entries, _ := os.ReadDir(filepath.Join(l.Root, folder)) // the compiler has just read it
		return slices.ContainsFunc(entries, func(e os.DirEntry) bool {
			info, err := e.Info()
			return err == nil && filepath.Ext(e.Name()) == ".go" && info.ModTime().After(t)
		})
	})
}

// GoCommand returns a go command that runs in the course's folder.
func (l Lab) GoCommand(ctx context.Context, args ...string) *exec.Cmd {
	return computer.Go(ctx, l.Root, args...)
}

// StudentsCode reads the student's program. A folder that cannot be read is left out, and is not quoted.
func (l Lab) StudentsCode() screen.Code {
	code := screen.Code{Lab: l.Name, Packages: make(map[string]*source.Package)}
	overlay, err := source.ReadOverlay(l.Overlay, l.Root)
	if err != nil {
		return code
	}
	for _, folder := range project.Folders(l.Dir) {
		if p, err := source.Read(filepath.Join(l.Root, folder), overlay); err == nil {
			code.Packages[folder] = p
		}
	}
	return code
}

// WithCode adds the student's code to a diagram with variables.
func (l Lab) WithCode(diagram []byte) []byte {
	code, _ := source.ReadStudentFiles(l.Dir, l.Overlay) // without it, line numbers lead nowhere
	return trace.WithCode(diagram, code)
}
