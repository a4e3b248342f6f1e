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

// All servers are replaced, one at a time. The clients know both the old and the new servers, so they also try
// servers outside the configuration. The service must remain linearizable and keep working when only new servers are
// left. Some runs replace a single server three times, or three out of five servers. Some set MaxState but don't
// require snapshots. Finally, all servers restart.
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
			c.ExpectSavedChange()
			c.Crash(p)
		}
		c.Idle(4)
		load.Stop()
		c.Restart(c.CrashAll()...)
	})
}

// The leader itself is removed while clients are running. The other servers must carry on, and the service must
// remain linearizable.
//
// The other runs set FastReads, and some use leases. A leader is cut off before, during or after a change, along with
// too few servers to commit anything. Their replies must not confirm a read. If a service answers reads before a
// change, it must also answer them when its last log entry is a configuration.
func TestLeaderIsReplaced5D(t *testing.T) {
	run(t, options{Servers: 3, More: 1, Clients: 2}, func(c *cluster) {
		load := c.Begin(busy)
		c.Idle(4)
		leader := c.WaitForLeader()
		c.User(0).ChangeServers(c.Others(leader)...)
		c.ExpectSavedChange()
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
