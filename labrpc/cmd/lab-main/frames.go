package main

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/labrpc/cmd/support/testrun"
	"distlabs/labrpc/course"
	"distlabs/labrpc/source"
	"distlabs/labrpc/stack"
)

// code returns the functions that recognise the student's and the course's frames in a stack.
func (l lab) code() testrun.Code {
	return testrun.Code{Own: l.isStudents, Course: func(f stack.Frame) bool {
		return strings.HasPrefix(filepath.FromSlash(f.File), l.root+string(filepath.Separator))
	}}
}

// isStudents reports whether a frame is in a student's file, which may belong to this lab, to a lab that it builds
// on, or to a program in its own folder.
func (l lab) isStudents(f stack.Frame) bool {
	path, err := filepath.Rel(l.root, filepath.FromSlash(f.File))
	if err != nil || !filepath.IsLocal(path) || !source.IsStudentFile(path) {
		return false
	}
	folders := strings.Split(filepath.ToSlash(filepath.Dir(path)), "/")
	if course.IsLab(folders[0]) {
		return len(folders) == 1 // folders below it, such as raftapi, belong to the course
	}
	return !slices.Contains(stack.CourseFolders, folders[0])
}

// position returns the line of a frame: "lab1-clocks/lamport.go:31".
func (l lab) position(f stack.Frame) string { return fmt.Sprintf("%s:%d", l.rel(f.File), f.Line) }

// place returns the line and the function of a frame.
func (l lab) place(f stack.Frame) string { return l.position(f) + ", in " + f.Name() }
