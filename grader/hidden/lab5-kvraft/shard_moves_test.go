package kvraft_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// A leader has Take in its log and is deposed. The next leader commits another step at the same index. The client
// must not get Done, because it would then delete the shard in its old group.
func TestLostStepIsNotDone5E(t *testing.T) {
	onGroups(t, 0, func(s *stage) {
		shard := kvapi.ShardOf("x")
		waits := s.Client().Propose(1, 1, kvtest.Step(kvapi.Take, shard, 1, ""))
		s.Log(0).Lead(2) // another server of group 1
		s.Client().Step(0, kvapi.Take, (shard+1)%kvapi.Shards, 1, "")
		s.Log(1).Follow(s.Log(0))
		s.WaitForExecution(1)
		s.ExpectNotDone(kvtest.AnswersItsOwn, waits)
	})
}

// A client has frozen a shard and crashed. The group must keep the contents, also when an old step arrives or the
// server restarts from a snapshot, and must not answer reads from them. Some keys and values are unusual, and each has
// another client, which repeats its command in the end. So do clients whose commands have failed, and would succeed now.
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
				"the second Freeze of move 7 returned OK = false, "+
					"although the group has frozen the shard and not deleted it since")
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

// No group has shard 0 yet. Commands on its keys must wait until a client has moved the shard to a group, also if
// another client has crashed during this move. Afterwards the clerks must not rely on the places that they remember,
// and find the shard also if a client has crashed after Take. In some runs there are eleven groups of one server.
func TestFirstMove5E(t *testing.T) {
	last := simtest.Vary(t, 2, 11, 2) // the number of the last group
	runGroups(t, last, options{Servers: simtest.Vary(t, 3, 1, 5), Clients: 2, NoHome: 1}, func(c *cluster) {
		x := kvtest.KeyIn(0, "x")
		a := c.User(0)
		early := a.Ask(kvtest.Append(x, "a"))
		c.Idle(2)
		c.ExpectOpen(kvtest.OneGroupServes, "no group has the shard", early)
		c.BreakMove(1, 0, last)
		late := c.User(1).Ask(kvtest.Append(x, "b"))
		c.Idle(2) // a clerk may complete the move
		c.User(1).Move(0, last)
		early.Wait()
		late.Wait()
		c.User(1).Get(x)
		c.User(1).Move(0, 1)
		a.Move(0, last)
		c.BreakMoveAfter(kvapi.Take, 1, 0, 1)
		c.User(1).Get(x)
	})
}

