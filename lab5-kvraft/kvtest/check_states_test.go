package kvtest

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc"
)

func dataOf(value string) map[string]kvapi.Value {
	return map[string]kvapi.Value{"x": {Value: value, Version: 1}}
}

// State must return a copy.
func TestStatesAreCopies(t *testing.T) {
	all, own := make(states), dataOf("a")
	require.Nil(t, all.add(0, "server", kvapi.State{Index: 1, Data: own}))
	require.Nil(t, all.add(0, "server", kvapi.State{Index: 2, Data: own}), "a command may change nothing")
	require.Nil(t, all.add(1, "server", kvapi.State{Index: 1, Data: dataOf("a")}))
	own["x"] = kvapi.Value{Value: "b", Version: 2}
	require.Nil(t, all.add(1, "server", kvapi.State{Index: 3, Data: dataOf("b")}))
	b := all.add(0, "server", kvapi.State{Index: 3, Data: own})
	require.NotNil(t, b)
	require.Equal(t, StateTellsItsIndex, b.Rule)
	require.Equal(t, []int{0}, b.Nodes)
}

// States at the same index must be equal. If one server has returned both, its state has changed without a
// command.
func TestStatesAtOneIndex(t *testing.T) {
	for _, c := range []struct {
		name   string
		server labrpc.NodeID
		value  string
		nodes  []int // of the violation
	}{
		{"an equal one", 1, "a", nil},
		{"of the same server", 0, "b", []int{0}},
		{"of another server", 1, "b", []int{0, 1}},
	} {
		t.Run(c.name, func(t *testing.T) {
			all := &Cluster{
				nodes:   []*node{{}, {up: true}},
				journal: newJournal(func(p labrpc.NodeID) string { return fmt.Sprint("server ", p) }),
				states:  make(states),
				same:    make(map[[2]labrpc.NodeID]raftapi.Index),
			}
			all.seen = map[logIndex]sight{{0, 7}: {server: 0, life: all.nodes[0], at: time.Second, data: dataOf("a")}}
			b := all.wrong(c.server, kvapi.State{Index: 7, Data: dataOf(c.value)})
			if c.nodes == nil {
				require.Nil(t, b)
				return
			}
			require.Equal(t, SameLogSameState, b.Rule)
			require.Equal(t, c.nodes, b.Nodes)
			require.Equal(t, len(c.nodes) > 1, b.Why == Rules.Broken(SameLogSameState, "").Why,
				"the execution may be deterministic if it is one server")
		})
	}
}

// If the states of two incarnations of a server differ, the message names both.
func TestIncarnationsAreNamed(t *testing.T) {
	for other, want := range map[labrpc.NodeID]string{
		0: `after index 2, key "" is absent on server 0 before a restart and "x;" (version 1) on server 0 after it`,
		1: `after index 2, key "" is absent on server 1 and "x;" (version 1) on server 0`,
	} {
		c := &Cluster{nodes: make([]*node, 2), states: make(states), same: make(map[[2]labrpc.NodeID]raftapi.Index),
			journal: newJournal(func(p labrpc.NodeID) string { return fmt.Sprint("server ", p) })}
		c.nodes[0] = new(node)
		c.seen = map[logIndex]sight{{0, 2}: {server: other, life: new(node)}}
		b := c.wrong(0, kvapi.State{Index: 2, Data: map[string]kvapi.Value{"": {Value: "x;", Version: 1}}})
		require.NotNil(t, b)
		require.Equal(t, want, b.Text)
	}
}
