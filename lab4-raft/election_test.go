package raft_test

import (
	"testing"

	"distlabs/lab4-raft/rafttest"
)

// Three servers elect a leader. It does not change while nothing fails. (Raft
// §5.2)
func TestInitialElection4A(t *testing.T) {
	run(t, options{Servers: 3, RealTime: true, Tolerate: rafttest.AnySlip &^ rafttest.WrongLeaderID}, func(c *cluster) {
		leader := c.WaitForLeader()
		term := c.Term(leader)
		c.Idle(4)
		c.ExpectLeader(leader, term)
	})
}

// The leader is isolated, and another one is elected. When the old leader is
// connected again, there is only one leader. Without a majority there is none.
func TestReElection4A(t *testing.T) {
	run(t, options{Servers: 3, Tolerate: rafttest.AnySlip &^ rafttest.WrongLeaderID}, func(c *cluster) {
		first := c.WaitForLeader()
		c.Isolate(first)
		c.WaitForLeaderAmong(c.Others(first))
		c.Rejoin(first)
		c.WaitForLeader()

		third := c.WaitForLeader()
		c.Isolate(third)
		second := c.WaitForLeaderAmong(c.Others(third))
		c.Isolate(second)
		c.ExpectNoLeader(c.Others(second, third), 3)
		c.Rejoin(second)
		c.WaitForLeaderAmong(c.Others(third))
		c.Rejoin(third)
		c.WaitForLeader()
	})
}

// The network is partitioned, and the old leader is in the smaller part. The
// larger part elects a leader. The other server of the smaller part cannot become
// one.
func TestMinorityElectsNobody4A(t *testing.T) {
	run(t, tolerant(options{Servers: 5}), func(c *cluster) {
		old := c.WaitForLeader()
		other := c.Any(1, c.Others(old))[0]
		minority := c.Group(old, other)
		c.Partition(minority, c.Rest(minority))
		c.WaitForLeaderAmong(c.Rest(minority))
		c.ExpectNoLeader(c.Group(other), 3)
		c.Heal()
		leader := c.WaitForLeader()
		c.ExpectAtLeast(rafttest.TermsNeverDecrease, int64(c.Term(leader)), 2, "is the term after two elections")
	})
}

// As many leaders crash one after the other as may.
func TestLeadersDie4A(t *testing.T) {
	run(t, options{Servers: 5, Tolerate: rafttest.AnySlip &^ rafttest.ClosedChannel}, func(c *cluster) {
		c.Crash(c.WaitForLeader())
		c.Crash(c.WaitForLeader())
		last := c.WaitForLeader()
		c.Isolate(last)
		c.ExpectNoLeader(c.Others(last), 3)
	})
}

// Messages are lost, duplicated and delayed. When this ends, a leader is elected.
func TestElectionAfterABadNetwork4A(t *testing.T) {
	run(t, tolerant(options{Servers: 5, Link: rafttest.Bad}), func(c *cluster) {
		c.Idle(8)
		c.SetLinks(rafttest.Good)
		leader := c.WaitForLeader()
		term := c.Term(leader)
		c.Idle(2)
		c.ExpectLeader(leader, term)
	})
}
