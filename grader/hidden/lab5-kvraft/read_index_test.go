package kvraft_test

import (
	"testing"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
)

// A read starts while an earlier read is waiting for its index. A command is committed in between, so the second read
// must get a later index and see that command. A third read is still waiting when the server is killed, and must get
// NotLeader.
func TestReadHasAnIndexOfItsOwn5C(t *testing.T) {
	onFastLogs(t, func(s *stage) {
		log, c := s.Log(0), s.Client()
		log.Lead(1)
		c.Do(0, 1, kvtest.Put("x", "a"))
		s.ExpectFastRead(0)
		early := log.Last()
		log.ReadsAt(func() (raftapi.Index, bool) {
			s.Net().Sleep(300 * ms)
			return early, true
		})
		first := s.Client().Ask(0, 1, kvtest.Get("x"))
		s.Sleep(10 * ms)
		writes := c.Propose(0, 2, kvtest.Put("x", "b"))
		late := log.Last()
		log.ReadsAt(func() (raftapi.Index, bool) { return late, true })
		second := s.Client().Ask(0, 1, kvtest.Get("x"))
		s.ExpectNotDone(kvtest.ReadsAreRecent, writes, second)
		s.ExpectResult(kvtest.ReadsAreRecent, second, kvapi.Result{OK: true, Version: 2, Value: "b"})
		s.Result(first)

		c.Propose(0, 3, kvtest.Put("x", "c"))
		last := log.Last()
		log.ReadsAt(func() (raftapi.Index, bool) { return last, true })
		waits := s.Client().Ask(0, 1, kvtest.Get("x"))
		s.Settle()
		s.Kill(0)
		s.ExpectSentAway(kvtest.KilledIsSilent, waits)
	})
}
