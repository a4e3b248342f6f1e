// Package fault recognises when git, the linter or the compiler failed because of the computer. Such a failure says
// nothing about a submission, so the grader retries the command, and holds the grade if the fault lasts.
//
// Don't use it on the output of a test suite, because the student's code can print anything.
package fault

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"time"
)

// NotCreated is the prefix of the message that the namespaces sandbox prints if it cannot be set up.
const NotCreated = "the sandbox cannot be created: "

type fault struct{ error }

func (f fault) Unwrap() error { return f.error }

// Errorf is like [fmt.Errorf], for a fault of the computer.
func Errorf(format string, args ...any) error { return fault{fmt.Errorf(format, args...)} }

// Is reports whether err is a fault of the computer.
func Is(err error) bool { return errors.As(err, new(fault)) }

// nameErrors are the ways in which a disk refuses a name: it is too long, has a character that the disk forbids, or is
// needed for both a file and a folder.
var nameErrors = []syscall.Errno{
	syscall.ENAMETOOLONG,
	syscall.EILSEQ, syscall.EINVAL, syscall.ENOENT,
	syscall.EEXIST, syscall.EISDIR, syscall.ENOTDIR,
}

// IsFromSystem reports whether the computer is to blame for any part of an error in writing files. Their names and
// contents can't explain a full disk, for example.
func IsFromSystem(err error) bool {
	switch err := err.(type) {
	case fault:
		return true
	case syscall.Errno:
		return !slices.Contains(nameErrors, err)
	case interface{ Unwrap() []error }:
		return slices.ContainsFunc(err.Unwrap(), IsFromSystem)
	case interface{ Unwrap() error }:
		return IsFromSystem(err.Unwrap())
	}
	return false
}

// Pauses are the waits before each retry, during which other processes can end. Tests may shorten them.
var Pauses = []time.Duration{200 * time.Millisecond, 2 * time.Second}

// Retry calls try, and repeats it a few times as long as it returns a fault.
func Retry[T any](ctx context.Context, try func() (T, error)) (T, error) {
	result, err := try()
	for _, pause := range Pauses {
		if !Is(err) {
			break
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return result, context.Cause(ctx)
		}
		result, err = try()
	}
	return result, err
}

var shortage = regexp.MustCompile(`(?i)resource temporarily unavailable|cannot allocate memory|out of memory|` +
	`too many open files|no space left on device|disk quota exceeded|stale (nfs )?file handle|` +
	`(unable|failed) to create (new OS )?thread|pthread_create failed|(cannot|unable to) fork|` +
	`error while loading shared libraries`)

// IsShortage reports whether a program's error message says that the system refused it a resource.
func IsShortage(message string) bool { return shortage.MatchString(message) }

// NeverStarted reports whether output is an error from one of the programs that set up a sandbox.
func NeverStarted(output string) bool {
	isFrom := func(prefix string) bool { return strings.HasPrefix(output, prefix) }
	return slices.ContainsFunc([]string{"prlimit: ", "bwrap: ", NotCreated}, isFrom)
}

// IsFromOutside reports whether a signal is one that a system without free memory sends, or a user who stops a service.
func IsFromOutside(signal string) bool {
	return slices.Contains([]string{"killed", "terminated", "interrupt", "hangup"}, signal)
}

// Killed returns the fault of a process that neither the grader nor the process itself ended.
func Killed(what, signal string) error {
	return Errorf("%s was terminated from outside the grader (%s); the computer may have run out of memory", what, signal)
}
