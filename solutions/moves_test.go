package solutions

import (
	"fmt"
	"testing"
	"time"

	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"

	raft "distlabs/solutions/lab4-raft"
	kvraft "distlabs/solutions/lab5-kvraft"
)

// A shard is already in the group to which a client moves it, and another client moves it away
// before the first one has the reply that says so. Move may return then.
func TestShardLeavesDuringAMove5E(t *testing.T) {
	for wait := range 3 {
		t.Run(fmt.Sprint(wait), func(t *testing.T) {
			made := kvtest.Sharded(kvtest.Of(raft.MakeWith, kvraft.MakeKV, kvraft.MakeClerk), kvraft.MakeShardClerk)
			kvtest.Run(t, made, kvtest.Options{Servers: 3, Groups: 2, Clients: 2}, func(c *kvtest.Cluster) {
				for _, p := range c.Group(0) {
					delay := labrpc.Fixed(time.Duration(wait) * 80 * time.Millisecond)
					c.Net().SetLink(p, c.Host(0), labrpc.Link{Delay: delay})
				}
				for shard := range 3 {
					home := c.HomeOf(shard)
					late := c.User(0).BeginMove(shard, home)
					c.User(1).Move(shard, 3-home)
					late.Complete()
				}
			})
		})
	}
}
