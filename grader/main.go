// The grader grades submissions of the labs, and checks the labs themselves.
//
//	go run ./grader grade -lab lab1-clocks -runs 20 -o out PATH...
//	go run ./grader check -lab lab1-clocks
//	go run ./grader help
//
// make install installs it as the command grader, which works in any folder.
//
// A submission takes these steps:
//
//	find    handin.Discover    finds submissions in folders, archives and exports
//	read    trial/read.go      selects the student's files of the lab
//	vet     trial/vet.go       refuses code that no lab allows
//	build   trial/build.go     compiles the tests with the files
//	run     trial/schedule.go  runs the tests, in a sandbox
//	check   trial/check.go     determines the outcome of each run
//	score   marks/score.go     turns outcomes into points
//	report  report/report.go   writes the pages and the files with grades
//
// Package internal/cli implements the commands, one in each file. Those that grade call package class, which runs these
// steps and can change a report afterwards; grading.Options holds all options of a grading. Package batch takes the
// submissions of a class through the steps from read to score. It stores the outcomes of runs in a database (package
// store), and can leave the runs to workers on other computers.
//
// The labs, their tests and their points are in labs.go. Package labcheck takes the reference, mutants and variants
// of a lab through the steps from build to check, to prove that its tests are right. An instructor adapts the labs
// in course.yaml (package settings), and adds labs in new files (own_labs.go).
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
