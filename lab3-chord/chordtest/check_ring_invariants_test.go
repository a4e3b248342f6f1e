package chordtest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc"
)

// state returns the state of a node with these successors. The identifier of each node is
// its number.
func state(node uint64, successors ...uint64) chordapi.RingState {
	s := chordapi.RingState{Self: contact(node)}
	for _, n := range successors {
		s.Successors = append(s.Successors, contact(n))
	}
	return s
}

func contact(n uint64) chordapi.Contact {
	return chordapi.Contact{ID: chordapi.ID{Lo: n}, Machine: labrpc.NodeID(n)}
}

// Node 9 is always down.
func TestBadRing(t *testing.T) {
	tests := []struct {
		name   string
		states []chordapi.RingState
		rule   string
	}{
		{"no ring has been formed", []chordapi.RingState{state(1), state(2)}, ""},
		{"one node", []chordapi.RingState{state(1, 1)}, ""},
		{"three nodes, over 0", []chordapi.RingState{state(1, 4), state(4, 6), state(6, 1)}, ""},
		{"the first successor is dead", []chordapi.RingState{state(1, 4), state(4, 9, 6), state(6, 1)}, ""},
		{"the first successor is back and in no ring",
			[]chordapi.RingState{state(1, 4), state(4, 5, 6), state(5), state(6, 1)}, ""},
		{"a node that joins leads to the ring",
			[]chordapi.RingState{state(1, 4), state(4, 6), state(5, 6), state(6, 1)}, ""},
		{"all successors are down", []chordapi.RingState{state(1, 9), state(4, 9)}, chordtest.AtLeastOneRing},
		{"the ring is cut", []chordapi.RingState{state(1, 4), state(4, 9), state(6, 1)}, chordtest.AtLeastOneRing},
		{"two rings",
			[]chordapi.RingState{state(1, 4), state(4, 1), state(6, 7), state(7, 6)}, chordtest.AtMostOneRing},
		{"a second ring of one node",
			[]chordapi.RingState{state(1, 4), state(4, 1), state(6, 6)}, chordtest.AtMostOneRing},
		{"out of order", []chordapi.RingState{state(1, 6), state(6, 4), state(4, 1)}, chordtest.OrderedRing},
		{"twice around",
			[]chordapi.RingState{state(1, 4), state(4, 2), state(2, 6), state(6, 1)}, chordtest.OrderedRing},
		{"a node that joins leads nowhere",
			[]chordapi.RingState{state(1, 4), state(4, 1), state(6, 9)}, chordtest.ConnectedAppendages},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			b := chordtest.BadRing(test.states)
			if test.rule == "" {
				require.Nil(t, b)
				return
			}
			require.NotNil(t, b)
			require.Equal(t, test.rule, b.Rule, b.Text)
		})
	}
}
