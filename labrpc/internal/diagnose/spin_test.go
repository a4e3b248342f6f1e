package diagnose

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/stack"
)

func TestWhichLoopsMayAwaitAnOvershoot(t *testing.T) {
	computes := in("running", "Node.fill")
	calling := func(function string) goroutines.Goroutine { return in("running", function, "Node.fill") }
	for _, c := range []struct {
		name string
		seen goroutines.Goroutine
		now  time.Duration
		want bool
	}{
		{"it never uses the clock", computes, time.Second, false},
		{"it reads the clock", calling("time.Now"), time.Second, true},
		{"it reads the clock before any sleep has ended", calling("time.Now"), 0, false},
		{"its first deadline is the start", calling("time.Until"), 0, true},
		{"its sleeps take no time", calling("time.Sleep"), time.Second, true},
		{"its sleeps take time", in("sleep (durable)", "time.Sleep", "Node.fill"), time.Second, false},
		{"it prints, which hides the rest", in("syscall", "os.(*File).Write", "Node.fill"), time.Second, true},
	} {
		require.Equal(t, c.want, mayAwaitOvershoot([]goroutines.Goroutine{computes, c.seen}, c.now), c.name)
	}
}

func TestWhichLoopsCompareTimes(t *testing.T) {
	file := filepath.Join(t.TempDir(), "lab0-loop", "node.go")
	calling := func(function string) []goroutines.Goroutine {
		loop := stack.Frame{Func: "distlabs/lab0-loop.run", File: filepath.ToSlash(file), Line: 4}
		return []goroutines.Goroutine{{Frames: []stack.Frame{{Func: function}, loop}}}
	}
	require.False(t, mayCompareTimes(calling("time.After")), "without the sources")
	require.True(t, mayCompareTimes(calling("time.Since")), "without the sources")

	require.NoError(t, os.Mkdir(filepath.Dir(file), 0o777))
	for body, want := range map[string]bool{
		"select { case <-done: case <-time.After(time.Until(end)): }": false,
		"end = time.Now(); if len(done) > 0 { run(end, done) }":       false,
		"if time.Since(end) > 0 { return }":                           true,
		"left := time.Until(end); if left < 0 { return }":             true,
		"if hasExpired(end) { return }":                               true,
	} {
		program := "package loop\nimport \"time\"\nfunc run(end time.Time, done chan int) {\nfor { " + body + " }\n}\n" +
			"func hasExpired(end time.Time) bool { return time.Now().After(end) }\n"
		require.NoError(t, os.WriteFile(file, []byte(program), 0o666))
		require.Equal(t, want, mayCompareTimes(calling("time.Now")), body)
		require.Equal(t, want, mayCompareTimes(calling("time.After")), body)
	}
}
