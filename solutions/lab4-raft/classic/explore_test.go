package raft_test

import (
	"os"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/order"
	"distlabs/labrpc/tool/testprocess"
	raft "distlabs/solutions/lab4-raft/classic"
)

// The next test explores this one, which has a scripted server.
func TestScriptedServer(t *testing.T) {
	run(t, options{Servers: 3, Played: []labrpc.NodeID{2}}, func(*cluster) {})
}

// A Raft is a server that reports the terms 9, 8, 7 and so on.
type Raft struct {
	*raft.Raft
	calls atomic.Int64
}

func (rf *Raft) GetState() (term int, leader bool) { return 10 - int(rf.calls.Add(1)), false }

// The next test explores this one. Its body never asks for the term.
func TestDecreasingTerms(t *testing.T) {
	rafttest.RunForeign(t, func(env *labrpc.Env, applyCh chan raftapi.ApplyMsg) raftapi.Raft {
		return &Raft{Raft: raft.Make(env.Peers(), int(env.ID()), env.Persister(), applyCh)}
	}, options{Servers: 3}, func(*cluster) {})
}

// lab explore notices that a term decreases, although it cannot read the messages.
func TestDecreasingTermsAreFound(t *testing.T) {
	binary, err := os.Executable()
	require.NoError(t, err)
	p := &testprocess.Process{Test: "TestDecreasingTerms", Binary: binary, Dir: "."}
	defer p.Stop()
	found, err := p.Ask(order.Request{Seed: 1, Runs: 1})
	require.NoError(t, err)
	require.NotNil(t, found.Failure)
	require.Equal(t, rafttest.TermsNeverDecrease, found.Failure.Rule)
}

// lab explore and lab debug work with a Raft that has its own messages, its own timers and the
// global random numbers: it takes the same steps again, and its role can be observed.
func TestScheduleIsRepeated(t *testing.T) {
	binary, err := os.Executable()
	require.NoError(t, err)
	scripted := &testprocess.Process{Test: "TestScriptedServer", Binary: binary, Dir: "."}
	defer scripted.Stop()
	_, err = scripted.Ask(order.Request{Seed: 1, Runs: 1})
	require.ErrorIs(t, err, testprocess.ErrUnsupported)

	p := &testprocess.Process{Test: "TestLeaderCrashesAndComesBack", Binary: binary, Dir: "."}
	defer p.Stop()
	const runs = 10
	leaders := 0
	for seed := uint64(1); seed <= runs; seed++ {
		random, err := p.Ask(order.Request{Seed: seed, Runs: 1})
		require.NoError(t, err)
		require.Nil(t, random.Failure)
		again, err := p.Ask(order.Request{Seed: seed, Steps: random.Steps})
		require.NoError(t, err)
		for i := range again.Steps {
			step := &again.Steps[i]
			step.Text, step.Summary, step.Changes = "", "", false // random runs do not have them
		}
		require.Equal(t, random.Steps, again.Steps)
		for _, n := range again.Nodes {
			if n.States[0] == (explore.State{Key: "role", Value: "leader"}) {
				leaders++
			}
		}
	}
	require.Positive(t, leaders)
}
