package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"time"

	"distlabs/labrpc/internal/parent"
	"distlabs/labrpc/tool/computer"
)

// start compiles and runs another program of the course, which runs schedules with the tests
// of a lab. It passes the flags that all such programs accept, for the lab, its tests, the seed and the commands that
// they print, followed by args.
func (s session) start(ctx context.Context, l lab, bin *binary, seed *uint64, name string, args ...string) error {
	program, err := l.program(ctx, name)
	if err != nil {
		return err
	}
	flags := []string{"-self", l.self, "-lab", l.name, "-dir", bin.dir, "-binary", bin.path, "-flags", l.flagsFor(bin)}
	if seed != nil {
		flags = append(flags, "-seed", strconv.FormatUint(*seed, 10))
	}
	return s.execute(ctx, bin.env, program, append(flags, args...)...)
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
	cmd.Stdout, cmd.Stderr = s.out, s.err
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

// program compiles a program of the course, and returns its path.
func (l lab) program(ctx context.Context, name string) (path string, err error) {
	path = filepath.Join(l.out, "bin", name)
	if runtime.GOOS == "windows" {
		path += ".exe"
	}
	defer computer.Compiling("the program " + name)()
	cmd := l.goCommand(ctx, "build", "-o", path, "distlabs/labrpc/cmd/"+name)
	if out, err := buildProgram(cmd, path); err != nil {
		return "", computer.ExplainUntested(fmt.Errorf("compile %s: %w\n%s", name, err, out))
	}
	return path, nil
}
