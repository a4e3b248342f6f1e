package kvraft_test

import (
	"testing"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc/simtest"
)

// A client retries a command that is in the log but not yet committed. Both requests must wait, and both must get the
// command's result.
func TestRepeatWaitsForTheFirst5A(t *testing.T) {
	onLogs(t, 1, func(s *stage) {
		s.Log(0).Lead(1)
		c := s.Client()
		first := c.Propose(0, 1, kvtest.Append("x", "a"))
		again := c.Ask(0, 1, kvtest.Append("x", "a"))
		s.ExpectNotDone(kvtest.AnswersAfterExecution, first, again)
		s.Result(again)
		s.ExpectHeld(kvtest.ExactlyOnce, 0, "x", kvapi.Value{Value: "a", Version: 1})
		s.ExpectResult(kvtest.OldResponse, again, kvapi.Result{OK: true, Version: 1})
		s.ExpectResult(kvtest.OldResponse, first, kvapi.Result{OK: true, Version: 1})
	})
}

// Two leaders append the same command, because the second leader hasn't executed the first entry yet. Both entries
// are committed. Every server must execute the command only once, and the client must get the first result.
func TestCommandIsInTheLogTwice5A(t *testing.T) {
	onLogs(t, 2, func(s *stage) {
		s.Log(0).Lead(1)
		c := s.Client()
		c.Propose(0, 1, kvtest.Append("x", "a"))
		s.Log(1).Follow(s.Log(0))
		s.Log(1).Lead(2)
		again := c.Propose(1, 1, kvtest.Append("x", "a"))
		s.Result(again)
		s.Log(0).Follow(s.Log(1))
		for p := range s.Servers() {
			s.ExpectHeld(kvtest.ExactlyOnce, p, "x", kvapi.Value{Value: "a", Version: 1})
		}
		s.ExpectResult(kvtest.OldResponse, again, kvapi.Result{OK: true, Version: 1})
	})
}

// A client gets the results of three commands. Delayed copies of the first two then reach this leader and the next
// two leaders, and must not be executed again. The last leader has restarted and hasn't replayed its log yet, so it
// appends the copies. Nobody is waiting for its replies, but they still must not contain a different result.
func TestOldCommandsAreNotExecutedAgain5A(t *testing.T) {
	onLogs(t, 3, func(s *stage) {
		s.Log(0).Lead(1)
		c := s.Client()
		c.Do(0, 1, kvtest.Append("x", "a"))
		c.Do(0, 2, kvtest.Append("x", "b"))
		c.Do(0, 3, kvtest.Append("x", "c"))
		for p := range s.Servers() {
			s.Log(p).Follow(s.Log(0))
			if p == 2 {
				s.Restart(p)
			}
			s.Log(p).Lead(2 + int(p))
			a, b := c.Ask(p, 1, kvtest.Append("x", "a")), c.Ask(p, 2, kvtest.Append("x", "b"))
			s.Settle()
			s.Log(p).Commit()
			s.ExpectHeld(kvtest.ExactlyOnce, p, "x", kvapi.Value{Value: "abc", Version: 3})
			if p == 2 {
				s.Log(p).Depose()
				s.ExpectReleased(a, kvapi.Result{OK: true, Version: 1})
				s.ExpectReleased(b, kvapi.Result{OK: true, Version: 2})
				continue
			}
			s.ExpectOld(kvtest.OldResponse, a, kvapi.Result{OK: true, Version: 1})
			s.ExpectOld(kvtest.OldResponse, b, kvapi.Result{OK: true, Version: 2})
		}
	})
}

// A client's serials are not consecutive, but every command must still be executed. The client retries the last
// command after a while.
func TestSerialsMayHaveGaps5A(t *testing.T) {
	onLogs(t, 1, func(s *stage) {
		s.Log(0).Lead(1)
		c := s.Client()
		for i, serial := range []int64{1, 2, 5, 6, 1 << 40} {
			asked := c.Ask(0, serial, kvtest.Append("x", "a"))
			s.ExpectResult(kvtest.EveryCommandCounts, asked, kvapi.Result{OK: true, Version: int64(i) + 1})
		}
		other := s.Client().Ask(0, 40, kvtest.Append("x", "a"))
		s.ExpectResult(kvtest.EveryCommandCounts, other, kvapi.Result{OK: true, Version: 6})
		s.Sleep(simtest.Rarely(t, 50*time.Minute, time.Minute))
		c.Again(0, 1<<40, kvtest.Append("x", "a"))
		s.ExpectHeld(kvtest.ExactlyOnce, 0, "x", kvapi.Value{Value: "aaaaaa", Version: 6})
	})
}

// A leader accepts a command, is deposed, and is later re-elected. In between, another leader overwrites the entry.
// The command was never executed, so it must be executed when the client retries. If the reply to the first request
// names a leader, it must be the new one.
func TestLostCommandIsExecutedLater5A(t *testing.T) {
	onLogs(t, 2, func(s *stage) {
		s.Log(0).Lead(1)
		c, other := s.Client(), s.Client()
		lost := c.Propose(0, 1, kvtest.Append("x", "a"))
		s.Log(1).Lead(2)
		other.Do(1, 1, kvtest.Append("y", "b"))
		s.Log(0).Follow(s.Log(1))
		s.WaitForExecution(0)
		s.ExpectSentAway(kvtest.AnswersItsOwn, lost)
		s.ExpectSentTo(1, lost)
		s.Log(0).Lead(3)
		again := c.Ask(0, 1, kvtest.Append("x", "a"))
		s.ExpectResult(kvtest.EveryCommandCounts, again, kvapi.Result{OK: true, Version: 1})
		s.ExpectHeld(kvtest.ExactlyOnce, 0, "x", kvapi.Value{Value: "a", Version: 1})
	})
}

