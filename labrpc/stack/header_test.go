package stack

import (
	"context"
	"runtime/pprof"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"
)

func TestParseHeader(t *testing.T) {
	for _, line := range []string{
		`goroutine 7 [chan receive (durable), synctest bubble 12] {node: 2}:`,
		`goroutine 7 [chan receive (durable), 2 minutes, synctest bubble 12] {anode: 1, node: 2}:`,
		`goroutine 7 gp=0x1 m=nil [chan receive (scan) (durable), synctest bubble 12] {"a b": "[c]", node: 2}:`,
	} {
		g, ok := ParseHeader(line + "\nmain.main()\n")
		require.True(t, ok, line)
		require.EqualValues(t, 7, g.ID, line)
		require.Equal(t, "chan receive (durable)", g.State, line)
		require.Equal(t, "12", g.Bubble(), line)
		require.Equal(t, "2", g.Label("node"), line)
		require.Empty(t, g.Label("other"), line)
		require.False(t, g.Runs(), line)
	}
	for _, line := range []string{`goroutine 1 [running]:`, `goroutine 1 [running] {a: b}:`} {
		g, ok := ParseHeader(line)
		require.True(t, ok && g.Runs(), line)
		require.Empty(t, g.Bubble(), line)
	}
	for _, line := range []string{
		"", "goroutine of mine [x]:", "goroutine 1 [running", "goroutine 1 [running] <a>:",
		"routine 1 [running]:",
	} {
		_, ok := ParseHeader(line)
		require.False(t, ok, line)
	}
}

// The version of Go that runs this test prints a header that can be read.
func TestSelf(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		pprof.Do(t.Context(), pprof.Labels("node", "3"), func(context.Context) {
			g, ok := Self()
			require.True(t, ok && g.Runs())
			require.NotEmpty(t, g.Bubble())
			require.Equal(t, "3", g.Label("node"))
		})
	})
}
