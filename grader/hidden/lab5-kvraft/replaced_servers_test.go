package kvraft_test

import (
	"testing"

	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// withFastReads sets FastReads if on is true. 5D does not build on 5C, so such a run does not wait for the
// result of a read. It only checks those that it gets.
func withFastReads(on bool, o options) options {
	o.KV.FastReads = on
	o.OptionalReads = on
	return o
}

// All servers are replaced one after the other. The clients know the old and the new servers, and also try those that
// are not in the configuration. The service must remain linearizable, and go on when only new servers are left.
// Some runs replace a single server three times, or three of five servers.
func TestAllMachinesAreReplaced5D(t *testing.T) {
	servers := simtest.Vary(t, 3, 3, 1, 5, 5, 1)
	o := withFastReads(simtest.Vary(t, false, true), options{Servers: servers, More: 3, Clients: 2})
	run(t, o, func(c *cluster) {
		load := c.Begin(busy)
		admin := c.User(0)
		for p := labrpc.NodeID(0); p < 3; p++ {
			c.Idle(2)
			admin.ChangeServers(c.Servers()[p+1:][:servers]...)
			c.Crash(p)
		}
		c.Idle(4)
		load.Stop()
	})
}

// The leader itself is removed from the service while clients are running. The others must go on, and the service must
// remain linearizable. In another run, with FastReads, a leader is cut off together with the server that it is adding.
// The replies of this server must not confirm a read.
func TestLeaderIsReplaced5D(t *testing.T) {
	const added = 3
	o := options{Servers: 3, More: 1, Clients: 2}
	if simtest.Vary(t, true, false) {
		run(t, withFastReads(true, o), func(c *cluster) {
			old := c.WaitForSteadyLeader()
			c.Try(0, kvtest.Get("k0"), old) // a leader may need an entry of its term before it can read
			c.Idle(0.5)
			c.Split(old, added, c.Host(0))
			c.TryChange(0, c.Servers(), old)
			c.Press(1, kvtest.Put("k0", "new"), c.Others(old, added)...)
			c.Try(0, kvtest.Get("k0"), old)
			c.Idle(1)
			c.Heal()
		})
	}
	run(t, o, func(c *cluster) {
		load := c.Begin(busy)
		c.Idle(4)
		leader := c.WaitForLeader()
		c.User(0).ChangeServers(c.Others(leader)...)
		c.Idle(4)
		load.Stop()
	})
}
