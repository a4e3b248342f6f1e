package marks

import (
	"fmt"

	"distlabs/grader/internal/format"
)

// A Repeat is the command that repeats one run of a test.
type Repeat struct {
	Lab, Test string
	RunConfig
	On                Base
	Student, Revision string // if the path is an export or a repository
	Path              string // of the submission; "" for the reference
}

// String returns the command as it is typed.
func (r Repeat) String() string {
	s := fmt.Sprintf("%s replay -lab %s -test %s -seed %d", format.Grader(), r.Lab, r.Test, r.Seed)
	if r.Race {
		s += " -race"
	}
	if r.Processors != 1 {
		s += fmt.Sprintf(" -processors %d", r.Processors)
	}
	if r.RealTime {
		s += " -realtime"
	}
	if r.On == Reference {
		s += " -on reference"
	}
	if r.Student != "" {
		s += " " + format.ShellFlag("-student", r.Student)
	}
	if r.Revision != "" {
		s += " -revision " + format.Quote(r.Revision)
	}
	if r.Path != "" {
		s += " " + format.ShellPath(r.Path)
	}
	return s
}

// Repeat returns the command that repeats a run of a graded submission.
func (g *Grade) Repeat(test string, config RunConfig, on Base) Repeat {
	r := Repeat{Lab: g.Lab, Test: test, RunConfig: config, On: on, Revision: g.Commit, Path: g.HandIn}
	if g.Exported {
		r.Student = g.Student
	}
	return r
}

// AddCommands sets the field Again of each failure to the command that reproduces it, also in g.Other.
func (g *Grade) AddCommands() {
	for ; g != nil; g = g.Other {
		for t, e := range g.AllEvidence() {
			e.Again = g.Repeat(t.Test, e.Config(), g.Base).String()
		}
	}
}
