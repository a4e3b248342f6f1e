package simtest

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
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
