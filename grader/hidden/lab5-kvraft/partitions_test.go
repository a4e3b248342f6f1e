package kvraft_test

import (
	"testing"

	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
)

// A leader in a minority partition must not reply Done to its clients. Commands that the majority
// executes in the meantime must still be there after the partition.
func TestCutOffLeaderAnswersNobody5A(t *testing.T) {
	run(t, tolerant(options{Servers: 5, Clients: 2}), func(c *cluster) {
		k := c.User(0)
		k.Put("x", "old")
		leader := c.WaitForLeader()
		near := c.Others(leader)[0]
		c.Split(leader, near, c.Host(0))
		reads := k.Ask(kvtest.Get("x"))
		writes := c.User(0)
		appends := writes.Ask(writes.Token("x"))
		c.WaitForLeader(c.Others(leader, near)...)
		c.User(1).Put("x", "new")
		c.Idle(8)
		c.ExpectOpen(kvtest.AnswersAfterExecution, "the client can only reach a minority of the servers",
			reads, appends)
		c.Heal()
		reads.Wait()
		appends.Wait()
	})
}

// The network goes through several long partitions, each with a different split. The service must remain
// linearizable, and a connected majority must keep making progress.
func TestLongPartitions5A(t *testing.T) {
	run(t, tolerant(options{Servers: 5, Clients: 3}), func(c *cluster) {
		load := c.Begin(few)
		for range 3 {
			order := c.Rand().Perm(5)
			c.Split(labrpc.NodeID(order[0]), labrpc.NodeID(order[1]), c.Host(c.Rand().IntN(3)))
			c.Idle(8)
		}
		c.Heal()
		load.Stop()
	})
}

// The leader can send to the other servers but can't hear from them. Later, a leader can receive but not send. In both
// cases, it must not reply Done to commands that a majority hasn't stored, and the service must resume once the network
// heals.
func TestOneWayCuts5A(t *testing.T) {
	run(t, tolerant(options{Servers: 3, Clients: 2}), func(c *cluster) {
		load := c.Begin(few)
		for _, deaf := range []bool{true, false} {
			leader := c.WaitForLeader()
			for _, p := range c.Others(leader) {
				if deaf {
					c.Net().Cut(p, leader)
				} else {
					c.Net().Cut(leader, p)
				}
			}
			c.Idle(8)
			c.Heal()
			c.Idle(4)
		}
		load.Stop()
	})
}
