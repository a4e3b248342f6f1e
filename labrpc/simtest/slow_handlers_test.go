package simtest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/stack"
)

// waitingIn returns a goroutine of node 0 in some functions, the innermost first. Names without a dot are the student's.
func waitingIn(state string, functions ...string) goroutine {
	g := goroutine{Goroutine: stack.Goroutine{State: state}}
	for i, name := range functions {
		f := stack.Frame{Func: name, File: "/go/other.go", Line: i + 1}
		if !strings.Contains(name, ".") {
			f.Func, f.File = "distlabs/lab0-toy."+name, "lab0-toy/"+name+".go"
		}
		g.Frames = append(g.Frames, f)
	}
	return g
}

const servesRequest = "distlabs/labrpc.(*Network).serve"

func TestBlockedLoopComesBeforeThoseThatWaitForIt(t *testing.T) {
	goroutines := []goroutine{
		waitingIn("chan receive", "Ask", servesRequest),
		waitingIn("chan send", "alarm"),
		waitingIn("chan send", "deliver", "loop"),
	}
	lines := handlerWaits(0, "node 0", goroutines, nil)
	require.Len(t, lines, 3)
	require.Contains(t, lines[0], "Ask.go")
	require.Contains(t, lines[1], "deliver.go")
}

func TestOnlyBackgroundGoroutinesIdleInAHelper(t *testing.T) {
	applier := waitingIn("sync.Cond.Wait", "awaitWork", "applier")
	require.True(t, applier.waitsHealthily())
	handler := waitingIn("sync.Cond.Wait", "awaitWork", "Ask", servesRequest)
	require.False(t, handler.waitsHealthily())
}
