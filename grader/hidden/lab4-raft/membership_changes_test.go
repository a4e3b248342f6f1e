package raft_test

import (
	"testing"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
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
	run(t, options{Servers: 3, More: 2}, func(c *cluster) {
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
	run(t, options{Servers: 3, More: 2}, func(c *cluster) {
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
	run(t, options{Servers: 3, More: 2, Link: rafttest.Bad, SnapshotEvery: 5}, func(c *cluster) {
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

// New servers receive the configuration with a snapshot. After a restart, when no log contains it any more, they must
// continue without the old servers.
// In the second run, a new server is slow and never has the latest command. The change must end nevertheless.
// In the third run, a new server votes and restarts before it has a configuration. It must still start no election.
func TestNewServersTakeOverASnapshot4E(t *testing.T) {
	run(t, options{Servers: 3, More: 2, SnapshotEvery: 5}, func(c *cluster) {
		c.CommitLongAmong(nodes(0, 1, 2), 23, 10)
		members := nodes(2, 3, 4)
		c.Change(members)
		c.ExpectSavedConfig(members)
		c.CommitLongAmong(members, 23, 10)
		c.CrashAll()
		c.Restart(3, 4)
		c.CommitAmong(members, "without the old")
		c.Restart(0, 1)
		c.ExpectNoLeader(nodes(0, 1), 2)
		c.Restart(2)
		c.CommitAmong(members, "last")
	})
	run(t, options{Servers: 3, More: 1}, func(c *cluster) {
		leader := c.WaitForLeader()
		c.Slow(3, labrpc.Fixed(20*ms))
		for deadline := c.Now() + rafttest.Patience*c.Timeout(); ; c.Sleep(15 * ms) {
			if change := c.ChangeAt(leader, c.All()); change == raftapi.Done || change == raftapi.NotLeader {
				break
			}
			c.TryPropose(leader, c.Next())
			if c.Now() > deadline {
				c.Failf(rafttest.ChangesEnd,
					"server %d didn't add server 3 within %d election timeouts, while it was getting a command every "+
						"15ms and a round trip to server 3 took 40ms; server 3 only needs to catch up with the log "+
						"as it was when the change began",
					leader, rafttest.Patience)
			}
		}
	})
	o := joining(3, 1)
	o.Played = nodes(0, 1, 2)
	run(t, o, func(c *cluster) {
		c.Idle(1)
		c.ExpectVote(rafttest.AnyoneMayVote, ask(c, 1, 3, 7, 4, 2), true)
		c.Crash(3)
		c.Restart(3)
		c.Idle(3)
		c.ExpectTerm(rafttest.NewServersWait, 3, 7)
	})
}

// All servers except one are removed, and it must continue alone. Then the others are added again. All times are as
// usual, or several times as long.
func TestOneServerIsEnough4E(t *testing.T) {
	one := simtest.Vary(t, texts, "")
	run(t, options{Servers: 3, Timing: simtest.Vary(t, slow, raftapi.Options{})}, func(c *cluster) {
		c.Commit("three")
		alone := c.Any(1, c.All())
		c.Change(alone)
		c.ExpectSavedConfig(alone)
		c.Crash(c.Rest(alone)...)
		c.CommitAmong(alone, one)
		c.RestartAll()
		c.Change(c.All())
		c.Commit("three again")
		c.WaitForAgreement(one)
	})
}
