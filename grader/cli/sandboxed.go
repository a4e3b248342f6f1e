package cli

import (
	"context"
	"errors"
	"fmt"
	"os"

	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/sandbox"
)

// sandboxOptions are the flags of commands that run submissions.
type sandboxOptions struct {
	Sandbox string `default:"auto" enum:"auto,bubblewrap,namespaces" placeholder:"KIND" help:"${sandbox}"`
	Unsafe  bool   `help:"If no sandbox works, run submissions without one. Use only for code you trust."`
}

// A sandboxSearch is sandbox.Find or sandbox.FindForRuns.
type sandboxSearch func(ctx context.Context, want string) (sandbox.Sandbox, error)

// find returns the sandbox that search finds. If none works, it returns nil with -unsafe, and otherwise an error
// that explains how to get one.
func (o sandboxOptions) find(ctx context.Context, search sandboxSearch) (sandbox.Sandbox, error) {
	s, err := search(ctx, o.Sandbox)
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	none := new(sandbox.Unavailable)
	switch {
	case !errors.As(err, &none):
		return s, err
	case o.Unsafe:
		fmt.Fprintf(os.Stderr, "grader: %s (%s)\n", sandbox.InWords(nil), none.Reason)
		return nil, nil
	}
	return nil, fmt.Errorf("no sandbox is available on this machine: %w\nYou can use -unsafe to run submissions "+
		"without one, but they will be able to read, change and send anything that you can", err)
}

// box returns the sandbox for submissions, or nil if they run without one.
func (o sandboxOptions) box(ctx context.Context) (sandbox.Sandbox, error) {
	return o.find(ctx, sandbox.Find)
}

// confine makes the course build and run the submissions of a lab in the sandbox, if there is one.
func (o sandboxOptions) confine(ctx context.Context, course *runner.Course, lab *marks.Lab) error {
	s, err := o.box(ctx)
	if err != nil || s == nil {
		return err
	}
	return course.Confine(ctx, s, lab)
}
