package main

import (
	"context"
	"os"
	"os/exec"
	"slices"

	"distlabs/labrpc/cmd/internal/build"
)

// kv starts a client of the service that "lab cluster" runs. Flags are only possible before the command
// for the service, since keys and values may begin with a hyphen.
func kv(ctx context.Context, s session, args []string) error {
	fs := newFlags("kv")
	s.defineCourse(fs)
	if err := parseFlags(fs, args); err != nil {
		return err
	}
	l, err := s.workspace.AnyLab()
	if err != nil {
		return err
	}
	program, err := build.Program(ctx, l, "lab-cluster")
	if err != nil {
		return err
	}
	args = slices.Concat(clusterFlags(l), []string{"kv"}, fs.Args())
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, s.term.Out, s.term.Err
	if err := cmd.Run(); err != nil {
		return reported(err)
	}
	return nil
}
