package electiontest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/trace"
)

// Only a process with an open election can have missed the end of T1.
func TestAVictoryEndsAnElection(t *testing.T) {
	arrived := func(id int64, from, to int, method string) *trace.Call {
		sent := &trace.Event{ID: id, From: from, To: to, Method: "Bully." + method}
		return &trace.Call{Event: sent, Arrived: &trace.Event{ID: id + 1}}
	}
	first, second := arrived(10, 1, 2, "Election"), arrived(30, 1, 2, "Election")
	lost, won := arrived(20, 2, 1, "Victory"), arrived(20, 1, 0, "Victory")
	require.Same(t, first, openElection(trace.Calls{first, second}, 1))
	require.Nil(t, openElection(trace.Calls{first, lost}, 1))
	require.Nil(t, openElection(trace.Calls{first, won}, 1))
	require.Same(t, second, openElection(trace.Calls{first, lost, second}, 1))
}
