package cli

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"regexp"

	"distlabs/grader/internal/format"
	"distlabs/grader/labcheck"
	"distlabs/grader/runner"
)

type familyCommand struct {
	Lab    string         `placeholder:"LAB" help:"The lab (default: every lab in the course)."`
	Runs   int            `default:"100" placeholder:"N" help:"How many times to run each test on each solution."`
	Race   bool           `help:"Use the race detector."`
	Pauses bool           `help:"${pauses}"`
	Test   *regexp.Regexp `placeholder:"REGEXP" help:"Run only the matching tests."`
	Jobs   int            `placeholder:"N" help:"${jobs}"`
	Out    string         `short:"o" default:"out/family" type:"path" placeholder:"DIR" help:"The folder for solutions and progress."`
}

func (*familyCommand) Help() string {
	return "Combines the variants into correct solutions and checks that they all pass the tests. If it is " +
		"interrupted, rerun the same command to continue."
}

// Run runs the tests on combinations of the variants, and returns an error if one of them fails a test.
func (f *familyCommand) Run(ctx context.Context, program *Program, course *runner.Course) error {
	labs, err := selectLabs(course, f.Lab)
	if err != nil {
		return err
	}
	if err := checkTestPattern(course, f.Test, labs...); err != nil {
		return err
	}
	var problems []error
	for i := range labs {
		family := &labcheck.Family{
			Course:   course,
			Lab:      &labs[i],
			Runs:     f.Runs,
			Race:     f.Race,
			Pauses:   f.Pauses,
			Tests:    f.Test,
			Jobs:     program.jobs(f.Jobs),
			Dir:      filepath.Join(f.Out, labs[i].Dir),
			Out:      os.Stdout,
			Progress: format.NewProgress(os.Stderr),
		}
		err := family.Run(ctx)
		if ctx.Err() != nil {
			return err
		}
		problems = append(problems, err)
	}
	return errors.Join(problems...)
}
