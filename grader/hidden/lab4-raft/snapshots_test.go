package raft_test

import (
	"math"
	"testing"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// Isolated leaders return when the others have made snapshots of later entries. They must give up their own entries and
// take over the snapshot, also if their logs are longer. The snapshots have more than 64 KiB, or the times are several
// times as long as usual.
func TestLeaderComesBackFarBehind4D(t *testing.T) {
	first := simtest.Vary(t, texts, "")
	timing := simtest.Vary(t, raftapi.Options{}, slow)
	run(t, tolerant(options{Servers: 3, SnapshotEvery: 12, Timing: timing}), func(c *cluster) {
		c.Commit(first)
		c.Commit(simtest.Vary(t, math.MaxInt, -1, 0))
		for _, own := range []int{15, 60, 15} {
			old := c.WaitForLeader()
			c.Isolate(old)
			c.ProposeAt(old, c.NextOnes(own)...)
			next := c.WaitForLeaderAmong(c.Others(old))
			c.WaitForProposal(c.ProposeAt(next, c.NextOnes(25)...), c.Others(old))
			if own > 25 { // the next leader does not know yet what the old one lacks
				c.Crash(next)
				c.Restart(next)
				c.WaitForLeaderAmong(c.Others(old))
			}
			c.Heal()
			c.Commit(c.Next())
		}
		c.ExpectSnapshot()
		c.ExpectDiscarded()
	})
}

// Servers crash, are isolated and return on a bad network, while the services make snapshots all the time. No committed
// command may be lost, and all servers must execute the same ones.
func TestChurnWithSnapshots4D(t *testing.T) {
	run(t, tolerant(options{Servers: 5, SnapshotEvery: 5, Link: rafttest.Bad}), func(c *cluster) {
		clients := c.StartClients(3)
		c.Churn(10)
		executed := clients.Stop()
		c.SetLinks(rafttest.Good)
		c.Commit("last")
		c.ExpectExecuted(executed...)
		c.ExpectSnapshot()
		c.ExpectDiscarded()
	})
}

// All servers restart with everything in a snapshot, with a few entries after the snapshot, and with a log only. They
// must continue with all committed commands.
func TestAllRestartFromSnapshots4D(t *testing.T) {
	run(t, tolerant(options{Servers: 3, SnapshotEvery: 7}), func(c *cluster) {
		for range 4 {
			c.CommitLong(5, 10)
			c.CrashAll()
			c.RestartAll()
			c.Commit(c.Next())
		}
		c.CrashAll()
		c.RestartAll()
		c.WaitForLeader()
		c.Commit("last")
		c.ExpectSnapshot()
	})
}

// Two followers are down. The leader's log must remain short nevertheless, because a follower can receive a snapshot
// later. One of them returns, with a slow disk. It must receive the snapshot although the other one is still down, and
// heartbeats while it saves it. Then the disk is fast again, because a follower may save at every request, and a leader
// may stop waiting for a reply after an election timeout.
func TestLogIsTrimmedWhileAFollowerIsAway4D(t *testing.T) {
	run(t, tolerant(options{Servers: 5, SnapshotEvery: 10}), func(c *cluster) {
		const size = 500
		leader := c.WaitForLeader()
		term := c.Term(leader)
		down := c.Any(2, c.Others(leader))
		c.Crash(down...)
		for range 6 {
			c.CommitLongAmong(c.Others(down...), 9, size)
		}
		c.ExpectTrimmed(25 * size)
		// A Call ends after a second, however long the election timeouts are.
		latency := min(2*c.Timeout(), 600*ms)
		c.Net().SetDisk(down[1], labrpc.Disk{Latency: labrpc.Fixed(latency)})
		c.Restart(down[1])
		c.Idle(4)
		c.Net().SetDisk(down[1], labrpc.Disk{})
		c.Commit("last")
		c.ExpectLeader(leader, term)
	})
}

// A follower makes a snapshot earlier than the leader. Its replies were lost, so the leader sends entries again that
// are in this snapshot, together with a new one. (Raft §7) The follower must skip the entries that it has, and store
// the new one.
func TestFollowerTrimsFirst4D(t *testing.T) {
	run(t, tolerant(options{Servers: 3}), func(c *cluster) {
		c.Commit("a")
		leader := c.WaitForLeader()
		follower := c.Others(leader)[0]
		c.Cut(follower, leader)
		c.CommitAmong(c.Others(follower), "b")
		c.CommitAmong(c.Others(follower), "c")
		c.Idle(0.5) // most leaders now have told the follower that b and c are committed
		c.Trim(follower)
		c.Heal()
		c.Commit("d")
		c.ExpectSnapshot()
	})
	// The leader must go back quickly too if the indexes are larger than the length of its log.
	t.Run("far behind", func(t *testing.T) {
		run(t, tolerant(options{Servers: 3}), func(c *cluster) {
			c.WaitForProposal(c.ProposeAt(c.WaitForLeader(), c.NextOnes(130)...), c.All())
			c.Trim(c.All()...)
			expectShortLogCatchesUp(c)
			c.ExpectDiscarded()
		})
	})
}
