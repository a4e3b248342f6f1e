package kvraft_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
)

// A server takes many snapshots and restarts several times, and another server receives some of the snapshots. Many
// commands are committed together before each restart. A snapshot must reflect exactly the commands up to its index.
func TestRestartsFromSnapshots5B(t *testing.T) {
	onTrimmedLogs(t, 2, 1200, func(s *stage) {
		s.Tolerate = kvtest.AnySlip
		m := make(kvtest.Model)
		a, b := s.Client(), s.Client()
		serial := int64(0)
		for life := 1; life <= 6; life++ {
			s.Log(0).Lead(2*life - 1)
			s.Log(0).Commit()
			s.WaitForExecution(0)
			for range 20 + s.Rand().IntN(20) {
				serial++
				command := s.AnyCommand(m)
				s.ExpectResult(kvtest.ResultsAreRight, a.Ask(0, serial, command), m.Execute(command))
			}
			once := kvtest.Append("once", "a")
			want := m.Execute(once)
			s.ExpectResult(kvtest.ResultsAreRight, b.Ask(0, serial, once), want)
			s.ExpectAll(kvtest.ResultsAreRight, 0, m)
			for range 20 + s.Rand().IntN(10) {
				s.Client().Ask(0, 1, kvtest.Append("together", "v"))
			}
			s.Settle()
			s.Log(1).Follow(s.Log(0))
			s.ExpectSame(kvtest.SnapshotReplaces, 0, 1)
			executed := s.WaitForExecution(1).Index
			s.Log(0).Commit()
			s.WaitForExecution(0)
			s.Settle()
			s.Restart(0)
			if at, _ := s.Log(0).Trimmed(); life%2 == 0 && at > executed {
				s.Log(1).CommitTo(at)
				s.ExpectSame(kvtest.SnapshotOfExecuted, 0, 1)
			}
			s.Log(0).Lead(2 * life)
			s.Log(0).Commit()
			s.ExpectResult(kvtest.OldResponse, b.Ask(0, serial, once), want)
			s.ExpectAll(kvtest.SnapshotOfExecuted, 0, m)
			if at, _ := s.Log(0).Trimmed(); at > 0 && life%2 == 0 {
				s.Log(1).Install(s.Log(0))
				s.ExpectSame(kvtest.SnapshotReplaces, 0, 1)
			}
		}
		s.FillUntilTrimmed(0, 1)
		s.ExpectAll(kvtest.SnapshotOfExecuted, 0, m)
		s.Log(1).Install(s.Log(0))
		s.ExpectSame(kvtest.SnapshotReplaces, 0, 1)
	})
}

// Three hundred commands with long values arrive, at a hundred per second. The log must stay short, even though the
// values add up to much more. Another server then follows the leader, and its log must stay short too. In the second
// run, a hundred commands are in the log before the first is executed. In the third run, the snapshot exceeds the
// limit but the log is short, so the server must not take a snapshot after every command.
func TestLogIsTrimmedUnderLoad5B(t *testing.T) {
	const maxState = 20000
	onTrimmedLogs(t, 2, maxState, func(s *stage) {
		s.Tolerate = kvtest.AnySlip
		s.Log(0).Lead(1)
		c := s.Client()
		put := func(serial int64) kvapi.Command { return kvtest.Put(fmt.Sprint(serial), strings.Repeat("v", 1000)) }
		for serial := int64(1); serial <= 300; serial++ {
			c.Do(0, serial, put(serial))
			s.Sleep(10 * time.Millisecond)
			s.ExpectTrimmed(0, 4*maxState)
		}
		s.Settle()
		s.ExpectTrimmed(0, 2*maxState)
		for serial := int64(301); serial <= 400; serial++ {
			asked := c.Propose(0, serial, put(serial))
			s.Log(1).Follow(s.Log(0)) // before the leader can delete the entry
			s.Log(1).Commit()
			s.Result(asked)
			s.ExpectTrimmed(1, 4*maxState)
		}
		s.Settle()
		s.ExpectTrimmed(1, 2*maxState)
		for serial := int64(401); serial <= 500; serial++ { // a read has an entry, too
			c.Do(0, serial, kvtest.Get(strings.Repeat("k", 1000)))
			s.ExpectTrimmed(0, 4*maxState)
		}
		s.ExpectSnapshot(0)
	})
	onTrimmedLogs(t, 1, maxState, func(s *stage) {
		s.Tolerate = kvtest.AnySlip
		s.Log(0).Lead(1)
		var puts []kvapi.Command
		for i := range 100 {
			puts = append(puts, kvtest.Put("x", fmt.Sprintf("%01000d", i)))
		}
		_, waiting := proposeInOrder(s, puts)
		s.Result(waiting[len(waiting)-1])
		s.Settle()
		s.ExpectTrimmed(0, 2*maxState)
	})
	onTrimmedLogs(t, 1, 5000, func(s *stage) {
		s.Tolerate = kvtest.AnySlip
		s.Log(0).Lead(1)
		s.ExpectFewSnapshots(0)
	})
}
