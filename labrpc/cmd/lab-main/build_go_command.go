package main

import (
	"context"
	"errors"
	"os/exec"
	"sync"

	"distlabs/labrpc/tool/computer"
	"distlabs/labrpc/tool/goversion"
)

// goCommand returns a go command that runs in the course's folder.
func (l lab) goCommand(ctx context.Context, args ...string) *exec.Cmd {
	return computer.Go(ctx, l.root, args...)
}

// triesGo is false in this package's tests, because many of their courses lack the simulator that the trial needs.
var triesGo = true

// A goTrial tries a version of Go with which the course was not tested, at most once in a command.
type goTrial struct {
	mu     sync.Mutex // protects the fields below
	plain  bool       // it has been tried without the race detector
	race   bool       // and with it
	failed bool
}

// warn prints a warning if the course does not work with the version of Go. If that cannot be decided, it
// prints nothing.
func (t *goTrial) warn(ctx context.Context, s session, l lab, race bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	tried := &t.plain
	if race {
		tried = &t.race
	}
	if *tried || t.failed || !triesGo {
		return
	}
	*tried = true
	compiler := goversion.Go{Root: l.root, Command: l.goCommand, Begin: func(string) {}}
	defer computer.Compiling("a compatibility check for this Go version")()
	err := compiler.Try(ctx, race)
	if t.failed = errors.As(err, new(*goversion.Failure)); t.failed {
		s.fail("warning: %v. Results may be wrong. %s\n", err, computer.HowToSwitch())
	}
}
