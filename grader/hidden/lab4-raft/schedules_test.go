package raft_test

import (
	"testing"

	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// After an election, random schedules follow: messages arrive in any order or never, and some servers crash. There may
// never be two leaders in a term. Then one server runs alone, with generated inputs.
func TestRandomSchedules4A(t *testing.T) {
	anySchedule(t, 500, options{Servers: 5}, func(c *cluster) { c.WaitForLeader() })
	generated(t)
}

// After a first command, random schedules follow: messages arrive in any order or never, some servers crash,
// and all get commands. A leader may commit an entry only when a majority has stored it, and all servers must
// execute the same commands. Then one server runs alone, with generated inputs.
func TestRandomSchedules4B(t *testing.T) {
	anySchedule(t, 2000, options{Servers: 3}, commitFirst)
	generated(t)
}

// After a first command, random schedules follow: messages arrive in any order or never, and servers crash
// and restart at any time. They must keep their promises and all committed commands. Then one server runs alone, with
// generated inputs.
func TestRandomSchedules4C(t *testing.T) {
	anySchedule(t, 1000, options{Servers: 5}, commitFirst)
	generated(t)
}

// After a first command and a snapshot, random schedules follow: messages arrive in any order or never, servers crash
// and restart at any time, and their services often make a snapshot. All committed commands must remain. Then one
// server runs alone, with generated inputs.
func TestRandomSchedules4D(t *testing.T) {
	anySchedule(t, 500, options{Servers: 5, SnapshotEvery: 5}, func(c *cluster) {
		commitFirst(c)
		c.ExpectSnapshot()
	})
	generated(t)
}

// After a first command and the removal of a crashed follower, random schedules follow: messages arrive in any order or
// never, servers crash and restart at any time, and the configuration changes. All committed commands must remain.
func TestRandomSchedules4E(t *testing.T) {
	anySchedule(t, 400, options{Servers: 5}, func(c *cluster) {
		commitFirst(c)
		follower := c.Others(c.WaitForLeader())[0]
		c.Crash(follower)
		c.Change(c.Others(follower))
		c.ExpectSavedConfig(c.Others(follower))
	})
}

func commitFirst(c *cluster) { c.Commit("first") }

// anySchedule runs a test and then random schedules. The runs of a grading have different ones.
func anySchedule(t *testing.T, events int, o options, first func(*cluster)) {
	o.Tolerate = rafttest.Wasteful
	simtest.ExploreTolerantly(t, events, func(t *testing.T) { run(t, o, first) })
}

// generated makes the generated runs of a test that has passed so far. They give the server one input at a time, so the
// race detector would find little in them. Those with pauses cost no points, and must be the end of the test.
func generated(t *testing.T) {
	if !t.Failed() && !labrpc.RaceEnabled {
		graded := options{Generated: rafttest.StepsPerSeed, Tolerate: rafttest.Wasteful}
		t.Run("generated", func(t *testing.T) { run(t, graded, nil) })
	}
	if !t.Failed() && !labrpc.RaceEnabled {
		advice := options{Generated: rafttest.StepsPerSeed, Pauses: rafttest.PausesAdvise}
		t.Run("pauses", func(t *testing.T) { run(t, advice, nil) })
	}
}
