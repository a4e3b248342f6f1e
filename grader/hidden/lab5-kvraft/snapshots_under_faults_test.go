package kvraft_test

import (
	"testing"

	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
)

// The network is partitioned three times while servers take snapshots. The service must remain linearizable, even
// when servers rejoin and receive a snapshot.
func TestPartitionsAndSnapshots5B(t *testing.T) {
	run(t, tolerant(options{Servers: 5, Clients: 2, KV: often}), func(c *cluster) {
		load := c.Begin(kvtest.Load{Clients: 6, Keys: 3, Think: 160 * ms})
		for range 3 {
			order := c.Rand().Perm(5)
			c.Split(labrpc.NodeID(order[0]), labrpc.NodeID(order[1]), c.Host(0))
			c.Idle(6)
			c.Heal()
			c.Idle(2)
		}
		load.Stop()
		c.ExpectSnapshot()
	})
}

// The leader crashes three times while twenty clients are running. Some of their nodes crash too. No acknowledged
// command may be lost or executed twice.
func TestManyClientsAndCrashes5B(t *testing.T) {
	run(t, tolerant(options{Servers: 3, Clients: 4, KV: often}), func(c *cluster) {
		c.ExpectSnapshot()
		load := c.Begin(kvtest.Load{Clients: 20, Keys: 20, Ops: 50, Think: 60 * ms})
		for i := range 3 {
			c.Idle(1)
			leader := c.WaitForLeader()
			c.Crash(leader)
			c.CrashHost(i)
			c.Idle(2)
			c.Restart(leader)
		}
		load.Wait()
	})
}
