package electiontest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab2-election/electionapi"
	"distlabs/labgob/wire"
	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/trace"
)

// The messages show which elections are running, and what a scripted process claims.
func TestElectionsInMessages(t *testing.T) {
	x := newElections(electionapi.Config{Weights: []int{0, 1, 2}})
	id := int64(0)
	add := func(e trace.Event) int64 {
		id++
		e.ID = id
		_ = x.Observe(&e)
		return id
	}
	send := func(from, to int, method string, args any) (arrive func()) {
		m, err := wire.Marshal(args)
		require.NoError(t, err)
		cause := add(trace.Event{Kind: trace.Send, Node: from, From: from, To: to, Method: method, Payload: m})
		return func() {
			add(trace.Event{Kind: trace.Deliver, Node: to, From: from, To: to, Method: method, Cause: cause})
		}
	}
	expect := func(claimed string, elections ...string) {
		t.Helper()
		for p, want := range elections {
			require.Equal(t, want, x.state(labrpc.NodeID(p)).Value, p)
		}
		require.Contains(t, x.claims(2), explore.State{Key: "coordinator", Value: claimed, Source: explore.Claimed})
	}
	send(0, 1, "Lock.Request", struct{ N int }{1})()
	require.False(t, x.areKnown, "the messages of 2D are the student's")
	send(1, 2, "Bully.Election", electionapi.ElectionArgs{From: 1})()
	expect("none", "none", "running")
	late := send(2, 1, "Bully.Victory", electionapi.VictoryArgs{From: 2})
	expect("process 2", "none", "running")
	late()
	expect("process 2", "none", "none")
	add(trace.Event{Kind: trace.Crash, Node: 2})
	send(0, 1, "Ring.Election", electionapi.RingElectionArgs{List: []labrpc.NodeID{0}})()
	expect("none", "running", "none")
	living := electionapi.RingCoordinatorArgs{Living: []labrpc.NodeID{0, 1}}
	send(0, 1, "Ring.Coordinator", living)()
	send(1, 0, "Ring.Coordinator", living)()
	expect("none", "none", "none")
}
