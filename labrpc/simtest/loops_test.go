package simtest

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/result"
	"distlabs/labrpc/trace"
)

// repeat lets node 1 send the same request to node 0, each time when it has received the
// reply or pause later. before is called before each request. It returns the number of
// requests after which the run ends, or most.
func repeat(l *loops, most int, pause time.Duration, before func()) int {
	for i := range most {
		at := time.Duration(i) * time.Millisecond
		before()
		l.Observe(&trace.Event{Kind: trace.Deliver, At: at, Node: 1, From: 0, To: 1, Reply: true, Method: "Node.Next"})
		send := &trace.Event{Kind: trace.Send, At: at + pause, Node: 1, From: 1, To: 0, Method: "Node.Next"}
		if l.Observe(send) != nil {
			return i + 1
		}
	}
	return most
}

func TestTheTraceOfALoopIsLimited(t *testing.T) {
	events := make([]trace.Event, 3*mostRunawayEvents)
	events[len(events)-1].Kind = trace.Violation
	kept := eventsToWrite(events, &result.Failure{Cause: result.Budget})
	require.Len(t, kept, mostRunawayEvents)
	require.Equal(t, trace.Violation, kept[len(kept)-1].Kind)
	require.Len(t, eventsToWrite(events, &result.Failure{Cause: result.Violation}), len(events))
}

func TestOnlyEndlessLoopsAreStopped(t *testing.T) {
	byNode := goroutines.Parse("goroutine 8 [chan receive (durable), synctest bubble 7] {node: 1}:\n" +
		"distlabs/labrpc.(*ClientEnd).Call(0xc000, {0x1, 0x2})\n\t/course/labrpc/call.go:12 +0x1\n" +
		"distlabs/lab3-chord.(*Node).find(0xc000116000)\n\t/course/lab3-chord/node.go:88\n")
	byTest := []goroutines.Goroutine{byNode[0]}
	byTest[0].Node = -1
	const most = 2 * maxRepeats
	idle := func() {}

	l := &loops{stacks: func() []goroutines.Goroutine { return byNode }}
	require.Equal(t, fewRepeats, repeat(l, most, 0, func() { l.active.Store(true) }), "a loop of a node")
	f := l.failure()
	require.Equal(t, result.EndlessLoop, f.Rule)
	require.Equal(t, []int{1}, f.Nodes)
	require.Contains(t, f.Text, "node.go:88")

	l = &loops{stacks: func() []goroutines.Goroutine { return byTest }}
	require.Equal(t, fewRepeats, repeat(l, most, 0, idle), "the test waits for a method that does not return")
	l = &loops{stacks: func() []goroutines.Goroutine { return byTest }}
	require.Equal(t, maxRepeats, repeat(l, most, 0, func() { l.active.Store(true) }),
		"the test calls a method again and again")
	l = &loops{stacks: func() []goroutines.Goroutine { return byNode }}
	require.Equal(t, most, repeat(l, most, 1, idle), "heartbeats")
}
