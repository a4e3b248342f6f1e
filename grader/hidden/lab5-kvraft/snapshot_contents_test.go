package kvraft_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc/simtest"
)

// A server receives a snapshot and then becomes leader. Clients retry commands that were never in its log. It must
// reply with the results stored in the snapshot instead of executing the commands again. The snapshot is larger than
// the log size limit and contains unusual keys and values.
//
// In the other runs, sixty clients each send one random command. All keys are then deleted and possibly rewritten,
// and every client retries its command.
func TestInstalledSnapshotRemembers5B(t *testing.T) {
	onTrimmedLogs(t, 2, 1000, func(s *stage) {
		s.Log(0).Lead(1)
		a, b := s.Client(), s.Client()
		a.Do(0, 1, kvtest.Append("x", "a"))
		b.Do(0, 1, kvtest.Delete("x"))
		s.Client().Do(0, 1, kvtest.Append("x", "b"))
		for range simtest.Rarely(t, 1100, 250) { // the first clients are silent meanwhile
			s.Client().Do(0, 1, kvtest.Put("y", "z"))
		}
		for _, text := range simtest.Texts() {
			s.Client().Do(0, 1, kvtest.Append("y"+text, text))
			if text != "x" {
				s.Client().Do(0, 1, kvtest.Put(text, text))
			}
		}
		read := []string{"\xff\xfe", slices.MaxFunc(simtest.Texts(), func(a, b string) int { return len(a) - len(b) })}
		readers := []*kvtest.Client{s.Client(), s.Client()}
		for i, text := range read {
			readers[i].Do(0, 1, kvtest.Get(text))
		}
		s.FillUntilTrimmed(0, s.Log(0).Last())
		s.Log(1).Install(s.Log(0))
		s.ExpectHeld(kvtest.SnapshotOfExecuted, 1, "x", kvapi.Value{Value: "b", Version: 1})
		s.ExpectSame(kvtest.SnapshotReplaces, 0, 1)
		s.Log(1).Lead(2)
		first := a.Again(1, 1, kvtest.Append("x", "a"))
		second := b.Again(1, 1, kvtest.Delete("x"))
		s.ExpectHeld(kvtest.ExactlyOnce, 1, "x", kvapi.Value{Value: "b", Version: 1})
		s.ExpectResult(kvtest.OldResponse, first, kvapi.Result{OK: true, Version: 1})
		s.ExpectResult(kvtest.OldResponse, second, kvapi.Result{OK: true})
		for i, text := range read {
			again := readers[i].Ask(1, 1, kvtest.Get(text))
			s.ExpectResult(kvtest.OldResponse, again, kvapi.Result{OK: true, Value: text, Version: 1})
		}
	})
	for _, last := range [][]kvapi.Op{{kvapi.Delete}, {kvapi.Delete, kvapi.Put}} {
		onTrimmedLogs(t, 2, 1000, func(s *stage) {
			s.Log(0).Lead(1)
			m := make(kvtest.Model)
			var repeat []func()
			do := func(command kvapi.Command) {
				c, want := s.Client(), m.Execute(command)
				c.Do(0, 1, command)
				repeat = append(repeat, func() { s.ExpectResult(kvtest.OldResponse, c.Ask(1, 1, command), want) })
			}
			for range 60 {
				do(s.AnyCommand(m))
			}
			s.Log(1).Follow(s.Log(0))
			s.WaitForExecution(1)
			for _, key := range slices.Sorted(maps.Keys(m)) {
				for _, op := range last {
					do(kvapi.Command{Op: op, Key: key})
				}
			}
			reader := s.Client()
			end := s.Log(0).Last()
			for serial := range int64(20) { // fills the log, but adds no key
				reader.Do(0, serial+1, kvtest.Get(strings.Repeat("k", 500)))
				s.Sleep(100 * time.Millisecond)
			}
			if at, _ := s.Log(0).Trimmed(); at < end {
				return // another test is about the length of the log
			}
			s.Log(1).Install(s.Log(0))
			s.ExpectSame(kvtest.SnapshotReplaces, 0, 1)
			s.Log(1).Lead(2)
			for _, f := range repeat {
				f()
			}
		})
	}
}

