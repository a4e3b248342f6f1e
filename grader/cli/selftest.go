package cli

import (
	"context"
	"fmt"
	"os"

	"distlabs/grader/labcheck"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/store"
	"distlabs/grader/sandbox"
)

type selftestCommand struct {
	Bench   int  `placeholder:"N" help:"Time N runs of a test with and without the sandbox instead."`
	Verbose bool `short:"v" help:"Print how each layer stopped an attack."`
	Jobs    int  `placeholder:"N" help:"${jobs}"`

	sandboxOptions `embed:""`
}

// Run runs all attacks and returns an error if one of them was successful.
func (t *selftestCommand) Run(ctx context.Context, program *Program, course *runner.Course, scratch scratchFolder) error {
	lab, err := marks.FindLab(course.Labs, labcheck.AttackedLab)
	if err != nil {
		return err
	}
	t.Unsafe = false // the attacks must never run without a sandbox
	if err := t.confine(ctx, course, lab); err != nil {
		return err
	}
	s := &labcheck.Selftest{
		Course:  course,
		Scratch: scratch.path,
		Jobs:    program.jobs(t.Jobs),
		Address: store.AddressVariable,
	}
	fmt.Println(sandbox.InWords(course.Sandbox))
	if t.Bench > 0 {
		return s.Bench(ctx, lab, t.Bench, os.Stdout)
	}
	return s.Print(ctx, t.Verbose, os.Stdout)
}
