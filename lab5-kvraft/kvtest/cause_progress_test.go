package kvtest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	raft "distlabs/solutions/lab4-raft"
	kvraft "distlabs/solutions/lab5-kvraft"
)

// A call that cannot return is a mistake of the test, and not of the service.
func TestHopelessCalls(t *testing.T) {
	Run(t, Of(raft.MakeWith, kvraft.MakeKV, kvraft.MakeClerk), Options{Servers: 3, Clients: 2}, func(c *Cluster) {
		k := c.User(1)
		require.Empty(c, c.hopeless(k))
		leader := c.WaitForLeader()
		c.Split(leader)
		require.Empty(c, c.hopeless(k), "the others will elect a leader")
		c.Split(c.Host(1))
		require.Contains(c, c.hopeless(k), "not connected to the leader")
		require.Empty(c, c.hopeless(c.User(0)))
		c.Heal()
		c.Split(leader, c.Host(1))
		c.WaitForLeader()
		require.Contains(c, c.hopeless(k), "not connected to the leader")
		c.Heal()
		down := c.Others(leader)
		c.Crash(down...)
		require.Contains(c, c.hopeless(k), "too few servers")
		c.Restart(down...)
		c.Net().SetLinks(labrpc.Link{Loss: 1})
		require.Contains(c, c.hopeless(k), "too few servers")
		c.Net().SetLinks(Good)
	})
}
