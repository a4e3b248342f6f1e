package sandbox

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/ci"
)

// The tests start the test binary again. The variable SANDBOX_TEST_AS selects what it does then.
func TestMain(m *testing.M) {
	BecomeInside()
	switch os.Getenv("SANDBOX_TEST_AS") {
	case "":
		os.Exit(m.Run())
	case "shout":
		for range 1000 {
			fmt.Println(strings.Repeat("x", 99))
		}
	case "sleep":
		time.Sleep(time.Hour)
	case "parent":
		// The child keeps the pipes open after its parent has ended.
		child := exec.Command(os.Args[0])
		child.Env = []string{"SANDBOX_TEST_AS=sleep"}
		child.Stdout, child.Stderr = os.Stdout, os.Stderr
		if err := child.Start(); err != nil {
			os.Exit(9)
		}
		fmt.Println(child.Process.Pid)
	default:
		acts[os.Getenv("SANDBOX_TEST_AS")]()
	}
}

// workTime is the processor time that the process "work" uses at least.
const workTime = 200 * time.Millisecond

var tiers = []string{"bubblewrap", "namespaces"}

// acts are further values of SANDBOX_TEST_AS, for some systems only.
var acts = make(map[string]func())

// boxOfOurs returns the path of this program, a box in which it can run, and the folder that it can write.
func boxOfOurs(t *testing.T) (program string, box Box, dir string) {
	t.Helper()
	// Other users cannot access the folders below t.TempDir.
	scratch, err := os.MkdirTemp("", "sandbox-test-")
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, os.RemoveAll(scratch)) })
	require.NoError(t, os.Chmod(scratch, 0o711))
	self, err := os.ReadFile(os.Args[0])
	require.NoError(t, err)
	program = filepath.Join(scratch, "program")
	require.NoError(t, os.WriteFile(program, self, 0o755))
	dir = filepath.Join(scratch, "left")
	require.NoError(t, os.Mkdir(dir, 0o755))
	return program, Box{ReadOnly: append(Libraries(), program), Writable: []string{dir}, Own: true, Temp: 1 << 20}, dir
}

func as(what string) *exec.Cmd {
	cmd := exec.Command(os.Args[0])
	cmd.Env = []string{"SANDBOX_TEST_AS=" + what}
	return cmd
}

// If the output exceeds its limit, a note replaces the middle.
func TestOutputIsCapped(t *testing.T) {
	p, err := Run(t.Context(), as("shout"), Limits{Real: time.Minute, Output: 1000})
	require.NoError(t, err)
	require.Zero(t, p.Exit)
	require.Contains(t, p.Stdout, "[99000 bytes left out]")
	require.Less(t, len(p.Stdout), 1100)
}

// When a process ends, its children are killed.
func TestNothingOfTheGroupStaysAlive(t *testing.T) {
	p, err := Run(t.Context(), as("parent"), Limits{Real: time.Minute, Output: 1000})
	require.NoError(t, err)
	require.Zero(t, p.Exit)
	pid := strings.TrimSpace(p.Stdout)
	require.Eventually(t, func() bool {
		stat, err := os.ReadFile("/proc/" + pid + "/stat")
		return err != nil || strings.Contains(string(stat), ") Z ")
	}, 10*time.Second, 10*time.Millisecond, "process %s is still running", pid)
}

// If the context is cancelled, the process is killed.
func TestStopEndsTheProcess(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	time.AfterFunc(50*time.Millisecond, cancel)
	_, err := Run(ctx, as("sleep"), Limits{Real: time.Hour, Output: 1000})
	require.ErrorIs(t, err, context.Canceled)
}

// A process in a sandbox prints its goroutines at the timeout, and is killed if the context is cancelled.
func TestTheSandboxedAreEndedToo(t *testing.T) {
	for _, tier := range tiers {
		t.Run(tier, func(t *testing.T) {
			t.Parallel() // it waits
			s, err := Find(t.Context(), tier)
			if err != nil {
				ci.Skip(t, "this sandbox does not work here: %v", err)
			}
			sleeper, box, dir := boxOfOurs(t)
			sleep := func() *exec.Cmd {
				cmd := exec.Command(sleeper)
				cmd.Env = []string{"SANDBOX_TEST_AS=sleep"}
				return cmd
			}
			p, err := RunIn(t.Context(), s, sleep(), box, Limits{Real: 5 * time.Second, Output: 64 << 10}, dir)
			require.NoError(t, err)
			require.Equal(t, Timeout, p.Killed)
			require.Contains(t, p.Stderr, "SIGQUIT: quit")

			ctx, cancel := context.WithCancelCause(t.Context())
			stopped := errors.New("stopped")
			time.AfterFunc(100*time.Millisecond, func() { cancel(stopped) })
			_, err = RunIn(ctx, s, sleep(), box, Limits{Real: time.Hour, Output: 1000}, dir)
			require.ErrorIs(t, err, stopped)
		})
	}
}

// The processor time of a process in a sandbox is known.
func TestProcessorTime(t *testing.T) {
	for _, tier := range []string{"none", "bubblewrap", "namespaces"} {
		t.Run(tier, func(t *testing.T) {
			var s Sandbox
			if tier != "none" {
				var err error
				if s, err = Find(t.Context(), tier); err != nil {
					ci.Skip(t, "this sandbox does not work here: %v", err)
				}
			}
			program, box, dir := boxOfOurs(t)
			cmd := exec.Command(program)
			cmd.Env = []string{"SANDBOX_TEST_AS=work"}
			p, err := RunIn(t.Context(), s, cmd, box, Limits{Real: time.Minute, Output: 1000}, dir)
			require.NoError(t, err)
			require.Zero(t, p.Exit, p.Stderr)
			require.GreaterOrEqual(t, p.Used, workTime)
		})
	}
}

// The size of the files of a run is limited, and links are removed.
func TestWhatARunLeaves(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "run.json"), make([]byte, 1000), 0o644))
	require.NoError(t, os.Symlink("/etc/passwd", filepath.Join(dir, "trace.html")))
	require.True(t, fits(dir, 1000))
	require.False(t, fits(dir, 999))
	require.NoError(t, Sweep(dir))
	left, err := os.ReadDir(dir)
	require.NoError(t, err)
	require.Len(t, left, 1)
}
