package format

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The estimate of the remaining time depends neither on runs that need not be made, nor on the time until the
// first run.
func TestLinesTellHowFarItIs(t *testing.T) {
	var out strings.Builder
	p := &progress{out: &out, things: "runs"}
	p.Start(500)
	p.Had(300)
	p.Done(10)
	p.Done(9)
	require.Empty(t, p.details(p.first.Add(time.Minute)), "too few runs for an estimate")
	p.Done(41)
	p.Failed(2)
	require.Equal(t, ", 2 tests failed, about 2m48s left", p.details(p.first.Add(time.Minute)),
		"50 runs in a minute, and 140 remain")
	p.Done(140)
	require.Equal(t, ", 2 tests failed", p.details(p.first.Add(time.Minute)))
	require.Empty(t, out.String(), "the first line comes after ten seconds")
}

// On a terminal, a bar is the last line, and it never wraps.
func TestBar(t *testing.T) {
	var out strings.Builder
	p := &progress{out: &out, things: "runs", terminal: true, width: func() int { return 30 }}
	p.Start(8)
	p.next = time.Time{}
	p.Done(4)
	p.Say("%s has %d points", "Ada", 7)
	p.End()
	const clear = "\r\x1b[K"
	require.Equal(t, "[               ] 0 of 8 runs"+clear+
		"[#######        ] 4 of 8 runs"+clear+
		"Ada has 7 points\n[#######        ] 4 of 8 runs"+clear, out.String())
}
