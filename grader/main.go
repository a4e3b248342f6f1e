// The grader grades submissions of the labs, and checks the labs themselves.
//
//	go run ./grader grade -lab lab1-clocks -runs 20 -o out PATH...
//	go run ./grader check -lab lab1-clocks
//	go run ./grader help
//
// make install installs it as the command grader, which works in any folder.
//
// A submission passes through four stages, each in its own folder:
//
//	intake  finds and reads the submissions, and applies deadlines and extensions
//	runner  vets and builds the student's files, and runs the tests in a sandbox
//	review  decides which grades are held, and which are uploaded
//	report  writes the pages and the files with grades
//
// Package cli implements the commands, one in each file. Those that grade call package grading, which takes a class
// through the stages and can change its report afterwards; grading.Options holds all options of a grading. Package
// runner/batch runs the submissions of a class, and package marks turns the outcomes into points. The outcomes are
// kept in a database (package runner/store), so the runs can be left to workers on other computers.
//
// The labs, their tests and their points are in labs.go. Package labcheck takes the reference, mutants and variants
// of a lab through the runner, to prove that its tests are right. An instructor adapts the labs in course.yaml
// (package marks/settings), and adds labs in new files (own_labs.go).
//
// docs/maintainers/architecture.md explains the design, and where each kind of change belongs.
package main

import (
	"embed"

	"distlabs/grader/cli"
)

//go:embed lab[s0-9]*.go
var tableFiles embed.FS

// commit is set by make install.
var commit string

func main() {
	program().Main()
}

// program returns the grader with the table of labs.
func program() *cli.Program {
	return &cli.Program{
		Labs:       labs,
		Limits:     defaultLimits,
		TableFiles: tableFiles,
		Commit:     commit,
	}
}
