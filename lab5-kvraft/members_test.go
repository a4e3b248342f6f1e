package kvraft_test

import (
	"testing"

	"distlabs/lab5-kvraft/kvtest"
)

// busy is the load during changes of the servers.
var busy = kvtest.Load{Clients: 6, Keys: 3, Think: 100 * ms}

// A server is replaced while clients are running.
func TestMachineIsReplaced5D(t *testing.T) {
	run(t, options{Servers: 3, More: 1, Clients: 2}, func(c *cluster) {
		load := c.Begin(busy)
		c.Idle(4)
		c.User(0).ChangeServers(1, 2, 3)
		c.ExpectSavedChange()
		c.Crash(0)
		c.Idle(4)
		load.Stop()
	})
}

// A crashed server is replaced while clients are running.
func TestCrashedMachineIsReplaced5D(t *testing.T) {
	run(t, options{Servers: 3, More: 1, Clients: 2}, func(c *cluster) {
		load := c.Begin(busy)
		c.Idle(4)
		c.Crash(0)
		c.Idle(3)
		c.User(0).ChangeServers(1, 2, 3)
		c.ExpectSavedChange()
		c.Idle(3)
		c.Crash(c.WaitForLeader(1, 2, 3))
		c.Idle(4)
		load.Stop()
	})
}

// On an unreliable network, the service grows to five servers and then shrinks to three.
func TestServiceGrowsAndShrinks5D(t *testing.T) {
	run(t, options{Servers: 3, More: 2, Clients: 2, Link: kvtest.Bad}, func(c *cluster) {
		load := c.Begin(busy)
		admin := c.User(0)
		c.Idle(4)
		admin.ChangeServers(0, 1, 2, 3, 4)
		c.ExpectSavedChange()
		c.Idle(4)
		c.Net().SetLinks(kvtest.Good)
		admin.ChangeServers(2, 3, 4)
		c.Crash(0, 1)
		c.Idle(4)
		load.Stop()
	})
}
