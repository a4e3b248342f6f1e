package testprocess_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/stack"
	"distlabs/labrpc/tool/testprocess"
)

// A process has not died if a test has failed, or if the race detector has ended it.
func TestDeath(t *testing.T) {
	began, failed := "=== RUN   TestX\n", "--- FAIL: TestX (0.00s)\nFAIL\n"
	for name, c := range map[string]struct {
		r    testprocess.Record
		want string
	}{
		"passed": {testprocess.Record{Output: began + "PASS\n"}, ""},
		"failed": {testprocess.Record{Output: began + failed, Exit: 1, State: "exit status 1"}, ""},
		"raced":  {testprocess.Record{Output: began, Exit: 66, State: "exit status 66"}, ""},
		"panicked": {
			testprocess.Record{
				Output: began + failed,
				Errors: "panic: boom\n\ngoroutine 1 [running]:\n",
				Exit:   2,
				State:  "exit status 2",
			},
			"boom",
		},
		"exited": {
			testprocess.Record{Output: began + "bye\n", Exit: 3, State: "exit status 3"},
			"the process exited with status 3 before the test finished. The last line it printed was: bye",
		},
		"in init": {
			testprocess.Record{Errors: "no disk\nusage\n", Exit: 1, State: "exit status 1"},
			"the process exited with status 1 before the test finished. It printed: no disk",
		},
		"too slow": {
			testprocess.Record{Output: began, Exit: -1, State: "signal: killed", Slow: true, Limit: 5e9},
			"the test did not finish within 5s of real time and was stopped",
		},
		"no memory": {
			testprocess.Record{Output: began, Exit: -1, State: "signal: killed"},
			"the system killed the process, probably because the computer ran out of memory",
		},
	} {
		d := c.r.Death(testprocess.Code{})
		if c.want == "" {
			require.Nil(t, d, name)
			continue
		}
		require.Equal(t, c.want, d.Text, name)
	}
}

// A program that mostly prints may need all the time for this.
func TestTooMuchOutput(t *testing.T) {
	var out testprocess.Output
	for range 1000 {
		out.Write([]byte(strings.Repeat("a line\n", 120)))
	}
	require.Equal(t, 120_000, out.Lines())
	r := testprocess.Record{
		Output: out.String(),
		Lines:  out.Lines(),
		Exit:   -1,
		Slow:   true,
		Limit:  5 * time.Second,
		Used:   4 * time.Second,
	}
	require.Contains(t, r.Death(testprocess.Code{}).Lines(nil)[1], "printed 120 thousand lines")
	r.Used = time.Minute // most of it for something else
	require.Len(t, r.Death(testprocess.Code{}).Lines(nil), 1)
	r.Lines, r.Used = 100, time.Millisecond
	require.Len(t, r.Death(testprocess.Code{}).Lines(nil), 1)
}

// After a timeout, a goroutine that runs explains more than one that waits, and many messages more than both.
func TestPlaceOfTimeout(t *testing.T) {
	const output = "panic: test timed out after 2s\n\n" +
		"goroutine 1 [chan receive]:\nlab.Wait()\n\t/lab/wait.go:7 +0x1\n\n" +
		"goroutine 2 [runnable]:\nlab.Spin()\n\t/lab/spin.go:9 +0x1\n"
	d := testprocess.DeathIn(output, testprocess.Code{Own: func(stack.Frame) bool { return true }})
	lines := d.Lines(stack.Frame.String)
	require.Equal(t, "One of your goroutines was at lab/spin.go:9, in Spin", lines[1])
	d.Traffic = "20,000 messages so far, most of them Torrent.Have"
	require.Equal(t, []string{lines[0], d.Traffic + "."}, d.Lines(stack.Frame.String))
}
