package kvraft_test

import (
	"slices"
	"testing"

	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
)

// The leader is in a minority partition, together with another server and some of the
// clients. Once the network has healed, calling Leader on each follower must return the current leader.
func TestLeaderIsCutOff5A(t *testing.T) {
	run(t, tolerant(options{Servers: 5, Clients: 2}), func(c *cluster) {
		load := c.Begin(few)
		for range 3 {
			leader := c.WaitForLeader()
			near := c.Others(leader)[0]
			c.Split(leader, near, c.Host(0))
			c.WaitForLeader(c.Others(leader, near)...)
			c.Idle(6)
			c.Heal()
			c.Idle(3)
		}
		load.Stop()

		allNameTheLeader := func() bool {
			leader, ok := c.Leader()
			namesOther := func(p labrpc.NodeID) bool { return c.KnownLeader(p) != leader }
			return ok && !slices.ContainsFunc(c.Others(leader), namesOther)
		}
		c.WaitFor(kvtest.OnlyLeadersAnswer, "agreement on the current leader (Raft.Leader on every follower)",
			10*c.Timeout(), allNameTheLeader)
	})
}
