package raft_test

import (
	"testing"
	"time"

	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
)

// sometime waits for a random time below limit.
func sometime(c *cluster, limit time.Duration) {
	c.Sleep(time.Duration(c.Rand().Int64N(int64(limit))))
}

// Three servers become five. During the change, the leader and the new servers are separated from the other two. These
// two are a majority of the old servers, and the others are a majority of all five. Clients send commands to both
// sides. A commit needs a majority of the old servers and a majority of the new servers, so the two sides must never
// both commit. After the partition, the change must be completed.
func TestPartitionDuringAChange4E(t *testing.T) {
	run(t, tolerant(options{Servers: 3, More: 2}), func(c *cluster) {
		c.CommitAmong(nodes(0, 1, 2), "three")
		leader := c.BeginChange(c.All())
		sometime(c, 30*ms)
		few := c.Rest(nodes(leader, 3, 4))
		c.Partition(few, c.Rest(few))
		clients := c.StartClients(4)
		c.Idle(4)
		executed := clients.Stop()
		c.Heal()
		c.Change(c.All())
		c.ExpectSavedConfig(c.All())
		c.Commit("five")
		c.ExpectExecuted(executed...)
	})
}

// The leader or all servers crash at a random time during a change: while new servers are brought up to date, or before
// or after C_old,new or C_new is committed. No committed command may be lost, and it must be possible to complete the
// change.
func TestCrashesDuringAChange4E(t *testing.T) {
	run(t, tolerant(options{Servers: 3, More: 2}), func(c *cluster) {
		c.CommitAmong(nodes(0, 1, 2), "first")
		for _, members := range [][]labrpc.NodeID{{2, 3, 4}, {0, 1, 2}, {1, 2, 3}, {0, 4}} {
			leader := c.BeginChange(members)
			sometime(c, 35*ms)
			crashed := nodes(leader)
			if c.Rand().IntN(3) == 0 {
				crashed = c.All()
			}
			c.Crash(crashed...)
			c.Idle(c.Rand().Float64() * 2)
			c.Restart(crashed...)
			c.Change(members)
			c.ExpectSavedConfig(members)
			c.CommitAmong(members, c.Next())
		}
		c.Change(c.All())
		c.Commit("last")
		c.WaitForAgreement("first")
	})
}

// The configuration changes while servers crash, services make snapshots, clients send commands and the network is bad.
// No committed command may be lost, and all servers must execute the same commands in the same order.
func TestChangesAndCrashes4E(t *testing.T) {
	run(t, tolerant(options{Servers: 3, More: 2, Link: rafttest.Bad, SnapshotEvery: 5}), func(c *cluster) {
		clients := c.StartClients(3)
		for range 8 {
			c.TryChange(c.Any(3, c.All()))
			c.Idle(c.Rand().Float64())
			crashed := c.Any(1, c.All())
			c.Crash(crashed...)
			c.Idle(c.Rand().Float64())
			c.Restart(crashed...)
		}
		executed := clients.Stop()
		c.SetLinks(rafttest.Good)
		c.Change(c.All())
		c.ExpectSavedConfig(c.All())
		c.Commit("last")
		c.ExpectExecuted(executed...)
	})
}
