// Package goversion decides whether the course works with a version of Go, and tells the staff how to switch to the
// tested one.
//
// The course parses stack traces and data race reports, whose formats Go may change. So any version other than
// [computer.Tested] is tried before it is trusted: [Go.Try] compiles a few tiny programs, and checks what the course
// reports about them.
package goversion

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"distlabs/labrpc/tool/computer"
)

// Untested returns the version of the first go command in the PATH, which the grader uses, if the course has not been
// tested with it. It returns "" if the version is tested or unknown.
func Untested() string { return computer.Untested("GOTOOLCHAIN=local") }

// A Go is the go command that compiles a course.
type Go struct {
	Root    string           // the absolute path of the course
	Command computer.Command // returns a go command that runs in Root
	Flags   []string         // additional flags for go test -c
	Begin   func(string)     // is called with the version before it is tried, which may take minutes
}

// A Failure is the error that [Go.Try] returns if the course does not work with a version of Go.
type Failure struct {
	Version string // as go env prints it, with any experiments
	Reason  string // the check that has failed, or the errors of the compiler
}

// Error returns the reason, without a remedy.
func (f *Failure) Error() string {
	return fmt.Sprintf("the course does not work with %s: %s", f.Version, f.Reason)
}

// Try checks that the course works with the version of Go, either with or without the race detector. It returns
// immediately if the version is tested, or if it has passed before on this computer.
//
// It returns a *[Failure] if the course does not work. Any other error means that it could not decide, for
// example because the computer is too busy or has no C compiler.
func (g Go) Try(ctx context.Context, race bool) error {
	out, err := g.Command(ctx, "env", "GOVERSION", "GOEXPERIMENT", "GOOS", "GOARCH").Output()
	settings := strings.Split(string(out), "\n")
	if err != nil || len(settings) < 2 {
		return errors.Join(errors.New("go env did not print the Go version"), err)
	}
	version := strings.TrimSpace(settings[0])
	if experiments := strings.TrimSpace(settings[1]); experiments != "" {
		version += " X:" + experiments
	}
	if computer.IsTested(version) {
		return nil
	}
	passed := passedFile(string(out), race)
	if _, err := os.Stat(passed); err == nil {
		return nil
	}
	g.Begin(version)
	reason, err := g.probe(ctx, race)
	if err != nil {
		return fmt.Errorf("could not test %s: %w", version, err)
	}
	if reason != "" {
		return &Failure{Version: version, Reason: reason}
	}
	if passed != "" && os.MkdirAll(filepath.Dir(passed), 0o777) == nil {
		_ = os.WriteFile(passed, out, 0o666) // after an error, the version is tried again
	}
	return nil
}

// passedFile returns the path of the file that exists if the current probe has passed with these settings of Go.
// It returns "" if the user has no cache.
func passedFile(settings string, race bool) string {
	cache, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	key := sha256.Sum256(fmt.Append(nil, settings, race, probeNode, probeTests))
	return filepath.Join(cache, "distlabs", "go-versions", fmt.Sprintf("%x", key[:8]))
}
