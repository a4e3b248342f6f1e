package kvtest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	raft "distlabs/solutions/lab4-raft"
	kvraft "distlabs/solutions/lab5-kvraft"
)

// A service that logs its reads fails long before the load ends.
func TestLoggedReadsFailEarly(t *testing.T) {
	o := Options{Servers: 3, Clients: 1, Link: labrpc.Link{Delay: labrpc.Uniform(ms/5, ms/2)}}
	Run(t, Of(raft.MakeWith, kvraft.MakeKV, kvraft.MakeClerk), o, func(c *Cluster) {
		const reads = 400
		b := c.countMessagesDuring(Load{Clients: 1, Keys: 1, Ops: reads, Gets: 100})
		require.NotNil(c, b)
		require.Equal(c, LeasesSaveMessages, b.Rule)
		require.Less(c, c.loads[0].Ops(), reads/2)
	})
}
