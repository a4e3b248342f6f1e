package kvraft_test

import (
	"strings"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
)

// withSnapshots sets MaxState if on is true. 5C and 5D do not build on 5B, so their runs require no snapshot.
func withSnapshots(on bool, o options) options {
	if on {
		o.KV.MaxState = often.MaxState
	}
	return o
}

// longValue returns a value whose command alone is longer than the MaxState of each server.
func longValue(letter string) string { return strings.Repeat(letter, 4*often.MaxState) }

// The last command is in a snapshot, and the log is empty. After the restart, it has only entries without a command.
func expectReadsAfterSnapshots(c *cluster) {
	user := c.User(0)
	for _, letter := range []string{"a", "b"} {
		user.Put("x", longValue(letter))
		c.Idle(0.5)
		user.Get("x")
		c.Restart(c.CrashAll()...)
		user.Get("x")
	}
}

// A follower lacks entries that the leader has deleted, while a client reads. The follower then receives the snapshot,
// but its reply arrives only after the others have elected a new leader and changed the key.
func expectReadsWithALaggard(c *cluster) {
	user := c.User(0)
	laggard := c.Others(c.WaitForSteadyLeader())[0]
	c.Crash(laggard)
	user.Put("x", longValue("a"))
	old := c.WaitForSteadyLeader()
	user.Get("x")

	delayGradually(c, old, c.Others(old))
	c.Restart(laggard)
	c.Sleep(100 * ms)
	cutOff(c, old)
	c.WaitForLeader(c.Others(old)...)
	c.Press(1, kvtest.Put("x", "new"), c.Others(old)...)
	c.Try(0, kvtest.Get("x"), old)
	c.Sleep(time.Second)
	c.Heal()
	c.Net().SetLinks(kvtest.Good)
}

// A read waits for an index. The server never receives this command, but a snapshot that ends after it.
func expectSnapshotEndsARead(s *stage) {
	s.Log(0).Lead(1)
	s.Client().Propose(0, 1, kvtest.Put("x", "a"))
	index := s.Log(0).Last()
	s.Log(0).ReadsAt(func() (raftapi.Index, bool) { return index, true })
	read := s.Client().Ask(0, 1, kvtest.Get("x"))
	s.Settle()

	s.Log(1).Follow(s.Log(0))
	s.Log(1).Lead(2)
	s.Client().Do(1, 1, kvtest.Put("y", longValue("b")))
	s.Settle()
	s.Log(0).Follow(s.Log(1)) // with the snapshot, if there is one
	s.ExpectReleased(read, kvapi.Result{OK: true, Version: 1, Value: "a"})
}