// Three requests are waiting at a deposed leader when it receives a snapshot. The first request's command is covered
// by the snapshot, so it never arrives through the log, but the server must still reply. The second request's command
// was never committed. For the third request, the snapshot has a later result from the same client.
func TestSnapshotHasWhatAClientWaitsFor5B(t *testing.T) {
	onTrimmedLogs(t, 2, 1000, func(s *stage) {
		s.Log(0).Lead(1)
		c, other, third := s.Client(), s.Client(), s.Client()
		other.Do(0, 1, kvtest.Append("y", "b"))
		waits := c.Propose(0, 1, kvtest.Append("x", "a"))
		earlier := third.Propose(0, 1, kvtest.Append("z", "a"))
		s.Log(1).Follow(s.Log(0))
		lost := other.Propose(0, 2, kvtest.Append("y", "c"))
		s.Log(1).Lead(2)
		third.Do(1, 1, kvtest.Append("z", "a"))
		third.Do(1, 2, kvtest.Append("z", "b"))
		s.FillUntilTrimmed(1, s.Log(1).Last())
		s.Log(0).Install(s.Log(1))
		s.ExpectSentAway(kvtest.AnswersAfterExecution, lost)
		s.ExpectReleased(waits, kvapi.Result{OK: true, Version: 1})
		s.ExpectReleased(earlier, kvapi.Result{OK: true, Version: 1})
		s.Log(0).Lead(3)
		s.ExpectResult(kvtest.OldResponse, c.Ask(0, 1, kvtest.Append("x", "a")), kvapi.Result{OK: true, Version: 1})
		s.ExpectHeld(kvtest.ExactlyOnce, 0, "x", kvapi.Value{Value: "a", Version: 1})
	})
}

// A server takes many snapshots and restarts several times, and another server receives some of the snapshots. Many
// commands are committed together before each restart. A snapshot must reflect exactly the commands up to its index.
// On the last restart, MaxState is 0, but the server must still read its snapshot.
func TestRestartsFromSnapshots5B(t *testing.T) {
	onTrimmedLogs(t, 2, 1200, func(s *stage) {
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

		s.Limit(0)
		s.Restart(0)
		s.Log(0).Lead(13)
		s.Log(0).Commit()
		s.ExpectAll(kvtest.SnapshotOfExecuted, 0, m)
	})
}

// Three hundred commands with long values arrive, at a hundred per second. The log must stay short, even though the
// values add up to much more. Another server then follows the leader, and its log must stay short too. In the second
// run, a hundred commands are in the log before the first is executed. In the third run, the snapshot exceeds the
// limit but the log is short, so the server must not take a snapshot after every command.
func TestLogIsTrimmedUnderLoad5B(t *testing.T) {
	const maxState = 20000
	onTrimmedLogs(t, 2, maxState, func(s *stage) {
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
	})
	onTrimmedLogs(t, 1, maxState, func(s *stage) {
		s.Log(0).Lead(1)
		var last *kvtest.Asked
		for range 100 {
			last = s.Client().Propose(0, 1, kvtest.Put("x", strings.Repeat("v", 1000)))
		}
		s.Result(last)
		s.Settle()
		s.ExpectTrimmed(0, 2*maxState)
	})
	onTrimmedLogs(t, 1, 5000, func(s *stage) {
		s.Log(0).Lead(1)
		s.ExpectFewSnapshots(0)
	})
}

// One client reads a long value two hundred times, a second sends a failing CompareAndSwap with a much longer value,
// and a third deletes a hundred long keys. The snapshot must keep only each client's last result, and must not
// contain deleted keys.
func TestSnapshotHasOneResultOfAClient5B(t *testing.T) {
	const (
		length  = 200 // bytes of the value that is read
		reads   = 200
		deleted = 100  // keys
		most    = 8000 // bytes of the snapshot
	)
	onTrimmedLogs(t, 1, 2000, func(s *stage) {
		s.Log(0).Lead(1)
		c := s.Client()
		c.Do(0, 1, kvtest.Put("x", strings.Repeat("v", length)))
		s.Client().Do(0, 1, kvtest.Swap("x", 9, strings.Repeat("w", 2*most)))
		third := s.Client()
		for n := int64(1); n <= deleted; n++ {
			key := strings.Repeat(fmt.Sprintf("%02d", n%deleted), 50)
			third.Do(0, 2*n-1, kvtest.Put(key, ""))
			third.Do(0, 2*n, kvtest.Delete(key))
		}
		for serial := int64(2); serial <= reads; serial++ {
			c.Do(0, serial, kvtest.Get("x"))
		}
		s.FillUntilTrimmed(0, s.Log(0).Last())
		if _, size := s.Log(0).Trimmed(); size > most {
			s.Failf(kvtest.SnapshotIsSmall,
				"a client read a %d-byte value %d times, a CompareAndSwap with a %d-byte value failed, "+
					"and %d keys of 100 bytes were deleted. The only other key holds 50 bytes, "+
					"but server 0's snapshot is %d bytes; expected at most %d",
				length, reads, 2*most, deleted, size, most)
		}
	})
}
