package raft_test

import (
	"testing"

	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
)

// A follower crashes just before or after it saves an entry, or just before or after it replies. An entry that it has
// confirmed must still be in its log after the restart.
func TestFollowerCrashesAtEachPoint4C(t *testing.T) {
	points := []labrpc.CrashPoint{
		labrpc.BeforeSave(1),
		labrpc.AfterSave(1),
		labrpc.BeforeReply("Raft.AppendEntries", 1),
		labrpc.AfterReply("Raft.AppendEntries", 1),
	}
	for _, point := range points {
		t.Run(point.String(), func(t *testing.T) {
			run(t, tolerant(options{Servers: 3}), func(c *cluster) {
				c.Commit("before")
				leader := c.WaitForLeader()
				follower := c.Any(1, c.Others(leader))[0]
				c.CrashNear(follower, point)
				c.ProposeAt(leader, "x")
				c.ExpectCrash(rafttest.PersistBeforePromise, follower)
				c.CommitAmong(c.Others(follower), "y")
				c.Restart(follower)
				c.Crash(leader)
				c.Commit("z")
				c.Restart(leader)
				c.Commit("end")
			})
		})
	}
}

// A leader crashes just before or after it saves a command, or while it sends the command to the followers. The command
// may be lost only if it was not committed, and the servers must agree about it.
func TestLeaderCrashesAtEachPoint4C(t *testing.T) {
	points := []labrpc.CrashPoint{
		labrpc.BeforeSave(1),
		labrpc.AfterSave(1),
		labrpc.BeforeRequest("Raft.AppendEntries", 1),
		labrpc.AfterRequest("Raft.AppendEntries", 1),
		labrpc.AfterRequest("Raft.AppendEntries", 2),
	}
	for _, point := range points {
		t.Run(point.String(), func(t *testing.T) {
			run(t, tolerant(options{Servers: 3}), func(c *cluster) {
				c.Commit("before")
				leader := c.WaitForLeader()
				c.CrashNear(leader, point)
				c.ProposeAt(leader, "x")
				c.ExpectCrash(rafttest.PersistBeforePromise, leader)
				c.Commit("y")
				c.Restart(leader)
				c.Commit("end")
			})
		})
	}
}

// A server crashes just before or after it saves its vote, and restarts during the same election. It must not vote for
// two candidates in the same term, and a leader must be elected.
func TestCrashInAnElection4C(t *testing.T) {
	for _, point := range []labrpc.CrashPoint{labrpc.BeforeSave(1), labrpc.AfterSave(1)} {
		t.Run(point.String(), func(t *testing.T) {
			o := tolerant(options{Servers: 3, Disk: labrpc.Disk{Latency: labrpc.Uniform(1*ms, 4*ms)}})
			run(t, o, func(c *cluster) {
				c.Commit("before")
				for range 3 {
					leader := c.WaitForLeader()
					voter := c.Any(1, c.Others(leader))[0]
					c.CrashNear(voter, point)
					c.Isolate(leader)
					c.ExpectCrash(rafttest.PersistBeforePromise, voter)
					c.Restart(voter)
					c.WaitForLeaderAmong(c.Others(leader))
					c.Heal()
				}
				c.Commit("end")
			})
		})
	}
}

// A server crashes after each of the writes with which it saves snapshots and shortens its log. After each restart, its
// snapshot and its log must fit together, and no command may be missing or be executed twice.
func TestCrashWhileTrimming4D(t *testing.T) {
	for write := 1; write <= 6; write++ {
		point := labrpc.AfterSave(write)
		t.Run(point.String(), func(t *testing.T) {
			run(t, tolerant(options{Servers: 3, SnapshotEvery: 3}), func(c *cluster) {
				c.Commit("before")
				follower := c.Any(1, c.Others(c.WaitForLeader()))[0]
				c.CrashNear(follower, point)
				c.CommitWhileUp(follower, 12)
				c.ExpectCrash(rafttest.PersistBeforePromise, follower)
				c.Restart(follower)
				c.CommitNext(2)
				c.ExpectSnapshot()
			})
		})
	}
}
