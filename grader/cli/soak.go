package cli

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"

	"distlabs/grader/grading"
	"distlabs/grader/internal/format"
	"distlabs/grader/labcheck"
	"distlabs/grader/runner"
)

type soakCommand struct {
	Lab    string         `required:"" placeholder:"LAB" help:"${lab}"`
	Parts  []string       `placeholder:"PART" help:"Run only the tests for these parts (default: all)."`
	Runs   int            `default:"10000" placeholder:"N" help:"How many seeds to run each test with."`
	After  int            `placeholder:"N" help:"Skip the first N seeds, to share the work with another machine."`
	Race   bool           `help:"Use the race detector."`
	Pauses bool           `help:"${pauses}"`
	Test   *regexp.Regexp `placeholder:"REGEXP" help:"Run only the matching tests."`
	Jobs   int            `placeholder:"N" help:"${jobs}"`
	Out    string         `short:"o" default:"out/soak" type:"path" placeholder:"DIR" help:"The folder for progress and failed runs."`
	Path   string         `arg:"" optional:"" help:"${solution}"`
}

func (*soakCommand) Help() string {
	return "If it is interrupted, rerun the same command to continue. Each solution needs its own folder (-o)."
}

// Run runs the tests on the solution with many seeds, and returns an error if a run fails.
func (s *soakCommand) Run(ctx context.Context, program *Program, course *runner.Course) error {
	lab, err := grading.Lab(course, s.Lab, s.Parts, false)
	if err != nil {
		return err
	}
	if err := checkTestPattern(course, s.Test, *lab); err != nil {
		return err
	}
	sub, err := vettedSubmission(ctx, course, s.Path, lab)
	if err != nil {
		return err
	}
	if s.After < 0 {
		return fmt.Errorf("-after %d: seeds start at 1", s.After)
	}
	soak := &labcheck.Soak{
		Course:   course,
		Lab:      lab,
		Files:    sub.Files,
		Where:    s.Path,
		Runs:     s.Runs,
		After:    s.After,
		Race:     s.Race,
		Pauses:   s.Pauses,
		Tests:    s.Test,
		Jobs:     program.jobs(s.Jobs),
		Dir:      filepath.Join(s.Out, lab.Dir),
		Out:      os.Stdout,
		Progress: format.NewProgress(os.Stderr),
	}
	return soak.Run(ctx)
}
