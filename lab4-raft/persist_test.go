package raft_test

import (
	"testing"

	"distlabs/lab4-raft/rafttest"
)

// All servers crash and restart, then the leader, then a follower. Committed
// commands remain, and new ones can be committed.
func TestRestarts4C(t *testing.T) {
	run(t, options{Servers: 3, Tolerate: rafttest.AnySlip &^ rafttest.MissingIndexes}, func(c *cluster) {
		c.Commit(11)
		c.CrashAll()
		c.RestartAll()
		c.Commit(12)
		c.WaitForAgreement(11)

		leader := c.WaitForLeader()
		c.Crash(leader)
		c.Restart(leader)
		c.Commit(13)

		leader = c.WaitForLeader()
		c.Crash(leader)
		c.Commit(14)
		c.Restart(leader)
		c.Commit(15)
		c.WaitForAgreement(14)

		follower := c.Any(1, c.Others(c.WaitForLeader()))[0]
		c.Crash(follower)
		c.Commit(16)
		c.Restart(follower)
		c.Commit(17)
	})
}

// Two servers crash while the other three commit a command. Then these crash, and
// the two restart with one of the three. This one has the command.
func TestMajoritiesTakeTurns4C(t *testing.T) {
	run(t, tolerant(options{Servers: 5}), func(c *cluster) {
		for range 3 {
			c.Commit(c.Next())
			two := c.Any(2, c.Others(c.WaitForLeader()))
			c.Crash(two...)
			three := c.Rest(two)
			c.CommitAmong(three, c.Next())
			c.Crash(three...)
			c.Restart(two...)
			c.ExpectNoLeader(two, 1)
			c.Restart(three[0])
			c.CommitAmong(append(two, three[0]), c.Next())
			c.Restart(three[1:]...)
		}
		c.Commit(c.Next())
	})
}

// A follower misses a command that the two other servers commit, and these crash.
// One of them restarts and becomes the leader, because the follower lacks the
// command.
func TestOneOfTwoComesBack4C(t *testing.T) {
	run(t, tolerant(options{Servers: 3}), func(c *cluster) {
		c.Commit(101)
		leader := c.WaitForLeader()
		behind := c.Any(1, c.Others(leader))[0]
		third := c.Others(leader, behind)[0]
		c.Isolate(behind)
		c.CommitAmong(c.Others(behind), 102)
		c.Crash(leader, third)
		c.Heal()
		c.Restart(leader)
		c.Commit(103)
		c.WaitForAgreement(102)
		c.Restart(third)
		c.Commit(104)
	})
}

// Clients send commands while servers crash, are isolated and return, and the
// network loses, duplicates and delays messages. Executed commands are not lost.
func TestChurnOnABadNetwork4C(t *testing.T) {
	run(t, tolerant(options{Servers: 5, Link: rafttest.Bad}), func(c *cluster) {
		clients := c.StartClients(3)
		c.Churn(8)
		executed := clients.Stop()
		c.SetLinks(rafttest.Good)
		c.Commit("last")
		c.ExpectExecuted(executed...)
	})
}
