package testprocess_test

import (
	"bytes"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/order"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/tool/testprocess"
)

// TestThatIsSkipped runs in the process that the next test starts.
func TestThatIsSkipped(t *testing.T) { t.Skip("it has no nodes") }

// The process of a skipped test ends before it has read the request. The request is longer than
// the buffer of a pipe, so that sending it always fails.
func TestSkippedTestIsUnsupported(t *testing.T) {
	binary, err := os.Executable()
	require.NoError(t, err)
	p := &testprocess.Process{Test: "TestThatIsSkipped", Binary: binary}
	defer p.Stop()
	_, err = p.Ask(order.Request{Steps: []explore.Step{{Kind: explore.Act, Arg: strings.Repeat("x", 1<<20)}}})
	require.ErrorIs(t, err, testprocess.ErrUnsupported)
}

// TestWithNodes is for the next test. Each subtest has another number of nodes.
func TestWithNodes(t *testing.T) {
	for i, name := range []string{"not lost", "lost", "lost (twice)"} {
		t.Run(name, func(t *testing.T) {
			o := simtest.Options{Lab: "lab0-nodes", Nodes: i + 1}
			o.Explore = func(bool) (simtest.Options, func(*simtest.World, *explore.Scheduler)) {
				return o, func(w *simtest.World, s *explore.Scheduler) { s.Play(w.Net()) }
			}
			simtest.Run(t, o, func(*simtest.World) {})
		})
	}
}

// The name of a subtest selects only this one.
func TestSubtest(t *testing.T) {
	binary, err := os.Executable()
	require.NoError(t, err)
	for name, nodes := range map[string]int{"not_lost": 1, "lost": 2, "lost_(twice)": 3} {
		p := &testprocess.Process{Test: "TestWithNodes/" + name, Binary: binary}
		defer p.Stop()
		a, err := p.Ask(order.Request{})
		require.NoError(t, err)
		require.Len(t, a.Nodes, nodes, name)
	}
}

// began is an environment variable with the name of a file. TestThatHangs creates it.
const began = "DISTLABS_BEGAN"

// TestThatHangs is for the next test.
func TestThatHangs(t *testing.T) {
	path := os.Getenv(began)
	if path == "" {
		t.Skip("it would hang")
	}
	require.NoError(t, os.WriteFile(path, nil, 0o666))
	time.Sleep(time.Hour)
}

// A process that does not reply ends when it is stopped.
func TestStop(t *testing.T) {
	binary, err := os.Executable()
	require.NoError(t, err)
	path := filepath.Join(t.TempDir(), "began")
	p := &testprocess.Process{Test: "TestThatHangs", Binary: binary, Env: []string{began + "=" + path}}
	failed := make(chan error)
	go func() {
		_, err := p.Ask(order.Request{})
		failed <- err
	}()
	for _, err := os.Stat(path); err != nil; _, err = os.Stat(path) {
		time.Sleep(time.Millisecond)
	}
	p.Stop()
	require.Error(t, <-failed)
	_, err = p.Ask(order.Request{})
	require.ErrorContains(t, err, "stopped")
}

// A limit that ends the process while it replies, or when it has ended, does no harm.
func TestNoTimeForRequest(t *testing.T) {
	p := &testprocess.Process{Test: "TestThatExits", Binary: here(t).Path}
	defer p.Stop()
	for n := range 40 {
		p.Limit = time.Duration(1 + n*n*int(20*time.Microsecond)) // up to 32 ms
		a, err := p.Ask(order.Request{})
		require.NoError(t, err)
		if a.Crash != "" {
			require.Equal(t, stack.Timeout, a.Ended.Rule)
		} else {
			require.Len(t, a.Nodes, 2)
		}
	}
}

// ends is an environment variable with the exit status of TestThatExits.
const ends = "DISTLABS_ENDS"

// TestThatExits is for the next tests. Its nodes end the process.
func TestThatExits(t *testing.T) {
	o := simtest.Options{Lab: "lab0-nodes", Nodes: 2}
	o.Explore = func(bool) (simtest.Options, func(*simtest.World, *explore.Scheduler)) {
		return o, func(w *simtest.World, s *explore.Scheduler) {
			if status, err := strconv.Atoi(os.Getenv(ends)); err == nil {
				os.Exit(status)
			}
			s.Play(w.Net())
		}
	}
	simtest.Run(t, o, func(*simtest.World) {})
}

// A program that calls os.Exit or log.Fatal is a result, and not an error of the command.
func TestExit(t *testing.T) {
	for _, status := range []string{"1", "3"} {
		p := &testprocess.Process{Test: "TestThatExits", Binary: here(t).Path, Env: []string{ends + "=" + status}}
		defer p.Stop()
		for _, q := range []order.Request{{}, {Runs: 2}} {
			a, err := p.Ask(q)
			require.NoError(t, err, status)
			require.Equal(t, stack.Exit, a.Ended.Rule)
			require.Contains(t, a.Ended.Text, "with status "+status)
			require.Contains(t, a.Ended.Why, "os.Exit")
		}
	}
}

// A sandbox has a process for each request.
func TestProcessForEachRequest(t *testing.T) {
	binary, status := here(t).Path, ""
	p := &testprocess.Process{Test: "TestThatExits", Files: filepath.Join(t.TempDir(), "files")}
	p.Run = func(request []byte, files string) (*testprocess.Record, error) {
		cmd := exec.Command(binary, "-test.run", "^TestThatExits$", "-test.paniconexit0", "-sim.serve")
		cmd.Env, cmd.Stdin = append(os.Environ(), ends+"="+status), bytes.NewReader(request)
		var errs strings.Builder
		cmd.Stderr = &errs
		out, err := cmd.Output()
		if exit := new(exec.ExitError); errors.As(err, &exit) {
			err = nil
		}
		return &testprocess.Record{
			Output: "{no reply}\n" + string(out),
			Errors: errs.String(),
			Exit:   cmd.ProcessState.ExitCode(),
			State:  cmd.ProcessState.String(),
		}, err
	}
	for range 2 {
		a, err := p.Ask(order.Request{})
		require.NoError(t, err)
		require.Len(t, a.Nodes, 2)
	}
	page, err := p.Diagram()
	require.NoError(t, err)
	require.Contains(t, string(page), "<html")
	status = "3"
	a, err := p.Ask(order.Request{})
	require.NoError(t, err)
	require.Equal(t, stack.Exit, a.Ended.Rule)
	p.Stop()
	require.NoDirExists(t, p.Files)
}
