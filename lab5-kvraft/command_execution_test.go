package kvraft_test

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
	"time"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc/simtest"
)

// Some entries have no command, because a leader may append no-ops. The commands that follow must still be executed
// and return their results.
func TestIndexesMayHaveGaps5A(t *testing.T) {
	onLogs(t, 2, func(s *stage) {
		s.Tolerate = kvtest.AnySlip &^ kvtest.MissingIndex
		s.Log(0).Lead(1)
		s.Log(0).Skip()
		c := s.Client()
		first := c.Ask(0, 1, kvtest.Append("x", "a"))
		s.ExpectResult(kvtest.EveryCommandCounts, first, kvapi.Result{OK: true, Version: 1})
		s.Log(0).Skip()
		s.Log(0).Skip()
		s.Log(1).Follow(s.Log(0))
		s.WaitForExecution(1)
		second := c.Ask(0, 2, kvtest.Append("x", "b"))
		s.ExpectResult(kvtest.EveryCommandCounts, second, kvapi.Result{OK: true, Version: 2})
		s.Log(1).Follow(s.Log(0))
		s.ExpectSame(kvtest.SameLogSameState, 0, 1)
	})
}

// Two clients send a CompareAndSwap with the same version before either is executed. Only one
// of them may succeed.
func TestSwapIsJudgedWhenExecuted5A(t *testing.T) {
	onLogs(t, 1, func(s *stage) {
		s.Tolerate = kvtest.AnySlip
		s.Log(0).Lead(1)
		s.Client().Do(0, 1, kvtest.Put("x", "a"))
		first := s.Client().Propose(0, 1, kvtest.Swap("x", 1, "b"))
		s.Settle()
		second := s.Client().Ask(0, 1, kvtest.Swap("x", 1, "c"))
		s.Settle()
		s.ExpectResult(kvtest.JudgedWhenExecuted, first, kvapi.Result{OK: true, Version: 2})
		s.ExpectResult(kvtest.JudgedWhenExecuted, second, kvapi.Result{Version: 2})
		s.ExpectHeld(kvtest.JudgedWhenExecuted, 0, "x", kvapi.Value{Value: "b", Version: 2})
	})
}

// A CompareAndSwap arrives before the key has the expected version. It must succeed, because the key reaches that
// version by the time the command is executed.
func TestSwapOfAVersionToCome5A(t *testing.T) {
	onLogs(t, 1, func(s *stage) {
		s.Tolerate = kvtest.AnySlip
		s.Log(0).Lead(1)
		put := s.Client().Propose(0, 1, kvtest.Put("x", "a"))
		s.Settle()
		swap := s.Client().Ask(0, 1, kvtest.Swap("x", 1, "b"))
		read := s.Client().Ask(0, 1, kvtest.Get("x"))
		s.Settle()
		s.ExpectResult(kvtest.JudgedWhenExecuted, put, kvapi.Result{OK: true, Version: 1})
		s.ExpectResult(kvtest.JudgedWhenExecuted, swap, kvapi.Result{OK: true, Version: 2})
		if got := s.Result(read).Version; got != 1 && got != 2 {
			s.Failf(kvtest.JudgedWhenExecuted,
				"a Get logged after a Put and next to a CompareAndSwap returned version %d; expected 1 or 2",
				got)
		}
	})
}

// One client sends 120 random commands, which must all return the right results. It then uses unusual keys and
// values, which may contain any bytes; all the keys are distinct. Finally, a client retries a Get for a long value
// that has since been deleted.
func TestResults5A(t *testing.T) {
	onLogs(t, 1, func(s *stage) {
		s.Tolerate = kvtest.AnySlip &^ kvtest.SharedMap
		s.Log(0).Lead(1)
		c, m := s.Client(), make(kvtest.Model)
		for serial := int64(1); serial <= 120; serial++ {
			command := s.AnyCommand(m)
			s.ExpectResult(kvtest.ResultsAreRight, c.Ask(0, serial, command), m.Execute(command))
			if serial%20 == 0 {
				s.ExpectHeld(kvtest.ResultsAreRight, 0, command.Key, m[command.Key])
			}
		}
		for i, text := range simtest.Texts() {
			command := kvtest.Put(text, text)
			s.ExpectResult(kvtest.ResultsAreRight, c.Ask(0, int64(121+i), command), m.Execute(command))
		}
		s.ExpectAll(kvtest.ResultsAreRight, 0, m)

		reader := s.Client()
		long := slices.MaxFunc(simtest.Texts(), func(a, b string) int { return cmp.Compare(len(a), len(b)) })
		want := reader.Do(0, 1, kvtest.Get(long))
		c.Do(0, 200, kvtest.Delete(long))
		s.ExpectResult(kvtest.OldResponse, reader.Ask(0, 1, kvtest.Get(long)), want)
	})
}

// A leader is deposed while 260 clients are waiting, and must reply to all of them. The next leader then commits
// their commands together. Both servers must execute them in log order and still remember the first client
// afterwards. In the second run, there is only one client, but it waits so long that its handler may have given up.
func TestCommandsAreExecutedInOrder5A(t *testing.T) {
	onLogs(t, 2, func(s *stage) { expectNextLeaderExecutes(s, 260, 0) })
	onLogs(t, 2, func(s *stage) { expectNextLeaderExecutes(s, 1, 26*time.Second) })
}

// expectNextLeaderExecutes fills a leader's log with appends, waits, and then lets the next leader commit them.
func expectNextLeaderExecutes(s *stage, entries int64, wait time.Duration) {
	s.Tolerate = kvtest.AnySlip
	s.Log(0).Lead(1)
	want := ""
	var commands []kvapi.Command
	for i := range entries {
		value := fmt.Sprintf("v%d ", i)
		commands = append(commands, kvtest.Append("x", value))
		want += value
	}
	clients, waiting := proposeInOrder(s, commands)
	s.Sleep(wait)
	s.Log(1).Follow(s.Log(0))
	s.Log(1).Lead(2)
	s.Log(0).Follow(s.Log(1))
	s.ExpectSentAway(kvtest.AnswersAfterExecution, waiting...)
	s.Log(1).Commit()
	s.Log(0).Follow(s.Log(1))
	for p := range s.Servers() {
		s.ExpectHeld(kvtest.ExecutesInOrder, p, "x", kvapi.Value{Value: want, Version: entries})
	}
	again := clients[0].Again(1, 1, commands[0])
	s.ExpectHeld(kvtest.ExactlyOnce, 1, "x", kvapi.Value{Value: want, Version: entries})
	s.ExpectResult(kvtest.OldResponse, again, kvapi.Result{OK: true, Version: 1})
}
