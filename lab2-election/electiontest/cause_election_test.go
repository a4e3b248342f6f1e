package electiontest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab2-election/electionapi"
	"distlabs/labrpc"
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

// A fixedChoice is a process whose coordinator never changes.
type fixedChoice struct {
	chosen labrpc.NodeID
	known  bool
}

func (c fixedChoice) Chosen() (labrpc.NodeID, bool) { return c.chosen, c.known }

func TestAWrongChoiceShowsTheWeights(t *testing.T) {
	cfg := electionapi.Config{Weights: []int{-50, -3, -3}}
	require.Regexp(t, `process 2.*-3.*process 0.*-50\)`, expectedHeaviest(cfg, 2, fixedChoice{0, true}))
	require.Contains(t, expectedHeaviest(cfg, 2, fixedChoice{1, true}), "tie")
	for _, noProcess := range []fixedChoice{{0, false}, {-1, true}, {3, true}} {
		require.Regexp(t, `process 2\D*-3\)`, expectedHeaviest(cfg, 2, noProcess))
	}
}
