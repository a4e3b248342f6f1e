package simtest

import (
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
)

func TestADebuggerIsDetected(t *testing.T) {
	status := filepath.Join(t.TempDir(), "status")
	require.False(t, debugged(new(order.Order), status), "other systems have no such file")
	require.NoError(t, os.WriteFile(status, []byte("Name:\ttest\nPid:\t7\nTracerPid:\t0\nUid:\t1\n"), 0o644))
	require.False(t, debugged(new(order.Order), status))
	require.NoError(t, os.WriteFile(status, []byte("Name:\ttest\nPid:\t7\nTracerPid:\t41\nUid:\t1\n"), 0o644))
	require.True(t, debugged(new(order.Order), status))

	require.False(t, debugged(&order.Order{By: order.Grader}, status), "the limits of the grader remain")
	require.True(t, debugged(&order.Order{By: order.Grader, Debug: true}, status))
}

func TestADebugBuildIsDetected(t *testing.T) {
	require.True(t, isDebugBuild(filepath.Join("lab1-clocks", "__debug_bin2718.exe"), nil))
	require.True(t, isDebugBuild("debug.test", []debug.BuildSetting{{Key: "-gcflags", Value: "all=-N -l"}}))
	require.False(t, isDebugBuild("clocks.test", []debug.BuildSetting{{Key: "-gcflags", Value: "-m"}}))
}

// deadlock returns the goroutines of a node that holds its lock during a Call.
func deadlock(t *testing.T) []goroutines.Goroutine {
	text, err := os.ReadFile("../internal/goroutines/testdata/lock_over_call.txt")
	require.NoError(t, err)
	return goroutines.Parse(string(text))
}

// printedInDebugger supervises a run that makes no progress, and returns what was printed. The bubble deadlocks if
// the supervisor stops taking ticks before the run is done.
func printedInDebugger(t *testing.T, v *verdict, all ...goroutines.Goroutine) string {
	var out strings.Builder
	synctest.Test(t, func(*testing.T) {
		tick, done := make(chan time.Time), make(chan struct{})
		go watched(func() []goroutines.Goroutine { return all }, 1).superviseInDebugger(v, true, tick, done, &out)
		for range patient {
			tick <- time.Now()
		}
		close(done)
		synctest.Wait()
	})
	return out.String()
}

func TestADeadlockIsExplainedOnceInADebugger(t *testing.T) {
	v := new(verdict)
	printed := printedInDebugger(t, v, deadlock(t)...)
	require.Equal(t, 1, strings.Count(printed, result.StoppedClock))
	require.Contains(t, printed, "append.go:88")
	require.Contains(t, printed, "goroutine 34")
	require.False(t, v.failed())

	v.failure = &result.Failure{Cause: result.Panicked, Rule: result.HandlerPanic}
	require.Regexp(t, "(?s)^"+result.HandlerPanic+".*"+result.StoppedClock, printedInDebugger(t, v, deadlock(t)...))
}

// The student steps through a critical section while another goroutine waits for its mutex.
func TestSteppingIsNotADeadlock(t *testing.T) {
	for _, state := range []string{"running", "runnable", "syscall", "debug call"} {
		stepped := running(5, "0xc000116000", false)
		stepped.State = state
		require.Empty(t, printedInDebugger(t, new(verdict), append(deadlock(t), stepped)...), state)
	}
}
