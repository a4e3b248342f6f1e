package main

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab2-election/electionapi"
	"distlabs/labrpc"
	"distlabs/labrpc/cluster"
	"distlabs/labrpc/trace"
)

// A voter has the coordinator that the test selects, and counts elections.
type voter struct {
	mu        sync.Mutex // protects the fields below
	chosen    labrpc.NodeID
	elections int
}

func (v *voter) Start() {}

func (v *voter) Chosen() (labrpc.NodeID, bool) {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.chosen, v.chosen >= 0
}

func (v *voter) Elect() {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.elections++
}

// elected sets the coordinators and returns which nodes start elections in the next minute.
func elected(voters []*voter, chosen ...labrpc.NodeID) (nodes []int) {
	for i, v := range voters {
		v.mu.Lock()
		v.chosen = chosen[i]
		v.elections = 0
		v.mu.Unlock()
	}
	time.Sleep(time.Minute)
	for i, v := range voters {
		v.mu.Lock()
		defer v.mu.Unlock()
		if v.elections > 0 {
			nodes = append(nodes, i)
		}
	}
	return nodes
}

// A node starts an election if it has no coordinator, if that is down, or if the nodes disagree.
func TestDetect(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := labrpc.New(labrpc.Config{Nodes: []string{"0", "1", "2"}})
		defer func() {
			n.Cleanup()
			time.Sleep(time.Minute) // until the nodes have noticed it
		}()
		var voters []*voter
		for i := range 3 {
			v := new(voter)
			voters = append(voters, v)
			cfg := electionapi.Config{Bound: boundOf(cluster.Options{})}
			n.Start(labrpc.NodeID(i), func(env *labrpc.Env) { elections(env, v, cfg) })
		}
		require.Empty(t, elected(voters, 2, 2, 2))
		require.Equal(t, []int{0, 1, 2}, elected(voters, -1, -1, -1))
		require.Equal(t, []int{1, 2}, elected(voters, 1, 1, 2), "there are two coordinators")
		n.Crash(2)
		require.Equal(t, []int{0, 1}, elected(voters, 2, 2, 2))
	})
}

// The page shows only messages of the student's code.
func TestShows(t *testing.T) {
	require.True(t, shows(trace.Event{Method: "Bully.Election"}, cluster.Options{}))
	require.False(t, shows(trace.Event{Method: "Bully.Election", Reply: true}, cluster.Options{}))
	require.False(t, shows(trace.Event{Method: "Opinion.Ask"}, cluster.Options{}))
}
