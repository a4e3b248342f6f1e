package raft_test

import (
	"testing"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// Two servers are added to three. Afterwards any two of the five may fail.
func TestServersAreAdded4E(t *testing.T) {
	run(t, tolerant(options{Servers: 3, More: 2, RealTime: true}), func(c *cluster) {
		c.CommitAmong(nodes(0, 1, 2), "three")
		c.Change(c.All())
		c.ExpectSavedConfig(c.All())
		c.Commit("five")
		c.WaitForAgreement("three")

		c.Crash(c.Any(2, c.All())...)
		c.Commit("three of five")
	})
}

// Two of five servers are removed. Afterwards two servers are a majority.
func TestServersAreRemoved4E(t *testing.T) {
	run(t, tolerant(options{Servers: 5}), func(c *cluster) {
		c.Commit("five")
		members := c.Any(3, c.All())
		c.Change(members)
		c.ExpectSavedConfig(members)
		c.CommitAmong(members, "three")

		c.Crash(c.Rest(members)...)
		c.Crash(members[0])
		c.CommitAmong(members, "two of three")
	})
}

// The leader is removed. It completes the change, and the others continue without
// it.
func TestLeaderIsRemoved4E(t *testing.T) {
	run(t, tolerant(options{Servers: 4}), func(c *cluster) {
		c.Commit("four")
		leader := c.WaitForLeader()
		members := c.Others(leader)
		c.BeginChange(members)
		c.WaitUntilItStepsDown(leader)
		c.Change(members)
		c.ExpectSavedConfig(members)
		c.CommitAmong(members, "three")

		c.Crash(leader, members[2])
		c.CommitAmong(members, "two of three")
	})
}

// Three servers are replaced by three others, one at a time, and these by three
// others at once. The last three have all committed commands.
func TestAllServersAreReplaced4E(t *testing.T) {
	run(t, tolerant(options{Servers: 3, More: 6}), func(c *cluster) {
		c.CommitAmong(nodes(0, 1, 2), "first")
		for _, members := range [][]labrpc.NodeID{{1, 2, 3}, {2, 3, 4}, {3, 4, 5}} {
			c.Change(members)
			c.ExpectSavedConfig(members)
			c.CommitAmong(members, c.Next())
			c.Crash(members[0] - 1)
		}
		c.Change(nodes(6, 7, 8))
		c.Crash(3, 4, 5)
		c.CommitAmong(nodes(6, 7, 8), "last")
		c.WaitForAgreementAmong(nodes(6, 7, 8), "first")
	})
}

// Two servers are to replace three, but both are down. One restarts. Until the other
// one has the log too, the old servers must continue without them. Old servers that
// are down do not prevent a change.
func TestDeadServers4E(t *testing.T) {
	run(t, tolerant(options{Servers: 3, More: 3}), func(c *cluster) {
		old, two, five := nodes(0, 1, 2), nodes(3, 4), nodes(0, 1, 2, 3, 4)
		c.Crash(two...)
		c.CommitAmong(old, "first")
		c.BeginChange(two)
		c.Restart(3)
		c.Idle(1)
		c.CommitAmong(old, "one is dead")
		c.Restart(4)
		c.Change(two)
		c.ExpectSavedConfig(two)
		c.Change(five)
		c.CommitAmong(five, "five")

		c.Crash(3, 4)
		c.CommitAmong(nodes(0, 1, 2), "two are dead")
		c.Change(nodes(0, 1, 2, 3, 5))
		c.CommitAmong(nodes(0, 1, 2, 5), "one is dead and stays")
	})
}

// Two removed servers do not know that they are removed and start elections. The
// leader does not change. When it fails, the others can elect a new one. (Raft §6)
func TestRemovedServersDisturbNobody4E(t *testing.T) {
	run(t, tolerant(options{Servers: 5}), func(c *cluster) {
		leader := c.WaitForLeader()
		removed := c.Any(2, c.Others(leader))
		members := c.Rest(removed)
		c.Change(members)
		c.ExpectSavedConfig(members)
		c.ExpectUndisturbed(leader, 20)
		c.Crash(leader)
		c.CommitAmong(members, "two of three")
	})
}

// The configuration changes while clients send commands and the network loses,
// duplicates and delays messages. Each change starts under these conditions and
// must be completed when the network is good again.
func TestChangesUnderLoad4E(t *testing.T) {
	run(t, tolerant(options{Servers: 3, More: 3, Link: rafttest.Bad}), func(c *cluster) {
		clients := c.StartClients(3)
		for _, size := range []int{4, 2, 3} {
			servers := c.Any(size, c.All())
			c.TryChange(servers)
			c.Idle(2)
			c.SetLinks(rafttest.Good)
			c.Change(servers)
			c.ExpectSavedConfig(servers)
			c.SetLinks(rafttest.Bad)
		}
		executed := clients.Stop()
		c.SetLinks(rafttest.Good)
		c.Change(c.All())
		c.Commit("last")
		c.ExpectExecuted(executed...)
	})
}

// New servers receive the configuration with a snapshot. After a restart, when no log contains it any more, they must
// continue without the old servers.
// In the second run, a new server is slow and never has the latest command. The change must end nevertheless.
// In the third run, a new server votes and restarts before it has a configuration. It must still start no election.
func TestNewServersTakeOverASnapshot4E(t *testing.T) {
	run(t, tolerant(options{Servers: 3, More: 2, SnapshotEvery: 5}), func(c *cluster) {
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
	run(t, tolerant(options{Servers: 3, More: 1}), func(c *cluster) {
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
	run(t, tolerant(o), func(c *cluster) {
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
	run(t, tolerant(options{Servers: 3, Timing: simtest.Vary(t, slow, raftapi.Options{})}), func(c *cluster) {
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
