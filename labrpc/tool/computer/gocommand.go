package computer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
)

// Go returns a go command that runs in dir, set up for students' programs. args must begin with build, test, list,
// vet or env.
//
// The command does not stamp binaries with the git revision, because git fails if another user owns the checkout. If
// the C compiler does not work, it compiles as if there were none.
func Go(ctx context.Context, dir string, args ...string) *exec.Cmd {
	compiles := args[0] != "env"
	if compiles {
		args = slices.Insert(slices.Clone(args), 1, "-buildvcs=false")
	}
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = dir
	if compiles && !slices.Contains(args, "-race") && !CgoWorks() {
		cmd.Env = append(cmd.Environ(), "CGO_ENABLED=0")
	}
	return cmd
}

// CgoWorks reports whether Go can use the C compiler. The race detector needs it, and package net uses it if there
// is one.
func CgoWorks() bool { return cgoWorks() }

var cgoWorks = sync.OnceValue(tryCgo)

// tryCgo compiles a package that imports "C", because any package of the standard library may stop doing so.
func tryCgo() bool {
	dir, err := os.MkdirTemp(os.Getenv("GOTMPDIR"), "cgo-")
	if err != nil {
		return false
	}
	defer os.RemoveAll(dir)
	// The overlay gives the file the same path each time, so that Go's build cache can answer.
	name := filepath.Join(filepath.Dir(dir), "uses_cgo.go")
	file, overlay := filepath.Join(dir, "cgo.go"), filepath.Join(dir, "overlay.json")
	return os.WriteFile(file, []byte("package probe\n\nimport \"C\"\n"), 0o666) == nil &&
		os.WriteFile(overlay, fmt.Appendf(nil, `{"Replace": {%q: %q}}`, name, file), 0o666) == nil &&
		exec.Command("go", "build", "-buildvcs=false", "-overlay", overlay, name).Run() == nil
}

// A Command returns a go command with these arguments.
type Command func(ctx context.Context, args ...string) *exec.Cmd

// ErrDetectorDoesNotStart means that programs with the race detector are built, but do not run.
var ErrDetectorDoesNotStart = errors.New("programs built with the race detector do not start on this computer")

// TryRaceDetector builds an empty program with the race detector, and runs it. If the build fails, the error contains
// the go command's output. If the program fails, it wraps [ErrDetectorDoesNotStart]. After another program has failed,
// this shows whether that program or the computer is at fault.
func TryRaceDetector(ctx context.Context, goCommand Command) error {
	dir, err := os.MkdirTemp(os.Getenv("GOTMPDIR"), "race-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	program := filepath.Join(dir, "main.go")
	if err := os.WriteFile(program, []byte("package main\n\nfunc main() {}\n"), 0o666); err != nil {
		return err
	}
	built := filepath.Join(dir, "main.exe")
	out, err := goCommand(ctx, "build", "-race", "-o", built, program).CombinedOutput()
	if err != nil && len(out) > 0 {
		return errors.New(strings.TrimSpace(string(out)))
	}
	if err != nil {
		return err
	}
	run := exec.CommandContext(ctx, built)
	run.Env = append(run.Environ(), "GORACE=atexit_sleep_ms=0")
	if out, err = run.CombinedOutput(); err != nil {
		reason, _, _ := strings.Cut(strings.TrimSpace(string(out)), "\n")
		return fmt.Errorf("%w (%s)", ErrDetectorDoesNotStart, cmp.Or(reason, err.Error()))
	}
	return nil
}
