package raft_test

import (
	"testing"

	"distlabs/lab4-raft/rafttest"
)

// This is the run of Figure 8: a majority has stored an entry of an old term, and its leader has no entry of its own
// term. Then a server whose last entry is of a later term returns. A server that considered the old entry committed
// would now see another one at the same index. The leader must count only copies of entries from its own term. (Raft
// §5.4.2)
func TestFigure8Schedule4C(t *testing.T) {
	run(t, tolerant(options{Servers: 5}), func(c *cluster) {
		c.Commit("before")

		// (a) The leader has replicated x to one follower.
		s1 := c.WaitForLeader()
		s2 := c.Any(1, c.Others(s1))[0]
		three := c.Others(s1, s2)
		c.Partition(c.Group(s1, s2), three)
		c.ProposeAt(s1, "x")
		c.Idle(0.3)
		c.Crash(s1, s2)

		// (b) The others elect a leader. It accepts y and does not replicate it.
		s5 := c.WaitForLeaderAmong(three)
		c.Isolate(s5)
		c.ProposeAt(s5, "y")
		c.Crash(s5)

		// (c) The servers with x return. One of them is elected and replicates x to a third.
		rest := c.Rest(c.Group(s1, s2, s5))
		s3, s4 := rest[0], rest[1]
		c.Restart(s1, s2)
		c.Partition(c.Group(s1, s2, s3))
		c.WaitForLeaderAmong(c.Group(s1, s2, s3))
		c.Idle(1)

		// (d) They crash, and the server with y returns.
		c.Crash(s1, s2)
		c.Restart(s5)
		c.Partition(c.Group(s3, s4, s5))
		c.CommitAmong(c.Group(s3, s4, s5), "after")
		c.Restart(s1, s2)
		c.Heal()
		c.Commit("end")
	})
}

// Leaders accept commands and crash soon afterwards, most of them before another server has received the command. The
// servers must agree on one command for each index, and no committed one may be lost.
func TestLeadersCrashEarly4C(t *testing.T) {
	run(t, tolerant(options{Servers: 5}), func(c *cluster) {
		c.Commit("first")
		c.LeadersFail(40, c.Crash, c.Restart)
		c.RestartAll()
		c.Commit("last")
	})
}

// Leaders accept commands and are isolated soon afterwards, on a network that loses, duplicates and delays messages.
// The servers must agree on one command for each index, and no committed one may be lost.
func TestLeadersAreLostOnABadNetwork4C(t *testing.T) {
	run(t, tolerant(options{Servers: 5, Link: rafttest.Bad}), func(c *cluster) {
		c.LeadersFail(40, c.Isolate, c.Rejoin)
		c.Heal()
		c.SetLinks(rafttest.Good)
		c.Commit("last")
	})
}
