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
//	build   trial/build.go     compiles the hidden tests with the files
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
// The labs, their tests and their points are in the table of labs (labs.go). Package labcheck takes the
// reference, mutants and variants of a lab through the steps from build to check, to prove that its tests
// are right. An instructor adapts the table in course.yaml (package settings).
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/alecthomas/kong"

	"distlabs/grader/sandbox"
	"distlabs/grader/trial"
	"distlabs/labrpc/course"
)

// commands is the command line.
type commands struct {
	Course     string      `env:"DISTLABS_COURSE" placeholder:"DIR" help:"The folder of the course (default: the checkout with the working directory, or else the course that was installed with this program)."`
	AnyGo      bool        `name:"any-go" help:"Grade without trying a version of Go with which the course was not tested. The grades may be wrong."`
	NoSettings bool        `env:"DISTLABS_NO_SETTINGS" help:"Ignore grader/course.yaml and grader/course.salt."`
	Version    versionFlag `help:"Print the commit from which this program was built."`

	Init    initCommand    `cmd:"" help:"Write grader/course.yaml with the settings of your course, and draw a secret salt. If the file exists, check it and print a summary."`
	Changes changesCommand `cmd:"" help:"Print the tests and rules that differ between two commits of the course."`
	Total   totalCommand   `cmd:"" help:"Calculate the course grade of each student from the reports of all labs."`

	Grade      gradeCommand      `cmd:"" help:"Grade submissions, and write a report on the class."`
	Batch      batchCommand      `cmd:"" help:"Add the runs of submissions to a PostgreSQL database, from which workers take them, and write the report."`
	Worker     workerCommand     `cmd:"" help:"Make the runs of batches in a database, on any computer with a sandbox."`
	Status     statusCommand     `cmd:"" help:"Print the progress of the batches in a database."`
	Check      checkCommand      `cmd:"" help:"Check labs: the reference, the stubs, the variants and the mutants."`
	Soak       soakCommand       `cmd:"" help:"Run the hidden suite on the reference with thousands of seeds. An interrupted soak continues where it was."`
	Family     familyCommand     `cmd:"" help:"Run the hidden suite many times on each correct solution that the variants make. If interrupted, it continues where it was."`
	Statements statementsCommand `cmd:"" help:"Leave out one statement of the reference at a time, and print those without which no hidden test fails."`
	Replay     replayCommand     `cmd:"" help:"Run one hidden test once on one submission, with a seed, and print its output."`
	Rerun      rerunCommand      `cmd:"" help:"Repeat a run of a report."`
	Regrade    regradeCommand    `cmd:"" help:"Grade the submissions of a report again, after a test was corrected, and print the differences."`
	Override   overrideCommand   `cmd:"" help:"Change the points of a student for a test by hand, with a reason that the report shows."`
	Correct    correctCommand    `cmd:"" help:"Grade a corrected copy of some files of a student, with a reason and a deduction that the report shows."`
	Forget     forgetCommand     `cmd:"" help:"Delete everything about a student: code, results, pages, submissions and rows in rosters."`
	Diff       diffCommand       `cmd:"" help:"Print the differences between the grades in two reports."`
	Overlay    overlayCommand    `cmd:"" help:"Write an overlay for the go command that replaces a lab's stubs by a submission or by the reference, and print its path."`
	Sample     sampleCommand     `cmd:"" help:"Write the sample class of a lab into a folder."`

	Release    releaseCommand    `cmd:"" help:"Create and verify the files for students, and commit them to their branch."`
	Solutions  solutionsCommand  `cmd:"" help:"Write a branch with the references in place of the stubs."`
	Stubs      stubsCommand      `cmd:"" help:"Print the differences between the declarations of the stubs and of the references."`
	Gradescope gradescopeCommand `cmd:"" help:"Write an autograder for Gradescope, as a .zip."`
	Autograde  autogradeCommand  `cmd:"" help:"Grade one submission and write results.json for Gradescope; the autograder runs this."`
	Workflow   workflowCommand   `cmd:"" help:"Write a workflow for GitHub Actions that runs the public tests and shows their points."`
	Classroom  classroomCommand  `cmd:"" help:"Deprecated, because GitHub Classroom was closed: the same as workflow."`

	Classroom50 classroom50Command `cmd:"" name:"classroom50" help:"Write an autograder for Classroom 50, as a folder."`

	Interview interviewCommand `cmd:"" help:"Write pages with questions about the lines of each submission, for a short oral exam, and with the answers."`

	Similar similarCommand `cmd:"" help:"Write the files for a plagiarism checker: a folder for each student, and the stubs."`

	Selftest selftestCommand `cmd:"" help:"Run a catalogue of attacks in the sandbox, and print what stopped each one."`
}

func main() {
	sandbox.BecomeInside()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	// A second signal ends the program immediately.
	context.AfterFunc(ctx, stop)

	var c commands
	parser := kong.Must(&c, kong.Name("grader"), kong.UsageOnError(),
		kong.Description("Grades submissions of the labs."))
	line, err := parser.Parse(longFlags(os.Args[1:]))
	parser.FatalIfErrorf(err)
	command := line.Selected().Target.Addr().Interface()
	err = continueWithServers(command, c.Course)
	os.Unsetenv(course.Variable) // programs that verify a release would use it
	line.BindTo(ctx, (*context.Context)(nil))
	if err == nil {
		err = line.BindToProvider(func() (*trial.Course, error) { return c.courseFor(ctx, line) })
	}
	if err == nil {
		err = line.Run()
	}
	switch {
	case errors.Is(err, context.Canceled):
		fmt.Fprintln(os.Stderr, "grader: stopped")
		os.Exit(130)
	case err != nil:
		fmt.Fprintln(os.Stderr, "grader:", err)
		os.Exit(1)
	}
}

// courseFor opens the course. For a command that writes scores, it fails if the course does not work with the version of Go.
func (c *commands) courseFor(ctx context.Context, line *kong.Context) (*trial.Course, error) {
	opened, err := openCourse(c.Course)
	if err == nil {
		err = c.useSettings(line, opened)
	}
	command := line.Selected().Target.Addr().Interface()
	if scoring, ok := command.(scoringCommand); ok && scoring.writesScores() && !c.AnyGo && err == nil {
		err = tryGo(ctx, opened)
	}
	return opened, err
}

// longFlags returns the arguments with --lab in place of -lab, so that long flags can have one dash, like
// those of the go command. It does not change the arguments after "--".
func longFlags(args []string) []string {
	long := make([]string, 0, len(args))
	for i, arg := range args {
		if arg == "--" {
			return append(long, args[i:]...)
		}
		if len(arg) > 2 && arg[0] == '-' && arg[1] >= 'a' && arg[1] <= 'z' && arg[2] != '=' {
			arg = "-" + arg
		}
		long = append(long, arg)
	}
	return long
}