// A leader is deposed and replies NotLeader, but the next leader has the command in its log and commits it. The first
// server must execute the command even though no request is waiting for it.
func TestCommandIsCommittedAfterAll5A(t *testing.T) {
	onLogs(t, 2, func(s *stage) {
		s.Log(0).Lead(1)
		c, other := s.Client(), s.Client()
		asked := c.Propose(0, 1, kvtest.Append("x", "a"))
		s.Log(1).Follow(s.Log(0))
		s.Log(0).Depose()
		s.ExpectSentAway(kvtest.AnswersAfterExecution, asked)
		s.Log(1).Lead(3)
		other.Do(1, 1, kvtest.Append("x", "b"))
		s.Log(0).Follow(s.Log(1))
		for p := range s.Servers() {
			s.ExpectHeld(kvtest.EveryCommandCounts, p, "x", kvapi.Value{Value: "ab", Version: 2})
		}
		s.ExpectResult(kvtest.OldResponse, c.Ask(1, 1, kvtest.Append("x", "a")), kvapi.Result{OK: true, Version: 1})
	})
}

// A leader has a client's command at index 1, but another leader's command is committed there.
// The waiting client must not get the result of that command, even if the server has become
// the leader again.
func TestAnotherCommandStandsThere5A(t *testing.T) {
	for _, name := range []string{"deposed", "elected again"} {
		t.Run(name, func(t *testing.T) {
			onLogs(t, 2, func(s *stage) {
				s.Log(0).Lead(1)
				c, other := s.Client(), s.Client()
				waits := c.Propose(0, 1, kvtest.Append("x", "a"))
				s.Log(1).Lead(2)
				other.Propose(1, 1, kvtest.Append("y", "b"))
				s.Log(0).Follow(s.Log(1))
				if name == "elected again" {
					s.Log(0).Lead(3)
				}
				s.Log(0).Commit()
				s.WaitForExecution(0)
				s.ExpectNotDone(kvtest.AnswersItsOwn, waits)
				s.ExpectHeld(kvtest.AnswersItsOwn, 0, "x", kvapi.Value{})
				s.Log(0).Lead(4)
				s.ExpectResult(kvtest.AnswersItsOwn, waits, kvapi.Result{OK: true, Version: 1})
			})
		})
	}
}

// A server that is not the leader must reply NotLeader. It may only name the leader that its Raft reports, even after
// Kill. If its Raft doesn't know of a leader, it must name nobody.
func TestFollowerSendsClientsAway5A(t *testing.T) {
	onLogs(t, 3, func(s *stage) {
		s.Log(0).Lead(1)
		c := s.Client()
		s.ExpectSentAway(kvtest.OnlyLeadersAnswer, c.Ask(1, 1, kvtest.Append("x", "a")))
		s.Log(1).Follow(s.Log(0))
		write := c.Ask(1, 1, kvtest.Append("x", "a"))
		read := s.Client().Ask(1, 1, kvtest.Get("x"))
		s.ExpectSentAway(kvtest.OnlyLeadersAnswer, write, read)
		s.ExpectResult(kvtest.ResultsAreRight, c.Ask(0, 1, kvtest.Append("x", "a")), kvapi.Result{OK: true, Version: 1})
		s.Log(1).Follow(s.Log(0))
		s.Log(1).Lead(2)
		s.Log(2).Follow(s.Log(1))
		s.ExpectHints(2, 1)
		s.Log(2).Depose()
		s.ExpectHints(2, raftapi.Nobody)
		s.Log(2).Follow(s.Log(1))
		s.Kill(2)
		s.ExpectHints(2, 1)
	})
}

// A server replies Done to the request waiting for a command. It must do so even if the command is committed, and
// possibly executed, before Start returns.
func TestCommandIsCommittedAtOnce5A(t *testing.T) {
	onLogs(t, 1, func(s *stage) {
		s.Log(0).Lead(1)
		s.Client().Do(0, 1, kvtest.Append("x", "a")) // now the server has noticed that it is the leader
		s.ExpectDone(s.Client().Propose(0, 1, kvtest.Append("x", "a")))
		s.Log(0).CommitsAtOnce()
		for i := range 20 {
			asked := s.Client().Ask(0, 1, kvtest.Append("x", "a"))
			s.ExpectResult(kvtest.EveryCommandCounts, asked, kvapi.Result{OK: true, Version: int64(i) + 3})
		}
	})
}

// Commands from many clients (twenty, or hundreds) are committed together. Each client must get the result of its own
// command.
func TestManyClientsAtOnce5A(t *testing.T) {
	clients := simtest.Rarely(t, 500, 20)
	onLogs(t, 1, func(s *stage) {
		s.Log(0).Lead(1)
		s.Client().Do(0, 1, kvtest.Put("y", "")) // now the server has noticed that it is the leader
		var asked []*kvtest.Asked
		for range clients {
			asked = append(asked, s.Client().Ask(0, 1, kvtest.Append("x", "a")))
		}
		s.Settle()
		versions := make(map[kvapi.Version]*kvtest.Asked)
		for _, a := range asked {
			s.ExpectDone(a)
			v := s.Result(a).Version
			if v < 1 || v > kvapi.Version(clients) {
				s.Failf(kvtest.AnswersItsOwn, "%v, which replied version %d; expected a version from 1 to %d",
					a, v, clients)
			}
			if other := versions[v]; other != nil {
				s.Failf(kvtest.AnswersItsOwn, "%v and %v, which replied version %d to both", other, a, v)
			}
			versions[v] = a
		}
	})
}
