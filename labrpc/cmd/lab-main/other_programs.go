package main

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"strconv"
	"time"

	"distlabs/labrpc/cmd/internal/build"
	"distlabs/labrpc/internal/parent"
)

// start compiles and runs another program of the course, which runs schedules with the tests
// of a lab. It passes the flags that all such programs accept, for the lab, its tests, the seed and the commands that
// they print, followed by args.
func (s session) start(ctx context.Context, suite *build.Suite, seed *uint64, name string, args ...string) error {
	l, tests := suite.Lab, suite.Binary
	program, err := build.Program(ctx, l, name)
	if err != nil {
		return err
	}
	flags := []string{"-self", l.Self, "-lab", l.Name, "-dir", tests.Dir, "-binary", tests.Path, "-flags", suite.Flags()}
	if seed != nil {
		flags = append(flags, "-seed", strconv.FormatUint(*seed, 10))
	}
	return s.execute(ctx, tests.Env, program, append(flags, args...)...)
}

// execute runs a program that starts processes of its own, and ends them when it is interrupted or when its
// standard input is closed. So it ends with this program and with the program lab, even if one of them was killed.
func (s session) execute(ctx context.Context, env []string, program string, args ...string) error {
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
