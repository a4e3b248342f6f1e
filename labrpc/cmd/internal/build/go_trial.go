package build

import (
	"context"
	"errors"
	"sync"

	"distlabs/labrpc/tool/computer"
	"distlabs/labrpc/tool/goversion"
)

// A goTrial tries a version of Go with which the course was not tested, at most once in a command.
type goTrial struct {
	mu     sync.Mutex // protects the fields below
	plain  bool       // it has been tried without the race detector
	race   bool       // and with it
	failed bool
}

// TryGo prints a warning if the course does not work with the version of Go. If that cannot be decided, it
// prints nothing.
func (b *Builder) TryGo(ctx context.Context, s *Suite) {
	t := &b.trial
	t.mu.Lock()
	defer t.mu.Unlock()
	tried := &t.plain
	if s.Race {
		tried = &t.race
	}
	if *tried || t.failed || !b.TriesGo {
		return
	}
	*tried = true
	compiler := goversion.Go{Root: s.Lab.Root, Command: s.Lab.GoCommand, Begin: func(string) {}}
	defer computer.Compiling("a compatibility check for this Go version")()
	err := compiler.Try(ctx, s.Race)
	if t.failed = errors.As(err, new(*goversion.Failure)); t.failed {
		b.Terminal.Errorf("warning: %v. Results may be wrong. %s\n", err, computer.HowToSwitch())
	}
}
