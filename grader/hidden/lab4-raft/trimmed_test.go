package raft_test

import (
	"testing"

	"distlabs/lab4-raft/rafttest"
)

// A follower makes a snapshot earlier than the leader. Its replies were lost, so the leader sends entries again that
// are in this snapshot, together with a new one. (Raft §7) The follower must skip the entries that it has, and store
// the new one.
func TestFollowerTrimsFirst4D(t *testing.T) {
	run(t, options{Servers: 3}, func(c *cluster) {
		c.Commit("a")
		leader := c.WaitForLeader()
		follower := c.Others(leader)[0]
		c.Cut(follower, leader)
		c.CommitAmong(c.Others(follower), "b")
		c.CommitAmong(c.Others(follower), "c")
		c.Idle(0.5) // most leaders now have told the follower that b and c are committed
		c.Trim(follower)
		c.Heal()
		c.Commit("d")
	})
	// After the snapshot, all entries of the follower have the term in which the snapshot ends, and
	// none of them is in the log of the next leader.
	t.Run("conflict", func(t *testing.T) {
		run(t, alone(2), func(c *cluster) {
			old, log := rafttest.Log(1, 1, 1, 1, 1), rafttest.Log(1, 1, 1, 2, 2, 2)
			send(c, 0, 1, old, 0, 3)
			c.WaitForAgreementAmong(c.Group(0), rafttest.Command(3, 1))
			c.Trim(0)
			c.ExpectSuccess(rafttest.ConsistencyCheck, send(c, 0, 2, log, 5, 3), false)
			c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, 2, log, 3, 3), true)
			c.ExpectLast(rafttest.ConflictRemoved, 0, 2, 6, 2)
		})
	})
	// The leader must go back quickly too if the indexes are larger than the length of its log.
	t.Run("far behind", func(t *testing.T) {
		run(t, options{Servers: 3}, func(c *cluster) {
			c.WaitForProposal(c.ProposeAt(c.WaitForLeader(), c.NextOnes(130)...), c.All())
			c.Trim(c.All()...)
			expectShortLogCatchesUp(c)
		})
	})
}
