// Package sandbox runs untrusted processes. It limits their time, memory and output, and confines them
// to a sandbox if the machine has one.
//
//	s, err := sandbox.Find(ctx, "auto")
//	p, err := sandbox.RunIn(ctx, s, exec.Command(program), box, limits, dir)
package sandbox

import (
	"cmp"
	"context"
	"embed"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// Source is the source code of this package. It is part of the keys under which results are stored, because a
// change to this code may affect the results.
//
//go:embed *.go
var Source embed.FS

// A Sandbox confines a process that runs or compiles a submission. The process can read few files and write only its
// own. It has no network, sees no other processes, and is limited in memory, time and number of processes.
//
// There are two sandboxes: bubblewrap, if it is installed, and namespaces with Landlock, which this
// program creates itself.
type Sandbox interface {
	// Tier returns the name of the sandbox for reports.
	Tier() string

	// Confine changes a command that has not been started so that it runs in the box. Its SysProcAttr
	// must be nil. The caller must call done when the process has ended.
	Confine(cmd *exec.Cmd, box Box) (done func(), err error)
}

// InWords returns the description of a sandbox in reports. s is nil if there is none.
func InWords(s Sandbox) string {
	if s == nil {
		return "no sandbox: run only code you trust"
	}
	return "sandbox: " + s.Tier()
}

// A Box describes what a process can use. Paths are absolute, and are the same inside and outside.
type Box struct {
	ReadOnly []string // readable files and folders; "/" is the whole machine
	Writable []string // writable files and folders
	Proc     bool     // mount a real /proc with the box's processes; otherwise it holds only what a test reads
	Own      bool     // run as a separate user if the grader runs as root
	Temp     int64    // the size of /tmp in bytes, if the sandbox can limit it
	Shares   Shares
}

// Shares are limits that the kernel enforces for each process. Zero means no limit.
type Shares struct {
	Processor time.Duration // processor time, in full seconds
	Address   int64         // bytes of address space; a Go program maps more than a gigabyte
	File      int64         // bytes of the largest file that it can write
	Files     int           // open files
	Processes int           // processes and threads of its user
}

// MaxFiles is the number of bytes that a process may write to its own folder.
const MaxFiles = 256 << 20

// Find returns the first sandbox that works on this machine. want is "auto", "bubblewrap" or "namespaces". If
// none works, the error is an *[Unavailable].
func Find(ctx context.Context, want string) (Sandbox, error) { return find(ctx, want, true) }

// FindForRuns is like [Find], but the sandbox may be unable to confine the compiler and git, which need a new
// /proc. In an ordinary Kubernetes pod, bubblewrap cannot mount one.
func FindForRuns(ctx context.Context, want string) (Sandbox, error) { return find(ctx, want, false) }

func find(ctx context.Context, want string, proc bool) (Sandbox, error) {
	dir, err := Scratch()
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	var tried []*Failure
	for _, tier := range []struct {
		name string
		make func() (Sandbox, error)
	}{{"bubblewrap", newBubblewrap}, {"namespaces", newNamespaces}} {
		if want != "auto" && want != tier.name {
			continue
		}
		s, err := tier.make()
		if err == nil {
			err = tryOut(ctx, s, proc, filepath.Join(dir, tier.name))
		}
		if err == nil {
			return s, nil
		}
		tried = append(tried, &Failure{Tier: tier.name, Err: err})
	}
	return nil, thisMachine().Diagnose(tried...)
}

// tryOut runs a copy of true(1) in a box like a test's and, if proc is true, in one with the whole machine
// and a new /proc. It creates dir, which stands in for a test's folder.
func tryOut(ctx context.Context, s Sandbox, proc bool, dir string) error {
	left := filepath.Join(dir, "left")
	if err := os.MkdirAll(left, 0o755); err != nil {
		return err
	}
	program, err := copyOfTrue(dir)
	if err != nil {
		return err
	}
	boxes := []Box{{
		ReadOnly: append(Libraries(), program),
		Writable: []string{left},
		Own:      true,
		Temp:     1 << 20,
		Shares:   Shares{Processor: time.Minute, Address: 6 << 30, File: 1 << 20, Files: 256, Processes: 128},
	}}
	if proc {
		boxes = append(boxes, Box{ReadOnly: []string{"/", dir}, Writable: []string{left}, Proc: true, Temp: 1 << 20})
	}
	for _, box := range boxes {
		cmd := exec.Command(program)
		cmd.Env = []string{"PATH=/nonexistent"}
		p, err := RunIn(ctx, s, cmd, box, Limits{Real: 20 * time.Second, Output: 4 << 10}, left)
		if err != nil {
			return err
		}
		if p.Exit != 0 || p.Killed != "" {
			status := fmt.Sprintf("it exited with status %d %s", p.Exit, p.Signal)
			return errors.New(strings.TrimSpace(cmp.Or(p.Stderr, status)))
		}
	}
	return nil
}
