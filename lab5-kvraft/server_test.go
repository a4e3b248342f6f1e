package kvraft_test

import (
	"testing"
	"time"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
)

// A leader replies only after a command has been committed and executed, even if this takes
// half a minute. (Raft §5.3)
func TestNoAnswerBeforeExecution5A(t *testing.T) {
	onLogs(t, 1, func(s *stage) {
		s.Log(0).Lead(1)
		asked := s.Client().Propose(0, 1, kvtest.Append("x", "a"))
		s.Sleep(30 * time.Second)
		s.ExpectNotDone(kvtest.AnswersAfterExecution, asked)
		s.ExpectResult(kvtest.ResultsAreRight, asked, kvapi.Result{OK: true, Version: 1})
		s.ExpectHeld(kvtest.ResultsAreRight, 0, "x", kvapi.Value{Value: "a", Version: 1})
	})
}

// Clients retry their commands after another client has changed all the keys. They must get the original results.
// (Raft §8)
func TestRepeatedCommandHasItsOldResult5A(t *testing.T) {
	onLogs(t, 1, func(s *stage) {
		s.Log(0).Lead(1)
		other := s.Client()
		other.Do(0, 1, kvtest.Put("x", "a"))
		other.Do(0, 2, kvtest.Put("y", "b"))
		other.Do(0, 3, kvtest.Put("z", "c"))
		commands := []kvapi.Command{
			kvtest.Get("x"), kvtest.Get("none"),
			kvtest.Put("x", "d"), kvtest.Append("x", "e"),
			kvtest.Swap("x", 3, "f"), kvtest.Swap("x", 3, "g"),
			kvtest.Delete("z"), kvtest.Delete("none"),
		}
		results := []kvapi.Result{
			{OK: true, Version: 1, Value: "a"}, {},
			{OK: true, Version: 2}, {OK: true, Version: 3},
			{OK: true, Version: 4}, {Version: 4},
			{OK: true}, {},
		}
		var clients []*kvtest.Client
		for i, command := range commands {
			c := s.Client()
			clients = append(clients, c)
			s.ExpectResult(kvtest.ResultsAreRight, c.Ask(0, 1, command), results[i])
		}
		for i, key := range []string{"x", "y", "z", "none"} {
			other.Do(0, int64(4+i), kvtest.Append(key, "h"))
		}
		expectHeld := func(rule string) {
			s.ExpectHeld(rule, 0, "x", kvapi.Value{Value: "fh", Version: 5})
			s.ExpectHeld(rule, 0, "z", kvapi.Value{Value: "h", Version: 1})
			s.ExpectHeld(rule, 0, "none", kvapi.Value{Value: "h", Version: 1})
		}
		expectHeld(kvtest.ResultsAreRight)
		var again []*kvtest.Asked
		for i, command := range commands {
			again = append(again, clients[i].Again(0, 1, command))
		}
		expectHeld(kvtest.ExactlyOnce)
		for i := range commands {
			s.ExpectResult(kvtest.OldResponse, again[i], results[i])
		}
	})
}

// The leader executes a command, but its reply is lost. The client retries with the next leader, which already
// executed the command as a follower. Another client retries a command that failed but would now succeed.
func TestNewLeaderKnowsWhatWasExecuted5A(t *testing.T) {
	onLogs(t, 2, func(s *stage) {
		s.Log(0).Lead(1)
		c, failed := s.Client(), s.Client()
		failed.Do(0, 1, kvtest.Swap("x", 1, "b"))
		c.Do(0, 1, kvtest.Append("x", "a"))
		s.Log(1).Follow(s.Log(0))
		s.ExpectHeld(kvtest.ResultsAreRight, 1, "x", kvapi.Value{Value: "a", Version: 1})
		s.Log(1).Lead(2)
		again := c.Again(1, 1, kvtest.Append("x", "a"))
		s.ExpectHeld(kvtest.ExactlyOnce, 1, "x", kvapi.Value{Value: "a", Version: 1})
		s.ExpectResult(kvtest.OldResponse, again, kvapi.Result{OK: true, Version: 1})
		s.ExpectResult(kvtest.OldResponse, failed.Ask(1, 1, kvtest.Swap("x", 1, "b")), kvapi.Result{})
	})
}

// Two clients use the same serials.
func TestSerialsAreAClientsOwn5A(t *testing.T) {
	onLogs(t, 1, func(s *stage) {
		s.Log(0).Lead(1)
		a, b := s.Client(), s.Client()
		s.ExpectResult(kvtest.ResultsAreRight, a.Ask(0, 1, kvtest.Append("x", "a")), kvapi.Result{OK: true, Version: 1})
		s.ExpectResult(kvtest.ExactlyOnce, b.Ask(0, 1, kvtest.Append("x", "b")), kvapi.Result{OK: true, Version: 2})
		s.ExpectResult(kvtest.OldResponse, a.Ask(0, 1, kvtest.Append("x", "a")), kvapi.Result{OK: true, Version: 1})
		s.ExpectHeld(kvtest.ExactlyOnce, 0, "x", kvapi.Value{Value: "ab", Version: 2})
	})
}

// A leader is deposed twice while requests are waiting. It must reply NotLeader, even though nothing else is
// committed.
func TestDeposedLeaderLetsClientsGo5A(t *testing.T) {
	onLogs(t, 1, func(s *stage) {
		for _, term := range []int{1, 3} {
			s.Log(0).Lead(term)
			a := s.Client().Propose(0, 1, kvtest.Append("x", "a"))
			b := s.Client().Propose(0, 1, kvtest.Append("y", "b"))
			s.Log(0).Depose()
			s.ExpectSentAway(kvtest.AnswersAfterExecution, a, b)
		}
	})
}
