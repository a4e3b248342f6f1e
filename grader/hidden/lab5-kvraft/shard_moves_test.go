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

// No group has shard 0 yet. Commands on its keys must wait until a client moves the shard to a group, even if another
// client crashed during that move. After that, clerks must not rely on cached placements, and must find the shard
// even if a client crashed after Take. Some runs use eleven single-server groups.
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

// Shards move over an unreliable network. During each move, the leader of either the old or the new group crashes. No
// write may be lost or executed twice.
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

// A client crashes after sending the first request of a move. In the next move, it crashes after the second request,
// and so on until there are no requests left. Each time, another client must finish the move or move the shard back.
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

// Two clients move the same shard to different groups at the same time. In every other round, the first client is cut
// off partway through, and resumes after the shard has moved on. No write may be lost or executed twice.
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

// All servers in group 1 restart, and nobody moves a shard. The new leader can't commit its log until it gets a new
// entry, but the group must still serve its shards. (Raft §5.4.2)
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

// A client reads a shard's placement, but another client moves the shard before the first client's next request
// arrives. This happens again just before the last request of a move, and the placement ends up with its earlier
// value. No write may be lost.
//
// In some runs, the other client wins the race twelve times in a row. Move must not give up.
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

// Group 1 gives away a large shard. Its servers must not keep the contents, even if the first client crashed during
// the move.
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
