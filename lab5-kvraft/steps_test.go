package kvraft_test

import (
	"strings"
	"testing"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// A command is logged after the entry that freezes its shard, but before that entry is executed. The group must
// reject this command, but execute the one logged just before the Freeze. Two requests are waiting for the rejected
// command and two clients for the Freeze, and all of them must get replies.
func TestShardFreezesInTheLog5E(t *testing.T) {
	onGroups(t, 0, func(s *stage) {
		shard := kvapi.ShardOf("x")
		mover, a, b := s.Client(), s.Client(), s.Client()
		mover.Step(1, kvapi.Take, shard, 1, "")
		a.Do(1, 1, kvtest.Put("x", "\x00ä"))
		early := a.Propose(1, 2, kvtest.Append("x", "\xff"))
		freeze := mover.Propose(1, 2, kvtest.Step(kvapi.Freeze, shard, 3, ""))
		late := b.Ask(1, 1, kvtest.Append("x", "b"))
		s.Settle()
		lateAgain := b.Ask(1, 1, kvtest.Append("x", "b"))
		secondFreeze := s.Client().Ask(1, 1, kvtest.Step(kvapi.Freeze, shard, 3, ""))
		s.Settle()
		s.Result(freeze)
		const reason = "its log entry comes after the entry that froze the shard"
		s.ExpectElsewhere(kvtest.OneGroupServes, late, reason)
		s.ExpectElsewhere(kvtest.OneGroupServes, lateAgain, reason)
		s.ExpectResult(kvtest.OneGroupServes, early, kvapi.Result{OK: true, Version: 2})
		contents := s.Result(secondFreeze).Value
		mover.Step(2, kvapi.Take, shard, 3, contents)
		s.ExpectHeld(kvtest.ShardIsComplete, 2, "x", kvapi.Value{Value: "\x00ä\xff", Version: 2})
		repeated := b.Ask(2, 1, kvtest.Append("x", "b"))
		s.ExpectResult(kvtest.RefusalIsNoResult, repeated, kvapi.Result{OK: true, Version: 3})
	})
}

// Two clients perform the steps of the same move, one after the other. Both must get the contents, but no step may
// take effect twice, even if it appears in the log twice with a command in between. A repeated Take must not bring
// back a deleted key either.
func TestStepsAreRepeated5E(t *testing.T) {
	onGroups(t, 0, func(s *stage) {
		shard := kvapi.ShardOf("x")
		one, two, a := s.Client(), s.Client(), s.Client()
		one.Step(1, kvapi.Take, shard, 1, "")
		a.Do(1, 1, kvtest.Append("x", "a"))
		one.Step(1, kvapi.Freeze, shard, 3, "") // and crashes
		frozen := two.Step(1, kvapi.Freeze, shard, 3, "")
		if !frozen.OK {
			s.Failf(kvtest.MovesEnd,
				"the second Freeze for move 3 returned OK = false, although the group still has the shard. "+
					"The client that sent the first Freeze may have crashed.")
		}
		take := kvtest.Step(kvapi.Take, shard, 3, frozen.Value)
		first := two.Propose(2, 2, take)
		between := a.Ask(2, 2, kvtest.Append("x", "b"))
		s.Settle()
		second := s.Client().Ask(2, 1, take)
		s.Settle()
		s.Result(first)
		s.ExpectResult(kvtest.ShardIsComplete, between, kvapi.Result{OK: true, Version: 2})
		s.Result(second)
		s.ExpectHeld(kvtest.StaleStepsAreIgnored, 2, "x", kvapi.Value{Value: "ab", Version: 2})
		s.ExpectIgnored(2, take, "x", true)
		a.Do(2, 3, kvtest.Delete("x"))
		s.ExpectIgnored(2, take, "x", true)
		two.Step(1, kvapi.Forget, shard, 3, "")
		s.ExpectIgnored(1, kvtest.Step(kvapi.Forget, shard, 3, ""), "x", false)
		if one.Step(1, kvapi.Freeze, shard, 3, "").OK {
			s.Failf(kvtest.StaleStepsAreIgnored,
				"the Freeze for move 3 returned OK = true, although the group had already deleted the shard. "+
					"The client would send an empty shard to the new group.")
		}
	})
}

// A shard moves away and back. Steps from earlier moves then arrive, both before and after the two groups restart
// from snapshots, and must have no effect. Another server that receives the snapshot must serve the shard, and must
// keep it if a stale Forget arrives while the shard is frozen.
func TestStaleSteps5E(t *testing.T) {
	onGroups(t, 2000, func(s *stage) {
		filled := kvapi.ShardOf("filled") // of FillUntilTrimmed
		s.Client().Step(1, kvapi.Take, filled, 1, "")
		s.Client().Step(2, kvapi.Take, filled, 1, "")
		shard := (filled + 1) % kvapi.Shards
		x := kvtest.KeyIn(shard, "x")
		mover, a := s.Client(), s.Client()
		mover.Step(1, kvapi.Take, shard, 1, "")
		a.Do(1, 1, kvtest.Put(x, "old"))
		old := mover.Step(1, kvapi.Freeze, shard, 3, "").Value
		mover.Step(2, kvapi.Take, shard, 3, old)
		mover.Step(1, kvapi.Forget, shard, 3, "")
		a.Do(2, 2, kvtest.Put(x, "new"))
		now := mover.Step(2, kvapi.Freeze, shard, 5, "").Value
		mover.Step(1, kvapi.Take, shard, 5, now)
		mover.Step(2, kvapi.Forget, shard, 5, "")
		sendStale := func() {
			for _, op := range []kvapi.Op{kvapi.Freeze, kvapi.Forget, kvapi.Take} {
				s.ExpectIgnored(1, kvtest.Step(op, shard, 3, old), x, true)
			}
			s.ExpectIgnored(1, kvtest.Step(kvapi.Take, shard, 1, ""), x, true)
			s.ExpectIgnored(2, kvtest.Step(kvapi.Take, shard, 3, old), x, false)
		}
		sendStale()
		for _, server := range []labrpc.NodeID{1, 2} {
			s.FillUntilTrimmed(server, s.Log(server).Last())
			s.Restart(server)
			s.Log(server).Lead(2)
		}
		want := kvapi.Result{OK: true, Version: 2, Value: "new"}
		s.ExpectResult(kvtest.SnapshotHasShards, s.Client().Ask(1, 1, kvtest.Get(x)), want)
		foreign := s.Client().Ask(1, 1, kvtest.Get(kvtest.KeyIn((shard+1)%kvapi.Shards, "x")))
		s.ExpectElsewhere(kvtest.SnapshotHasShards, foreign,
			"the group, which restarted from a snapshot, has never had the shard")
		sendStale()
		s.Log(0).Install(s.Log(1)) // another server of group 1
		s.Log(0).Lead(3)
		s.ExpectResult(kvtest.SnapshotHasShards, s.Client().Ask(0, 1, kvtest.Get(x)), want)

		s.Client().Step(0, kvapi.Freeze, shard, 7, "") // and the client crashes
		s.ExpectIgnored(0, kvtest.Step(kvapi.Forget, shard, 3, ""), x, false)
		if !s.Client().Step(0, kvapi.Freeze, shard, 7, "").OK {
			s.Failf(kvtest.StaleStepsAreIgnored,
				"the second Freeze for move 7 returned OK = false. "+
					"Only move 3's Forget has arrived since the first Freeze, "+
					"so the group must still have the contents.")
		}
	})
}

// Several clients have sent commands to both groups. When a shard moves, the new group must keep the newer of each
// client's two sessions, with its result. The old group must keep the session of a client that has used another shard.
func TestSessionsOfBothGroups5E(t *testing.T) {
	onGroups(t, 0, func(s *stage) {
		shard := kvapi.ShardOf("x")
		y, z := kvtest.KeyIn((shard+1)%kvapi.Shards, "y"), kvtest.KeyIn((shard+2)%kvapi.Shards, "z")
		mover, a, b, other := s.Client(), s.Client(), s.Client(), s.Client()
		mover.Step(1, kvapi.Take, shard, 1, "")
		mover.Step(2, kvapi.Take, kvapi.ShardOf(y), 1, "")
		a.Do(1, 1, kvtest.Append("x", "a"))
		a.Do(2, 2, kvtest.Append(y, "a"))
		b.Do(2, 1, kvtest.Append(y, "b"))
		b.Do(1, 2, kvtest.Append("x", "b"))
		reader, writer := s.Client(), s.Client() // the two sessions of each have different results
		reader.Do(2, 1, kvtest.Swap(y, 7, "c"))
		reader.Do(1, 2, kvtest.Get("x"))
		writer.Do(1, 1, kvtest.Get("x"))
		writer.Do(2, 2, kvtest.Swap(y, 7, "c"))
		mover.Step(1, kvapi.Take, kvapi.ShardOf(z), 1, "")
		other.Do(1, 1, kvtest.Append(z, "c"))
		contents := mover.Step(1, kvapi.Freeze, shard, 3, "").Value
		mover.Step(2, kvapi.Take, shard, 3, contents)
		s.ExpectHeld(kvtest.ShardIsComplete, 2, y, kvapi.Value{Value: "ab", Version: 2})
		again := []*kvtest.Asked{a.Again(2, 2, kvtest.Append(y, "a")), b.Again(2, 2, kvtest.Append("x", "b"))}
		s.ExpectHeld(kvtest.SessionsMoveAlong, 2, y, kvapi.Value{Value: "ab", Version: 2})
		s.ExpectHeld(kvtest.SessionsMoveAlong, 2, "x", kvapi.Value{Value: "ab", Version: 2})
		s.ExpectResult(kvtest.SessionsMoveAlong, again[0], kvapi.Result{OK: true, Version: 1})
		s.ExpectResult(kvtest.SessionsMoveAlong, again[1], kvapi.Result{OK: true, Version: 2})
		read := kvapi.Result{OK: true, Version: 2, Value: "ab"}
		s.ExpectResult(kvtest.SessionsMoveAlong, reader.Ask(2, 2, kvtest.Get("x")), read)
		s.ExpectResult(kvtest.SessionsMoveAlong, writer.Ask(2, 2, kvtest.Swap(y, 7, "c")), kvapi.Result{Version: 2})
		mover.Step(1, kvapi.Forget, shard, 3, "")
		other.Again(1, 1, kvtest.Append(z, "c"))
		s.ExpectHeld(kvtest.ExactlyOnce, 1, z, kvapi.Value{Value: "c", Version: 1})
	})
}

// After a shard moves, delayed copies of earlier commands reach both groups. Their clients have since used other
// shards. No command may be executed again, not even one that failed but would now succeed.
func TestLateCopiesAfterAMove5E(t *testing.T) {
	onGroups(t, 0, func(s *stage) {
		shard := kvapi.ShardOf("x")
		z := kvtest.KeyIn((shard+1)%kvapi.Shards, "z")
		empty := kvtest.KeyIn((shard+2)%kvapi.Shards, "y")
		mover, a, b, d := s.Client(), s.Client(), s.Client(), s.Client()
		for _, key := range []string{"x", z, empty} {
			mover.Step(1, kvapi.Take, kvapi.ShardOf(key), 1, "")
		}
		a.Do(1, 1, kvtest.Append("x", "a"))
		a.Do(1, 2, kvtest.Append(z, "a"))
		b.Do(1, 1, kvtest.Append(z, "b"))
		b.Do(1, 2, kvtest.Append("x", "b"))
		d.Do(1, 1, kvtest.Put(empty, "old"))
		d.Do(1, 2, kvtest.Delete(empty))
		failed, swap := s.Client(), kvtest.Swap(empty, 1, "swapped")
		failed.Do(1, 1, swap)
		move := func(shard int) {
			contents := mover.Step(1, kvapi.Freeze, shard, 3, "").Value
			mover.Step(2, kvapi.Take, shard, 3, contents)
			mover.Step(1, kvapi.Forget, shard, 3, "")
		}
		move(kvapi.ShardOf(empty))
		s.Client().Do(2, 1, kvtest.Put(empty, "new"))
		s.ExpectResult(kvtest.SessionsMoveAlong, d.Ask(2, 2, kvtest.Delete(empty)), kvapi.Result{OK: true})
		s.ExpectResult(kvtest.SessionsMoveAlong, failed.Ask(2, 1, swap), kvapi.Result{})
		s.ExpectHeld(kvtest.SessionsMoveAlong, 2, empty, kvapi.Value{Value: "new", Version: 1})

		move(shard)
		s.ExpectOld(kvtest.SessionsMoveAlong, a.Ask(2, 1, kvtest.Append("x", "a")), kvapi.Result{OK: true, Version: 1})
		repeated := b.Ask(2, 2, kvtest.Append("x", "b"))
		s.ExpectResult(kvtest.SessionsMoveAlong, repeated, kvapi.Result{OK: true, Version: 2})

		s.ExpectHeld(kvtest.SessionsMoveAlong, 2, "x", kvapi.Value{Value: "ab", Version: 2})
		s.ExpectOld(kvtest.ExactlyOnce, b.Ask(1, 1, kvtest.Append(z, "b")), kvapi.Result{OK: true, Version: 2})
		s.ExpectHeld(kvtest.ExactlyOnce, 1, z, kvapi.Value{Value: "ab", Version: 2})
	})
}

// A leader is deposed with a Take in its log, and the next leader commits a different step at the same index. The
// client must not get Done, because it would then delete the shard from the old group. The new leader must serve the
// shard only after the Take is sent again.
func TestLostStepIsNotDone5E(t *testing.T) {
	onGroups(t, 0, func(s *stage) {
		shard := kvapi.ShardOf("x")
		waits := s.Client().Propose(1, 1, kvtest.Step(kvapi.Take, shard, 1, ""))
		s.Log(0).Lead(2) // another server of group 1
		s.Client().Step(0, kvapi.Take, (shard+1)%kvapi.Shards, 1, "")
		s.Log(1).Follow(s.Log(0))
		s.WaitForExecution(1)
		s.ExpectNotDone(kvtest.AnswersItsOwn, waits)

		put := kvtest.Put("x", "a")
		s.ExpectElsewhere(kvtest.OneGroupServes, s.Client().Ask(0, 1, put), "the Take for the shard was never committed")
		s.Client().Step(0, kvapi.Take, shard, 1, "")
		s.ExpectResult(kvtest.OneGroupServes, s.Client().Ask(0, 1, put), kvapi.Result{OK: true, Version: 1})
	})
}

// A client freezes a shard and crashes. The group must keep the contents, even if a stale step arrives or the server
// restarts from a snapshot, but must not serve reads from them. Some keys and values are unusual. Each comes from a
// different client, which retries its command at the end. Clients whose commands failed, but would now succeed, also
// retry.
func TestFrozenShardIsKept5E(t *testing.T) {
	onGroups(t, 2000, func(s *stage) {
		shard := kvapi.ShardOf("x")
		mover, a := s.Client(), s.Client()
		mover.Step(1, kvapi.Take, shard, 1, "")
		mover.Step(1, kvapi.Take, kvapi.ShardOf("filled"), 1, "") // for FillUntilTrimmed
		a.Do(1, 1, kvtest.Put("x", "a"))
		m := make(kvtest.Model)
		var clients []*kvtest.Client
		command := func(text string) kvapi.Command { return kvtest.Append(kvtest.KeyIn(shard, text), text) }
		for i, text := range simtest.Texts() {
			clients = append(clients, s.Client())
			clients[i].Do(1, 1, command(text))
			m.Execute(command(text))
		}
		absent := kvtest.KeyIn(shard, "absent")
		failures := []kvapi.Command{kvtest.Get(absent), kvtest.Swap(absent, 1, "b"), kvtest.Delete(absent)}
		var failed []*kvtest.Client
		for i, command := range failures {
			failed = append(failed, s.Client())
			failed[i].Do(1, 1, command)
		}
		contents := mover.Step(1, kvapi.Freeze, shard, 3, "").Value
		mover.Step(2, kvapi.Take, shard, 3, contents)
		mover.Step(1, kvapi.Forget, shard, 3, "")
		contents = mover.Step(2, kvapi.Freeze, shard, 5, "").Value
		mover.Step(1, kvapi.Take, shard, 5, contents)
		mover.Step(2, kvapi.Forget, shard, 5, "")
		mover.Step(1, kvapi.Freeze, shard, 7, "")
		get := s.Client().Ask(1, 1, kvtest.Get("x"))
		s.ExpectElsewhere(kvtest.OneGroupServes, get, "the group has frozen the shard")

		other := s.Client()
		other.Step(1, kvapi.Forget, shard, 3, "") // a late copy
		s.FillUntilTrimmed(1, s.Log(1).Last())
		s.Restart(1)
		s.Log(1).Lead(2)
		frozen := other.Step(1, kvapi.Freeze, shard, 7, "")
		if !frozen.OK {
			s.Failf(kvtest.MovesEnd,
				"the second Freeze for move 7 returned OK = false, "+
					"although the group froze the shard and has not deleted it")
		}
		other.Step(2, kvapi.Take, shard, 7, frozen.Value)
		s.ExpectHeld(kvtest.ShardIsComplete, 2, "x", kvapi.Value{Value: "a", Version: 1})
		s.ExpectAll(kvtest.ShardIsComplete, 2, m)
		for i, text := range simtest.Texts() {
			clients[i].Again(2, 1, command(text))
		}
		s.ExpectAll(kvtest.SessionsMoveAlong, 2, m)
		s.Client().Do(2, 1, kvtest.Put(absent, "a"))
		for i, command := range failures {
			s.ExpectResult(kvtest.SessionsMoveAlong, failed[i].Ask(2, 1, command), kvapi.Result{})
		}
	})
}

// A group that has never had a shard restarts from a snapshot, and must still reject all commands. In the second run,
// a follower that has a shard receives a snapshot in which the shard is frozen. The follower must reject commands
// too, but keep the contents.
func TestGroupWithoutShards5E(t *testing.T) {
	onGroups(t, 1000, func(s *stage) {
		for range 100 {
			put := s.Client().Ask(1, 1, kvtest.Put("x", strings.Repeat("a", 50)))
			s.ExpectElsewhere(kvtest.OneGroupServes, put, "the group has no shards")
		}
		s.Restart(1)
		s.Log(1).Lead(2)
		put := s.Client().Ask(1, 1, kvtest.Put("x", "a"))
		s.ExpectElsewhere(kvtest.SnapshotHasShards, put, "the restarted group has never had a shard")
	})
	onGroups(t, 1000, func(s *stage) {
		filled := kvapi.ShardOf("filled") // of FillUntilTrimmed
		shard := (filled + 1) % kvapi.Shards
		x := kvtest.KeyIn(shard, "x")
		mover, a := s.Client(), s.Client()
		mover.Step(1, kvapi.Take, filled, 1, "")
		mover.Step(1, kvapi.Take, shard, 1, "")
		s.Log(0).Follow(s.Log(1)) // another server of group 1
		s.WaitForExecution(0)
		a.Do(1, 1, kvtest.Append(x, "a"))
		mover.Step(1, kvapi.Freeze, shard, 3, "")
		s.FillUntilTrimmed(1, s.Log(1).Last())
		s.Log(0).Install(s.Log(1))
		s.Log(0).Lead(2)
		put := s.Client().Ask(0, 1, kvtest.Put(x, "b"))
		s.ExpectElsewhere(kvtest.SnapshotHasShards, put, "it has received a snapshot in which the shard is frozen")

		contents := mover.Step(0, kvapi.Freeze, shard, 3, "").Value
		mover.Step(2, kvapi.Take, shard, 3, contents)
		s.ExpectHeld(kvtest.ShardIsComplete, 2, x, kvapi.Value{Value: "a", Version: 1})
		s.ExpectResult(kvtest.SessionsMoveAlong, a.Ask(2, 1, kvtest.Append(x, "a")), kvapi.Result{OK: true, Version: 1})
	})
}
