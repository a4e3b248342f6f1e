package raft_test

import (
	"testing"

	"distlabs/labrpc"
)

// Writes take longer than messages, and leaders crash and restart. What a server has promised or confirmed must be on
// its disk before, so no committed command may be lost.
func TestSlowDisks4C(t *testing.T) {
	run(t, tolerant(options{Servers: 3, Disk: labrpc.Disk{Latency: labrpc.Uniform(5*ms, 15*ms)}}), func(c *cluster) {
		c.CommitNext(5)
		for range 3 {
			leader := c.WaitForLeader()
			c.Crash(leader)
			c.CommitNext(2)
			c.Restart(leader)
			c.Commit(c.Next())
		}
	})
}

// All servers crash at random times and lose what they have not written yet: a vote, a term or entries. A server must
// not reply before these are on its disk, so executed commands must not be lost.
func TestCrashesLoseWhatIsNotOnDisk4C(t *testing.T) {
	run(t, tolerant(options{Servers: 3, Disk: labrpc.Disk{Latency: labrpc.Uniform(1*ms, 30*ms)}}), func(c *cluster) {
		clients := c.StartClients(3)
		for range 10 {
			c.Idle(0.6 + c.Rand().Float64())
			c.CrashAll()
			c.RestartAll()
		}
		executed := clients.Stop()
		c.Commit("last")
		c.ExpectExecuted(executed...)
	})
}

// The disk of one follower is slow. The other servers are a majority, and must not wait for it.
func TestOneSlowDisk4C(t *testing.T) {
	run(t, tolerant(options{Servers: 3}), func(c *cluster) {
		c.Commit(1)
		leader := c.WaitForLeader()
		slow := c.Any(1, c.Others(leader))[0]
		c.SetDisk(labrpc.Fixed(400*ms), slow)
		c.CommitQuickly(c.Group(leader), 10, c.Quick(10))
		c.Crash(slow)
		c.Restart(slow)
		c.Idle(2)
		c.SetDisk(labrpc.Fixed(0), slow) // a leader may stop waiting for a reply after an election timeout
		c.Commit(2)
	})
}
