package kvraft_test

import (
	"testing"
	"time"

	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
)

// Shards move over an unreliable network. During each move, the leader of either the old or the new group crashes. No
// write may be lost or executed twice.
func TestShardsMoveOnABadNetwork5E(t *testing.T) {
	runGroups(t, 2, options{Clients: 3, Link: kvtest.Bad, KV: often}, func(c *cluster) {
		load := c.Begin(steady)
		for shard := range 4 {
			home, to := c.HomeOf(shard), 3-c.HomeOf(shard)
			moving := c.User(0).BeginMove(shard, to)
			c.Sleep(time.Duration(c.Rand().IntN(100)) * ms)
			down := c.WaitForLeader(c.Group([]int{home, to}[shard/2])...)
			c.Crash(down)
			c.Idle(3)
			c.Restart(down)
			c.Net().SetLinks(kvtest.Good) // the faults are over
			moving.Wait()
			c.Net().SetLinks(kvtest.Bad)
		}
		c.Net().SetLinks(kvtest.Good)
		load.Stop()
	})
}

// A client crashes after sending the first request of a move. In the next move, it crashes after the second request,
// and so on until there are no requests left. Each time, another client must finish the move or move the shard back.
func TestMoverCrashesAtEachStep5E(t *testing.T) {
	runGroups(t, 2, options{Clients: 3}, func(c *cluster) {
		load := c.Begin(kvtest.Load{Clients: 4, Keys: 12, Think: 40 * ms, Hosts: []int{1, 2}})
		for request := 1; ; request++ {
			moving := c.User(0).BeginMove(0, 2)
			crashed := c.Net().CrashAt(c.Host(0), labrpc.AfterRequest("KV.Do", request))
			if moving.WaitOr(crashed) {
				break
			}
			c.Net().Restart(c.Host(0))
			c.Idle(1) // the last request may still be executed
			c.User(1).Move(0, 1+request%2)
			c.User(1).Append(kvtest.KeyIn(0, "x")) // the group must have the shard
			c.User(1).Move(0, 1)
		}
		c.Net().CancelCrash(c.Host(0))
		load.Stop()
	})
}

// Two clients move the same shard to different groups at the same time. In every other round, the first client is cut
// off partway through, and resumes after the shard has moved on. No write may be lost or executed twice.
func TestTwoMoversAtOnce5E(t *testing.T) {
	runGroups(t, 2, options{Clients: 3}, func(c *cluster) {
		load := c.Begin(kvtest.Load{Clients: 4, Keys: 12, Think: 40 * ms, Hosts: []int{1, 2}})
		one, other := c.User(0), c.User(1)
		for i := range 8 {
			shard := i / 2
			late := one.BeginMove(shard, 3-c.HomeOf(shard))
			late.WaitForRequests(1 + i)
			if i%2 == 1 {
				c.Split(c.Host(0))
				other.BeginMove(shard, 3-c.HomeOf(shard)).Wait()
			}
			other.BeginMove(shard, c.HomeOf(shard)).Wait()
			c.Heal()
			late.Wait()
		}
		load.Stop()
	})
}
