package solutions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/rafttest"

	raft "distlabs/solutions/lab4-raft"
)

// Students' leaders don't have to step down without a majority, so these tests run only on the reference.

// Of five servers, one is down, and the leader reaches only one of the other three. That follower ignores candidates
// until the leader steps down. Lab 5's tests need the leader to linger first.
func TestLeaderOfAMinorityIsReplaced4B(t *testing.T) {
	repeatAsSubtests(t, func(t *testing.T) {
		rafttest.Run(t, raft.MakeWith, rafttest.Options{Servers: 5}, func(c *cluster) {
			c.Commit("before")
			old := c.WaitForLeader()
			connected := c.Any(3, c.Others(old))
			c.Crash(c.Rest(connected, c.Group(old))...)
			for _, p := range connected[1:] {
				c.Cut(old, p)
				c.Cut(p, old)
			}
			c.Idle(19)
			require.True(c, c.Leads(old), "the leader stepped down too early")
			c.Idle(3)
			require.False(c, c.Leads(old), "the leader didn't step down")
			c.CommitAmong(connected, "after")
		})
	})
}

// The leader's heartbeats still arrive, so no follower starts an election, but all replies are lost. Stepping down
// doesn't guarantee a new leader here: the old one may keep collecting votes that it never receives, and each vote
// restarts the voter's timer. So the test requires progress only after healing.
func TestLeaderWithoutRepliesStepsDown4B(t *testing.T) {
	repeatAsSubtests(t, func(t *testing.T) {
		rafttest.Run(t, raft.MakeWith, rafttest.Options{Servers: 3}, func(c *cluster) {
			c.Commit("before")
			old := c.WaitForLeader()
			for _, p := range c.Others(old) {
				c.Cut(p, old)
			}
			c.Idle(22)
			require.False(c, c.Leads(old), "the leader didn't step down")
			c.Heal()
			c.Commit("after")
		})
	})
}

func TestLeaderOfABareMajorityStays4B(t *testing.T) {
	rafttest.Run(t, raft.MakeWith, rafttest.Options{Servers: 5}, func(c *cluster) {
		c.Commit("before")
		leader := c.WaitForLeader()
		term := c.Term(leader)
		c.Crash(c.Any(2, c.Others(leader))...)
		c.Idle(25)
		c.ExpectLeader(leader, term)
	})
}