// A group that has never had a shard restarts from a snapshot. It must still refuse all commands.
// In the second run, a follower has a shard, and receives a snapshot in which the group has frozen it. The follower must
// refuse commands too, and keep the contents.
func TestGroupWithoutShards5E(t *testing.T) {
	onGroups(t, 1000, func(s *stage) {
		for range 100 {
			put := s.Client().Ask(1, 1, kvtest.Put("x", strings.Repeat("a", 50)))
			s.ExpectElsewhere(kvtest.OneGroupServes, put, "the group has no shard")
		}
		s.Restart(1)
		s.Log(1).Lead(2)
		put := s.Client().Ask(1, 1, kvtest.Put("x", "a"))
		s.ExpectElsewhere(kvtest.SnapshotHasShards, put, "the group has never had a shard, and has restarted")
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

// Shards move on a bad network. During each move the leader of the old or the new group crashes. No
// change may be lost or executed twice.
func TestShardsMoveOnABadNetwork5E(t *testing.T) {
	runGroups(t, 2, options{Clients: 3, Link: kvtest.Bad, KV: often}, func(c *cluster) {
		load := c.Begin(steady)
		for shard := range 4 {
			home, to := c.HomeOf(shard), 3-c.HomeOf(shard)
			moving := c.User(0).BeginMove(shard, to)
			c.Sleep(time.Duration(c.Rand().IntN(100)) * ms)
			down := c.WaitForLeader(c.Group([]int{home, to}[shard/2])...)
			c.Crash(down)
			c.Idle(3)
			c.Restart(down)
			c.Net().SetLinks(kvtest.Good) // the faults are over
			moving.Wait()
			c.Net().SetLinks(kvtest.Bad)
		}
		c.Net().SetLinks(kvtest.Good)
		load.Stop()
	})
}

// A client crashes after the first request of a move, in the next move after the second, and so on, until
// the move needs no more requests. Another client must complete each move, or move the shard back.
func TestMoverCrashesAtEachStep5E(t *testing.T) {
	runGroups(t, 2, options{Clients: 3}, func(c *cluster) {
		load := c.Begin(kvtest.Load{Clients: 4, Keys: 12, Think: 40 * ms, Hosts: []int{1, 2}})
		for request := 1; ; request++ {
			moving := c.User(0).BeginMove(0, 2)
			crashed := c.Net().CrashAt(c.Host(0), labrpc.AfterRequest("KV.Do", request))
			if moving.WaitOr(crashed) {
				break
			}
			c.Net().Restart(c.Host(0))
			c.Idle(1) // the last request may still be executed
			c.User(1).Move(0, 1+request%2)
			c.User(1).Append(kvtest.KeyIn(0, "x")) // the group must have the shard
			c.User(1).Move(0, 1)
		}
		c.Net().CancelCrash(c.Host(0))
		load.Stop()
	})
}

// Two clients move the same shard to different groups at the same time. Every second time the first one
// is cut off in the middle of its move, and continues when the shard has moved on. No change may be lost
// or executed twice.
func TestTwoMoversAtOnce5E(t *testing.T) {
	runGroups(t, 2, options{Clients: 3}, func(c *cluster) {
		load := c.Begin(kvtest.Load{Clients: 4, Keys: 12, Think: 40 * ms, Hosts: []int{1, 2}})
		one, other := c.User(0), c.User(1)
		for i := range 8 {
			shard := i / 2
			late := one.BeginMove(shard, 3-c.HomeOf(shard))
			late.WaitForRequests(1 + i)
			if i%2 == 1 {
				c.Split(c.Host(0))
				other.BeginMove(shard, 3-c.HomeOf(shard)).Wait()
			}
			other.BeginMove(shard, c.HomeOf(shard)).Wait()
			c.Heal()
			late.Wait()
		}
		load.Stop()
	})
}

// All servers of group 1 restart, and nobody moves a shard. Their new leader does not commit the log before a new
// entry, but the shards must be served all the same. (Raft §5.4.2)
func TestGroupRestarts5E(t *testing.T) {
	runGroups(t, 2, options{Clients: 1, KV: kvapi.Options{MaxState: 1 << 20}}, func(c *cluster) {
		k := c.User(0)
		x := kvtest.KeyIn(0, "x")
		k.Put(x, "a")
		c.Crash(c.Group(1)...)
		c.Restart(c.Group(1)...)
		k.Append(x)
	})
}

// A client has read the place of a shard. Before its next request arrives, another client moves the shard.
// Then the same happens before the last request of a move, and the place becomes the same as before. No change
// may be lost.
//
// In some runs, the other client is faster twelve times in a row. Move must not give up.
func TestPlaceHasChanged5E(t *testing.T) {
	runGroups(t, 3, options{Clients: 3}, func(c *cluster) {
		load := c.Begin(kvtest.Load{Clients: 4, Keys: 12, Think: 40 * ms, Hosts: []int{1, 2}})
		delay := func() {
			for _, p := range c.Group(0) {
				c.Net().SetLink(c.Host(0), p, labrpc.Link{Delay: labrpc.Fixed(200 * ms)})
			}
		}
		for shard := range 4 {
			delay()
			late := c.User(0).BeginMove(shard, 1+c.HomeOf(shard)%3)
			late.WaitForRequests(2)
			c.User(1).BeginMove(shard, 1+(c.HomeOf(shard)+shard%2)%3).Wait() // to the same group or to the third one
			c.Net().SetLinks(kvtest.Good)
			late.Complete()
		}
		shard, home := 4, c.HomeOf(4)
		late := c.User(0).BeginMove(shard, 1)
		late.WaitForRequests(5)
		delay()
		c.User(1).BeginMove(shard, home).Wait()
		c.BreakMove(1, shard, 1)
		c.Net().SetLinks(kvtest.Good)
		late.Wait()
		c.User(1).Move(shard, 1)
		c.User(1).Append(kvtest.KeyIn(shard, "x"))
		load.Stop()
	})
	if simtest.Rarely(t, true, false) {
		runGroups(t, 3, options{Clients: 2}, func(c *cluster) {
			c.User(0).Move(0, 2)
			for _, p := range c.Group(0) {
				c.Net().SetLink(c.Host(0), p, labrpc.Link{Delay: labrpc.Fixed(200 * ms)})
			}
			late := c.User(0).BeginMove(0, 1)
			for i := range 12 {
				late.WaitForRequests(min(1+i, 2)) // until it has read the place
				c.User(1).BeginMove(0, 3-i%2).Wait()
			}
			late.Complete()
		})
	}
}

// Group 1 gives a large shard away. Its servers must not keep the contents, also if the first client has
// crashed during the move.
func TestMovedShardIsForgotten5E(t *testing.T) {
	const size = 60_000
	runGroups(t, 2, options{Clients: 2, KV: kvapi.Options{MaxState: 4 << 10}}, func(c *cluster) {
		k := c.User(0)
		for i := range 4 {
			k.Put(kvtest.KeyIn(0, fmt.Sprint("large", i, ".")), strings.Repeat("x", size/4))
		}
		c.BreakMove(1, 0, 2)
		c.User(1).Move(0, 2)
		for range 150 {
			k.Put(kvtest.KeyIn(2, "x"), strings.Repeat("y", 100))
		}
		c.ExpectSmall(kvtest.ShardIsForgotten, 1, size/2, "all large values have moved to group 2")
	})
}
