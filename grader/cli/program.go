// Package cli implements the commands of the grader: their flags, and what they print. A command begins in the file
// with its name, such as soak.go, and a long one continues in files such as release_solutions.go. The remaining files
// serve several commands.
//
// A command is a struct whose fields are its flags, with a method Run. The struct commands in command_line.go lists
// them all. Run may take a context.Context, the *runner.Course, the *Program and a scratchFolder, in any order.
//
// The tests of the commands are the scripts in testdata/scripts, which use a small course. Tests that need the table
// in labs.go are in package main.
package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/signal"
	"syscall"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/runner/machine"
	"distlabs/grader/sandbox"
)

// A Program holds the values that package main compiles into the grader.
type Program struct {
	Labs       []marks.Lab    // the table of labs
	Limits     sandbox.Limits // the usual limits of a run, which determine the default of -jobs
	TableFiles fs.FS          // the source files of Labs, to detect a course whose table differs
	Commit     string         // the commit that make install has built, or ""
}

// Main runs the command that os.Args selects. If the command fails, Main prints the error and exits.
func (p *Program) Main() {
	sandbox.BecomeInside()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	// A second signal ends the program immediately.
	context.AfterFunc(ctx, stop)

	line := mustParse(p, os.Args[1:])
	line.keepFilesPrivate()
	dropGoRoot(ctx)
	exitOnError(line.run(ctx, p.openCourse))
}

// exitOnError prints the error of a command, if there is one, and exits.
func exitOnError(err error) {
	switch {
	case errors.Is(err, context.Canceled):
		fmt.Fprintln(os.Stderr, "grader: stopped")
		os.Exit(130)
	case err != nil:
		fmt.Fprintln(os.Stderr, "grader:", format.Lines(fmt.Sprint(explainCompileError(err))))
		os.Exit(1)
	}
}

// jobs returns the number of parallel processes, given the value of -jobs. The default depends on the processors and
// the memory that this computer, or the process's control group, provides.
func (p *Program) jobs(flag int) int {
	if flag > 0 {
		return flag
	}
	return machine.Here().Jobs(p.Limits.Memory)
}
