package build

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"sync"

	"distlabs/labrpc/cmd/internal/terminal"
	"distlabs/labrpc/files"
	"distlabs/labrpc/tool/computer"
	"distlabs/labrpc/tool/goversion"
)

// A Builder compiles the tests for one command. The caller must close it.
type Builder struct {
	Terminal *terminal.Terminal
	TriesGo  bool // see [Builder.TryGo]

	folders folders
	trial   goTrial
}

// folders manages the folder for the tests that a command compiles. Concurrent commands use different folders,
// so that none replaces or removes a program that another one needs.
type folders struct {
	mu   sync.Mutex // protects the fields below
	path string     // "" until it is needed
	lock io.Closer  // nil if the file system has no locks
}

// folder returns the folder, which is dir for the first of several commands, and dir/2 for the second. It removes the
// folders of commands that have ended.
func (p *folders) folder(dir string) (string, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.path != "" {
		return p.path, nil
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return "", fmt.Errorf("create the folder for the tests: %w", err)
	}
	number := 1
	lock, err := lockPrograms(dir, number)
	for ; errors.Is(err, files.ErrLocked); lock, err = lockPrograms(dir, number) {
		number++
	}
	path := dir
	if number > 1 {
		path = filepath.Join(dir, strconv.Itoa(number))
	}
	if err := os.MkdirAll(path, 0o777); err != nil {
		return "", fmt.Errorf("create the folder for the tests: %w", err)
	}
	p.path, p.lock = path, lock
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		other, err := strconv.Atoi(e.Name())
		if err != nil || other == number {
			continue
		}
		if lock, err := lockPrograms(dir, other); err == nil {
			os.RemoveAll(filepath.Join(dir, e.Name())) // an error only wastes space
			lock.Close()
		}
	}
	return path, err
}

// lockPrograms locks the folder with a number.
func lockPrograms(dir string, number int) (io.Closer, error) {
	return files.Lock(filepath.Join(dir, fmt.Sprintf("command-%d.lock", number)))
}

// Close lets other commands use the builder's folder.
func (b *Builder) Close() {
	p := &b.folders
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.lock != nil {
		p.lock.Close()
	}
	p.path, p.lock = "", nil
}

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
