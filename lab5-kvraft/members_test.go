package kvraft_test

import (
	"testing"

	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc/simtest"
)

// busy is the load during changes of the servers.
var busy = kvtest.Load{Clients: 6, Keys: 3, Think: 100 * ms}

// A server is replaced while clients are running.
func TestMachineIsReplaced5D(t *testing.T) {
	run(t, options{Servers: 3, More: 1, Clients: 2}, func(c *cluster) {
		load := c.Begin(busy)
		c.Idle(4)
		c.User(0).ChangeServers(1, 2, 3)
		c.ExpectSavedChange()
		c.Crash(0)
		c.Idle(4)
		load.Stop()
	})
}

// A crashed server is replaced while clients are running.
func TestCrashedMachineIsReplaced5D(t *testing.T) {
	run(t, options{Servers: 3, More: 1, Clients: 2}, func(c *cluster) {
		load := c.Begin(busy)
		c.Idle(4)
		c.Crash(0)
		c.Idle(3)
		c.User(0).ChangeServers(1, 2, 3)
		c.ExpectSavedChange()
		c.Idle(3)
		c.Crash(c.WaitForLeader(1, 2, 3))
		c.Idle(4)
		load.Stop()
	})
}

// On an unreliable network, the service grows to five servers and then shrinks to three.
func TestServiceGrowsAndShrinks5D(t *testing.T) {
	run(t, options{Servers: 3, More: 2, Clients: 2, Link: kvtest.Bad}, func(c *cluster) {
		load := c.Begin(busy)
		admin := c.User(0)
		c.Idle(4)
		admin.ChangeServers(0, 1, 2, 3, 4)
		c.ExpectSavedChange()
		c.Idle(4)
		c.Net().SetLinks(kvtest.Good)
		admin.ChangeServers(2, 3, 4)
		c.Crash(0, 1)
		c.Idle(4)
		load.Stop()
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

// withFastReads sets FastReads if on is true. 5D does not build on 5C, so such a run waits for a read only if
// the service has answered one before. It checks all results that it gets.
func withFastReads(on bool, o options) options {
	o.KV.FastReads = on
	o.OptionalReads = on
	return o
}
