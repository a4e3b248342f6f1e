package main

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"time"

	"distlabs/labrpc/cmd/internal/build"
	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/internal/parent"
)

// execute compiles and runs another program of the course. That program ends its own processes when it is interrupted
// or its standard input is closed, so it ends with this program and with the program lab, even if one was killed.
func (s session) execute(ctx context.Context, l lab.Lab, env []string, name string, args ...string) error {
	program, err := build.Program(ctx, l, name)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if s.starter != 0 {
		go func() {
			parent.Wait(s.starter)
			cancel()
		}()
	}
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.WaitDelay = 5 * time.Second
	cmd.Env = append(os.Environ(), env...)
	cmd.Stdout, cmd.Stderr = s.term.Out, s.term.Err
	in, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	defer in.Close()
	cmd.Cancel = func() error {
		if cmd.Process.Signal(os.Interrupt) != nil { // as on Windows
			return in.Close()
		}
		return nil
	}
	if err := cmd.Run(); err != nil && ctx.Err() == nil {
		return reported(err)
	}
	return nil
}

// reported returns the error for a program of the course that has ended with err. It has printed the reason.
func reported(err error) error {
	if exit := new(exec.ExitError); errors.As(err, &exit) && exit.ExitCode() == statusBroken {
		return errBroken
	}
	return errFailed
}
