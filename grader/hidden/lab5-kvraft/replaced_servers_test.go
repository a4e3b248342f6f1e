package kvraft_test

import (
	"testing"

	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// withFastReads sets FastReads if on is true. 5D does not build on 5C, so such a run waits for a read only if
// the service has answered one before. It checks all results that it gets.
func withFastReads(on bool, o options) options {
	o.KV.FastReads = on
	o.OptionalReads = on
	return o
}

// All servers are replaced one after the other. The clients know the old and the new servers, and also try those that
// are not in the configuration. The service must remain linearizable, and go on when only new servers are left.
// Some runs replace a single server three times, or three of five servers. Some set MaxState, but require no snapshot.
// In the end all servers restart.
func TestAllMachinesAreReplaced5D(t *testing.T) {
	servers := simtest.Vary(t, 3, 3, 1, 5, 5, 1)
	o := withFastReads(simtest.Vary(t, false, true), options{Servers: servers, More: 3, Clients: 2})
	o = withSnapshots(simtest.Vary(t, true, true, false, false), o)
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
		c.Restart(c.CrashAll()...)
	})
}

// The leader itself is removed from the service while clients are running. The others must go on, and the service must
// remain linearizable.
//
// The other runs set FastReads, some of them with leases. A leader is cut off before, during or after a change,
// together with servers that are not enough for a commit. Their replies must not confirm a read. A service that answers
// reads before a change must also answer them when the last entry of its log is a configuration.
func TestLeaderIsReplaced5D(t *testing.T) {
	run(t, options{Servers: 3, More: 1, Clients: 2}, func(c *cluster) {
		load := c.Begin(busy)
		c.Idle(4)
		leader := c.WaitForLeader()
		c.User(0).ChangeServers(c.Others(leader)...)
		c.Idle(4)
		load.Stop()
	})
	t.Run("reads", func(t *testing.T) {
		o := withFastReads(true, options{Servers: 3, More: 2, Clients: 2})
		o.Timing.MaxDrift = simtest.Vary(t, 0, drift)
		run(t, o, expectNewServersConfirmNothing)
		run(t, o, expectReadsAfterAChange)
		o.Servers, o.More = 5, 0
		run(t, o, expectRemovedLeaderDoesNotCount)
	})
}
