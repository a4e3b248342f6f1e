package kvraft_test

import (
	"testing"

	"distlabs/labrpc"
)

// All servers are replaced one after the other. The clients know the old and the new servers, and also try those that
// are not in the configuration. The service must remain linearizable, and go on when only new servers are left.
func TestAllMachinesAreReplaced5D(t *testing.T) {
	run(t, options{Servers: 3, More: 3, Clients: 2}, func(c *cluster) {
		load := c.Begin(busy)
		admin := c.User(0)
		for p := labrpc.NodeID(0); p < 3; p++ {
			c.Idle(2)
			admin.ChangeServers(p+1, p+2, p+3)
			c.Crash(p)
		}
		c.Idle(4)
		load.Stop()
	})
}

// The leader itself is removed from the service while clients are running. The others must go on, and the service must
// remain linearizable.
func TestLeaderIsReplaced5D(t *testing.T) {
	run(t, options{Servers: 3, More: 1, Clients: 2}, func(c *cluster) {
		load := c.Begin(busy)
		c.Idle(4)
		leader := c.WaitForLeader()
		c.User(0).ChangeServers(c.Others(leader)...)
		c.Idle(4)
		load.Stop()
	})
}
