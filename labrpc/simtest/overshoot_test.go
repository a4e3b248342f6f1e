package simtest

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/stack"
)

func TestWhichLoopsMayAwaitAnOvershoot(t *testing.T) {
	computes := running(5, "0xc0005", false)
	in := func(function string) goroutine { return blocked(5, "running", function) }
	for _, c := range []struct {
		name string
		seen goroutine
		now  time.Duration
		want bool
	}{
		{"it never uses the clock", computes, time.Second, false},
		{"it reads the clock", in("time.Now"), time.Second, true},
		{"it reads the clock before any sleep has ended", in("time.Now"), 0, false},
		{"its first deadline is the start", in("time.Until"), 0, true},
		{"its sleeps take no time", in("time.Sleep"), time.Second, true},
		{"its sleeps take time", blocked(5, "sleep (durable)", "time.Sleep"), time.Second, false},
		{"it prints, which hides the rest", printing(5), time.Second, true},
	} {
		require.Equal(t, c.want, mayAwaitOvershoot([]goroutine{computes, c.seen}, c.now), c.name)
	}
}

func TestWhichLoopsCompareTimes(t *testing.T) {
	file := filepath.Join(t.TempDir(), "lab0-loop", "node.go")
	calling := func(function string) []goroutine {
		loop := stack.Frame{Func: "distlabs/lab0-loop.run", File: filepath.ToSlash(file), Line: 4}
		return []goroutine{{Goroutine: stack.Goroutine{Frames: []stack.Frame{{Func: function}, loop}}}}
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
