package raft_test

import (
	"testing"
	"time"

	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
)

// The services make a snapshot every ten commands. The logs on the disks remain
// short.
func TestSnapshotsTrimTheLog4D(t *testing.T) {
	run(t, tolerant(options{Servers: 3, SnapshotEvery: 10}), func(c *cluster) {
		const size = 500
		for range 6 {
			c.CommitLong(9, size)
		}
		c.ExpectTrimmed(25 * size)
	})
}

// A follower is isolated for so long that the others no longer have the entries
// that it lacks.
func TestFollowerTakesOverASnapshot4D(t *testing.T) {
	run(t, tolerant(options{Servers: 3, SnapshotEvery: 10, RealTime: true}), func(c *cluster) {
		c.Commit("first")
		behind := c.Any(1, c.Others(c.WaitForLeader()))[0]
		c.Isolate(behind)
		c.WaitForProposal(c.ProposeAt(c.WaitForLeaderAmong(c.Others(behind)), c.NextOnes(35)...), c.Others(behind))
		c.Heal()
		c.Commit("last")
		if !c.Executed(behind, "first") {
			c.Failf(rafttest.SnapshotIsWhole,
				"server %d has executed the last command, "+
					"but the snapshot that it received does not contain the first one",
				behind)
		}
		c.ExpectSnapshot()
		c.ExpectDiscarded()
	})
}

// A follower is down while the others commit commands, several times. After its
// restart it continues from its disk and receives a snapshot. Then it restarts again
// and must still have this snapshot.
//
// The last time, the follower's link is slow. The reply to a snapshot takes about three heartbeat intervals, and the
// leader must count it even if it has resent the snapshot since.
func TestFollowerRestartsFarBehind4D(t *testing.T) {
	o := options{Servers: 3, SnapshotEvery: 10, Tolerate: rafttest.AnySlip &^ rafttest.WrongLeaderID}
	run(t, o, func(c *cluster) {
		c.Commit("first")
		for _, delay := range []time.Duration{0, 0, 70 * ms} {
			behind := c.Any(1, c.Others(c.WaitForLeader()))[0]
			c.Crash(behind)
			c.CommitLong(25, 10)
			c.Slow(behind, labrpc.Fixed(delay))
			c.Restart(behind)
			c.Commit(c.Next())
			c.Slow(behind, labrpc.Fixed(0))
			c.Crash(behind)
			c.Restart(behind)
			c.Commit(c.Next())
		}
		c.ExpectSnapshot()
		c.ExpectDiscarded()
	})
}

// Snapshots and entries are lost, duplicated and reordered.
func TestSnapshotsOnABadNetwork4D(t *testing.T) {
	run(t, tolerant(options{Servers: 3, SnapshotEvery: 8, Link: rafttest.Bad}), func(c *cluster) {
		clients := c.StartClients(3)
		for range 3 {
			away := c.Any(1, c.All())[0]
			c.Isolate(away)
			c.Idle(3)
			c.Rejoin(away)
			c.Idle(1)
		}
		executed := clients.Stop()
		c.SetLinks(rafttest.Good)
		c.Commit("last")
		c.ExpectExecuted(executed...)
		c.ExpectSnapshot()
		c.ExpectDiscarded()
	})
	// A snapshot arrives while a slow service has not received all older commands.
	t.Run("slow service", func(t *testing.T) {
		o := tolerant(options{Servers: 3, SnapshotEvery: 5, ServiceTime: 8 * ms, Link: rafttest.Bad})
		run(t, o, func(c *cluster) {
			clients := c.StartClients(3)
			for range 6 {
				away := c.Any(1, c.All())[0]
				c.Isolate(away)
				c.Idle(0.5)
				c.Rejoin(away)
				c.Idle(0.5)
			}
			executed := clients.Stop()
			c.SetLinks(rafttest.Good)
			c.Commit("last")
			c.ExpectExecuted(executed...)
		})
	})
}
