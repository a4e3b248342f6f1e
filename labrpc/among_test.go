package labrpc_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// The Env of Among has fewer peers in each incarnation. Everything else is the
// same.
func TestAmongHasFewerPeers(t *testing.T) {
	simtest.Run(t, simtest.Options{Nodes: 3}, func(w *simtest.World) {
		d := &desk{w: w}
		w.Net().Start(1, func(env *labrpc.Env) { env.Serve(d) })
		var whole, some *labrpc.Env
		w.Net().Start(0, func(env *labrpc.Env) { whole, some = env, env.Among(2) })
		for inc := 1; inc <= 2; inc++ {
			require.Len(w, some.Peers(), 2)
			require.Len(w, whole.Peers(), 3)
			require.Equal(w, whole.ID(), some.ID())
			require.Equal(w, inc, some.Life())
			require.Same(w, whole.Persister(), some.Persister())
			require.True(w, some.Peers()[1].Call("desk.Ask", &Slip{inc}, new(Slip)))
			require.Panics(w, func() { some.Peer(2) })
			w.Net().Crash(0)
			w.Net().Restart(0)
		}
		require.Panics(w, func() { whole.Among(4) })
	})
}

// Two services run on nodes 0 to 2 and 3 to 5, and node 6 is a client of both.
func TestSectionsHaveTheirOwnNumbers(t *testing.T) {
	simtest.Run(t, simtest.Options{Nodes: 7}, func(w *simtest.World) {
		d := &desk{w: w}
		w.Net().Start(4, func(env *labrpc.Env) { env.Section(3, 3).Serve(d) })
		envs := make([]*labrpc.Env, 7)
		for _, id := range []labrpc.NodeID{1, 3, 5, 6} {
			w.Net().Start(id, func(env *labrpc.Env) { envs[id] = env })
		}
		second := func(id labrpc.NodeID) *labrpc.Env { return envs[id].Section(3, 3) }
		ids := []labrpc.NodeID{second(3).ID(), second(5).ID(), envs[1].Section(0, 3).ID(), second(6).ID()}
		require.Equal(w, []labrpc.NodeID{0, 2, 1, 6}, ids)
		require.Len(w, second(6).Peers(), 3)
		require.GreaterOrEqual(w, int(second(1).ID()), 3, "a node of another service is no peer")
		for _, id := range []labrpc.NodeID{3, 6} {
			require.True(w, second(id).Peers()[1].Call("desk.Ask", &Slip{1}, new(Slip)))
			require.True(w, second(id).Peer(1).Call("desk.Ask", &Slip{1}, new(Slip)))
		}
		require.True(w, envs[6].Section(2, 5).Section(1, 3).Peer(1).Call("desk.Ask", &Slip{1}, new(Slip)))
		require.Panics(w, func() { second(6).Peer(3) })
		require.Panics(w, func() { envs[6].Section(5, 3) })
	})
}
