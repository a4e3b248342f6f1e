package kvraft_test

import (
	"testing"
	"time"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
)

// Over one minute, a leader executes eighty commands from many clients. Two other servers with different clocks
// execute the same log in one go. All servers must have the same state, even after the clients retry their last
// commands.
func TestSameLogSameState5A(t *testing.T) {
	const clients, commands = 40, 80
	onLogs(t, 3, func(s *stage) {
		s.Tolerate = kvtest.AnySlip &^ kvtest.MissingIndex
		s.Log(0).Lead(1)
		m := make(kvtest.Model)
		var all []*kvtest.Client
		for range clients {
			all = append(all, s.Client())
		}
		last := make([]*kvtest.Asked, clients)
		results := make([]kvapi.Result, clients)
		for serial := int64(1); serial <= commands; serial++ {
			i := s.Rand().IntN(clients)
			command := s.AnyCommand(m)
			last[i] = all[i].Ask(0, serial, command)
			results[i] = m.Execute(command)
			s.ExpectResult(kvtest.ResultsAreRight, last[i], results[i])
			s.Sleep(time.Duration(s.Rand().IntN(2000)) * time.Millisecond)
		}
		s.Net().SetClock(1, 24*time.Hour, 0.01)
		s.Log(1).Follow(s.Log(0))
		s.ExpectSame(kvtest.SameLogSameState, 0, 1)
		s.Net().SetClock(2, time.Hour, 0)
		s.Log(2).Follow(s.Log(0))
		s.ExpectSame(kvtest.SameLogSameState, 0, 2)

		s.Log(2).Lead(2)
		again := make([]*kvtest.Asked, clients)
		for i, a := range last {
			if a != nil {
				again[i] = all[i].Again(2, a.Command.Serial, a.Command)
			}
		}
		for _, p := range []labrpc.NodeID{0, 1} {
			s.Log(p).Follow(s.Log(2))
			s.ExpectSame(kvtest.SameLogSameState, p, 2)
		}
		for i, a := range again {
			if a != nil {
				s.ExpectResult(kvtest.OldResponse, a, results[i])
			}
		}
	})
}
