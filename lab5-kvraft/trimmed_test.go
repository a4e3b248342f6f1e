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

// A server executes some commands, takes a snapshot and trims them from its log. Clients retry those commands before
// and after the server restarts. On a second restart, MaxState is 0, but the server must still read its snapshot.
//
// In the second run, every command has its own client, and all of them retry after a restart. The snapshot must have
// the session of its very last command too.
func TestSnapshotRemembersWhatWasExecuted5B(t *testing.T) {
	onTrimmedLogs(t, 1, 1000, func(s *stage) {
		s.Tolerate = kvtest.AnySlip &^ kvtest.MissingIndex
		s.Log(0).Lead(1)
		a, b, c, d := s.Client(), s.Client(), s.Client(), s.Client()
		d.Do(0, 1, kvtest.Append("y", "d"))
		a.Do(0, 1, kvtest.Append("x", "a"))
		b.Do(0, 7, kvtest.Get("x"))
		c.Do(0, 3, kvtest.Swap("x", 9, "c"))
		s.Client().Do(0, 1, kvtest.Append("x", "\x00\nä\xff")) // values may contain any bytes
		s.FillUntilTrimmed(0, s.Log(0).Last())
		again := d.Again(0, 1, kvtest.Append("y", "d"))
		s.ExpectHeld(kvtest.ExactlyOnce, 0, "y", kvapi.Value{Value: "d", Version: 1})
		s.ExpectResult(kvtest.OldResponse, again, kvapi.Result{OK: true, Version: 1})
		s.Restart(0)
		s.ExpectHeld(kvtest.SnapshotOfExecuted, 0, "x", kvapi.Value{Value: "a\x00\nä\xff", Version: 2})
		s.Log(0).Lead(2)
		again = a.Again(0, 1, kvtest.Append("x", "a"))
		s.ExpectHeld(kvtest.ExactlyOnce, 0, "x", kvapi.Value{Value: "a\x00\nä\xff", Version: 2})
		s.ExpectResult(kvtest.OldResponse, again, kvapi.Result{OK: true, Version: 1})
		s.ExpectResult(kvtest.OldResponse, b.Ask(0, 7, kvtest.Get("x")), kvapi.Result{OK: true, Version: 1, Value: "a"})
		s.ExpectResult(kvtest.OldResponse, c.Ask(0, 3, kvtest.Swap("x", 9, "c")), kvapi.Result{Version: 1})

		s.Limit(0)
		s.Restart(0)
		s.ExpectHeld(kvtest.SnapshotOfExecuted, 0, "y", kvapi.Value{Value: "d", Version: 1})
	})
	onTrimmedLogs(t, 1, 1000, func(s *stage) {
		s.Tolerate = kvtest.AnySlip
		s.Log(0).Lead(1)
		var clients []*kvtest.Client
		at := 0 // the end of the snapshot
		for ; at == 0 && len(clients) < 400; at, _ = s.Log(0).Trimmed() {
			c := s.Client()
			c.Do(0, 1, kvtest.Append(fmt.Sprint("k", len(clients)), "a"))
			clients = append(clients, c)
			s.Sleep(20 * ms) // the server may check the size of its log at intervals
		}
		s.Restart(0)
		s.Log(0).Lead(2)
		for i, c := range slices.Backward(clients) {
			key := fmt.Sprint("k", i)
			again := c.Again(0, 1, kvtest.Append(key, "a"))
			if got := s.WaitForExecution(0).Data[key]; got.Version > 1 {
				s.Fail(kvtest.Rules.Broken(kvtest.ExactlyOnce,
					"server 0 executed Append(%s, %q), restarted from its snapshot up to index %d, and executed "+
						"the client's retry too, so %s is now %q", key, "a", at, key, got.Value).
					Because("A snapshot must contain the sessions as they are after its last command. Update the " +
						"session before you take the snapshot."))
			}
			s.ExpectResult(kvtest.OldResponse, again, kvapi.Result{OK: true, Version: 1})
		}
	})
}

// A follower is missing entries that the leader has discarded, so it receives a snapshot. The follower has a key that
// is not in the snapshot, and an outdated session. When it becomes the leader, it must recognise a retry of the
// client's last command.
//
// Server 2 runs with a MaxState of 0. It takes no snapshots, but must still install the one that it receives.
func TestSnapshotReplacesTheState5B(t *testing.T) {
	onTrimmedLogs(t, 3, 1000, func(s *stage) {
		s.Tolerate = kvtest.AnySlip &^ kvtest.MissingIndex
		s.Log(0).Lead(1)
		c := s.Client()
		c.Do(0, 1, kvtest.Put("x", "a"))
		c.Do(0, 2, kvtest.Put("y", "b"))
		s.Log(1).Follow(s.Log(0))
		s.ExpectHeld(kvtest.ResultsAreRight, 1, "x", kvapi.Value{Value: "a", Version: 1})
		c.Do(0, 3, kvtest.Delete("x"))
		c.Do(0, 4, kvtest.Append("y", "c"))
		s.FillUntilTrimmed(0, s.Log(0).Last())
		s.Log(1).Install(s.Log(0))
		s.ExpectHeld(kvtest.SnapshotReplaces, 1, "x", kvapi.Value{})
		s.ExpectHeld(kvtest.SnapshotReplaces, 1, "y", kvapi.Value{Value: "bc", Version: 2})
		s.ExpectSame(kvtest.SnapshotReplaces, 0, 1)

		s.Log(1).Lead(2)
		retry := c.Again(1, 4, kvtest.Append("y", "c"))
		s.ExpectHeld(kvtest.ExactlyOnce, 1, "y", kvapi.Value{Value: "bc", Version: 2})
		s.ExpectResult(kvtest.OldResponse, retry, kvapi.Result{OK: true, Version: 2})

		s.Limit(0)
		s.Restart(2)
		s.Log(2).Install(s.Log(0))
		s.ExpectHeld(kvtest.SnapshotReplaces, 2, "y", kvapi.Value{Value: "bc", Version: 2})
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
		s.Tolerate = kvtest.AnySlip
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
		s.ExpectSnapshot(0)
	})
}

// A server receives a snapshot and then becomes leader. Clients retry commands that were never in its log. It must
// reply with the results stored in the snapshot instead of executing the commands again. The snapshot is larger than
// the log size limit and contains unusual keys and values.
//
// In the other runs, sixty clients each send one random command. All keys are then deleted and possibly rewritten,
// and every client retries its command.
func TestInstalledSnapshotRemembers5B(t *testing.T) {
	onTrimmedLogs(t, 2, 1000, func(s *stage) {
		s.Tolerate = kvtest.AnySlip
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
			s.Tolerate = kvtest.AnySlip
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
		s.Tolerate = kvtest.AnySlip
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
		s.ExpectSnapshot(0)
	})
}
