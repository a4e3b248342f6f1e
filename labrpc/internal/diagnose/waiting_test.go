package diagnose

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/internal/goroutines"
)

// The callers in the protocol's file matter, and not the helper's inner calls.
func TestCallersOfABlockedHelper(t *testing.T) {
	all := goroutines.Parse(`goroutine 7 [chan send (durable), synctest bubble 7] {node: 1}:
distlabs/lab2-election.(*actor).post(0xc000116000)
	/course/lab2-election/actor.go:9 +0x1
distlabs/lab2-election.(*actor).do(0xc000116000)
	/course/lab2-election/actor.go:20 +0x1
distlabs/lab2-election.(*Bully).Elect(0xc000117000)
	/course/lab2-election/bully.go:40 +0x1
distlabs/lab2-election.(*Bully).Victory.func1()
	/course/lab2-election/bully.go:77 +0x1
distlabs/lab2-election.(*actor).loop(0xc000116000)
	/course/lab2-election/actor.go:30 +0x1
`)
	g := &all[0]
	require.Equal(t, ", called from bully.go:40, in (*Bully).Elect, called from bully.go:77, in (*Bully).Victory.func1",
		goroutines.CalledFrom(g.CallersOf(g.StudentFrame(), goroutines.OfLab), goroutines.MostCallers))
	require.Equal(t, []string{"A goroutine on node 1 waits for a channel send at actor.go:9, in (*actor).post, " +
		"called from bully.go:40, in (*Bully).Elect."}, Waiting(all))
}

func TestAStoppedClockNamesTheHelpersCaller(t *testing.T) {
	all := goroutines.Parse(`goroutine 7 [chan send, synctest bubble 7] {node: 1}:
distlabs/lab2-election.post()
	/course/lab2-election/actor.go:9 +0x1
distlabs/lab2-election.(*Bully).Elect(0xc000117000)
	/course/lab2-election/bully.go:40 +0x1
`)
	require.Equal(t, []string{"post was called from bully.go:40, in (*Bully).Elect."}, Freeze(all, all, false).Detail)
}

func TestBlockedLoopComesBeforeThoseThatWaitForIt(t *testing.T) {
	inside := []goroutines.Goroutine{
		in("chan receive", "Node.Ask", servesRequest),
		in("chan send", "Node.alarm"),
		in("chan send", "Node.deliver", "Node.loop"),
	}
	lines := HandlerWaits(0, "node 0", inside, nil)
	require.Len(t, lines, 3)
	require.Contains(t, lines[0], "Ask.go")
	require.Contains(t, lines[1], "deliver.go")
}

func TestOnlyBackgroundGoroutinesIdleInAHelper(t *testing.T) {
	applier := in("sync.Cond.Wait", "Node.awaitWork", "Node.applier")
	require.True(t, applier.WaitsHealthily())
	handler := in("sync.Cond.Wait", "Node.awaitWork", "Node.Ask", servesRequest)
	require.False(t, handler.WaitsHealthily())
}
