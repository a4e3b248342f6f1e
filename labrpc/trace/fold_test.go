package trace_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/testsupport/browsertest"
	"distlabs/labrpc/trace"
)

// heartbeats returns a run with twelve equal calls. The receiver applies a command during the fifth, and the arrival
// of the ninth reply is evidence.
func heartbeats() trace.Trace {
	tr := trace.Trace{Header: trace.Header{Nodes: []string{"leader", "follower"}}}
	add := func(e trace.Event) int64 {
		e.ID = int64(len(tr.Events) + 1)
		tr.Events = append(tr.Events, e)
		return e.ID
	}
	for call := int64(1); call <= 12; call++ {
		e := trace.Event{At: time.Duration(call) * 100 * time.Millisecond, Call: call, Method: "Raft.AppendEntries"}
		e.Kind, e.From, e.To, e.Label = trace.Send, 0, 1, "heartbeat (term 2)"
		e.Cause = add(e)
		e.At += 10 * time.Millisecond
		e.Kind, e.Node, e.Label = trace.Deliver, 1, ""
		e.Cause = add(e)
		e.Kind, e.From, e.To, e.Reply, e.Label = trace.Send, 1, 0, true, "accepted, term 1"
		e.Cause = add(e)
		if call == 5 {
			add(trace.Event{At: e.At, Kind: trace.Apply, Node: 1, N: 1})
		}
		e.At += 10 * time.Millisecond
		e.Kind, e.Node, e.Label = trace.Deliver, 0, ""
		if arrival := add(e); call == 9 {
			tr.Header.Evidence = []int64{arrival}
		}
	}
	add(trace.Event{
		At: 2 * time.Second, Kind: trace.Violation, Node: trace.Nobody, Key: "Rule", Text: "it is violated",
	})
	return tr
}

// Repeated calls are folded, except the first, the last, evidence, and those with an effect.
func foldsRepeatedCalls(t *testing.T, b *browsertest.Browser) {
	file, _ := savePage(t, heartbeats(), trace.HTMLOptions{})
	p := b.Open(t, browsertest.FileURL(file, ""), 1200, 4000)
	const requests = `[...document.querySelectorAll(".ev.send:not(.reply) text")].map(text => text.textContent)`
	require.Equal(t, []any{
		"heartbeat (term 2)",
		"4× again: heartbeat (term 2)",
		"4× again: heartbeat (term 2)",
		"3× again: heartbeat (term 2)",
	}, p.Eval(requests))
	require.Equal(t, "from follower: accepted, term 1 (reply to heartbeat)", p.Text(".ev.deliver.evidence text"))
	require.Equal(t, 1, p.Count("#plot .glow"))

	require.Equal(t, "Unfold 8 repeated", p.Text("#repeats"))
	p.Click("#repeats")
	require.Len(t, p.Eval(requests), 12)
	p.Click("#focus")
	require.Len(t, p.Eval(requests), 1)
	require.Empty(t, p.Complaints())

	p = b.Open(t, browsertest.FileURL(file, "#event=5"), 1200, 4000)
	require.Len(t, p.Eval(requests), 12, "a folded event in the address unfolds the calls")
}
