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
// Package class does all of this for the commands, and changes a report afterwards. All options of a grading are in its
// struct Options. Package batch takes all submissions of a class through the steps from read to score. It stores the
// outcomes of runs in a database (package store), and can leave the runs to workers on other
// computers.
//
// The labs, their tests and their points are in labs.go. Package labcheck takes the reference, mutants and variants
// of a lab through the steps from build to check, to prove that its tests are right. An instructor adapts the labs
// in course.yaml (package settings).
//
// The commands are listed in command_line.go. Their tests are the scripts in testdata/scripts.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"distlabs/grader/sandbox"
)

func main() {
	sandbox.BecomeInside()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	// A second signal ends the program immediately.
	context.AfterFunc(ctx, stop)

	line := mustParse(os.Args[1:])
	exitOnError(line.run(ctx, openCourse))
}

// exitOnError prints the error of a command, if there is one, and exits.
func exitOnError(err error) {
	switch {
	case errors.Is(err, context.Canceled):
		fmt.Fprintln(os.Stderr, "grader: stopped")
		os.Exit(130)
	case err != nil:
		fmt.Fprintln(os.Stderr, "grader:", err)
		os.Exit(1)
	}
}
