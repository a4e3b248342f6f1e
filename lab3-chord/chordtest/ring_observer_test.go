package chordtest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labgob/wire"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// The diagram of a run shows the successors that the messages show: node 6 joins the ring of nodes 0, 1 and 4,
// node 0 leaves, and node 1 crashes.
func TestRingObserver(t *testing.T) {
	o := RingSetup{Machines: 7, Members: []labrpc.NodeID{0, 1, 4}, Numbered: true, Bits: 3}
	x := o.observer()()
	at := func(p labrpc.NodeID) chordapi.Contact { return chordapi.Contact{ID: o.idOf(p), Machine: p} }
	var id, calls int64
	add := func(e trace.Event, message any) int64 {
		id++
		e.ID = id
		if message != nil {
			m, err := wire.Marshal(message)
			require.NoError(t, err)
			e.Payload = m
		}
		_ = x.Observe(&e)
		return id
	}
	call := func(from, to int, method string, args, reply any) {
		calls++
		e := trace.Event{Kind: trace.Send, Node: from, From: from, To: to, Method: method, Call: calls}
		for _, message := range []any{args, reply} {
			e.Kind, e.Node = trace.Send, e.From
			e.Cause = add(e, message)
			e.Kind, e.Node = trace.Deliver, e.To
			add(e, nil)
			e.From, e.To, e.Reply = e.To, e.From, true
		}
	}
	expect := func(p int, predecessor, successors string) {
		t.Helper()
		require.Equal(t, predecessor, x.States()[p][0].Value)
		require.Equal(t, successors, strings.ReplaceAll(x.States()[p][1].Value, ", ", " "))
	}
	expect(4, "node 1", "0 1")
	expect(6, "unknown", "none")

	call(6, 0, "Chord.Neighbours", chordapi.NeighboursArgs{},
		chordapi.NeighboursReply{Successors: []chordapi.Contact{at(1), at(4)}})
	call(6, 0, "Chord.Notify", chordapi.NotifyArgs{Node: at(6), Joining: true},
		chordapi.NotifyReply{Accepted: true, HasPredecessor: true, Predecessor: at(4)})
	call(6, 4, "Chord.NewSuccessor", chordapi.NewSuccessorArgs{Node: at(6)}, chordapi.Ack{})
	expect(6, "node 4", "0 1 4")
	expect(0, "node 6", "1 4")
	expect(4, "node 1", "6 0 1")

	leaving := chordapi.LeavingArgs{
		Node:           at(0),
		HasPredecessor: true,
		Predecessor:    at(6),
		Successors:     []chordapi.Contact{at(1), at(4)},
	}
	call(0, 1, "Chord.Leaving", leaving, chordapi.LeavingReply{Taken: true})
	call(0, 6, "Chord.Leaving", leaving, chordapi.LeavingReply{})
	expect(1, "node 6", "4 0")
	expect(6, "node 4", "1 4")

	add(trace.Event{Kind: trace.Crash, Node: 1}, nil)
	add(trace.Event{Kind: trace.Timeout, Node: 6, From: 6, To: 1}, nil)
	expect(1, "unknown", "none")
	expect(6, "node 4", "4")
}
