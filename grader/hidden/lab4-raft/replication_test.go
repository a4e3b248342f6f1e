package raft_test

import (
	"fmt"
	"testing"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// A command must take no more than two requests to each follower.
func TestRequestsOfReplication4B(t *testing.T) {
	run(t, tolerant(options{Servers: 3}), func(c *cluster) {
		c.Commit(1)
		leader := c.WaitForLeader()
		before, began := c.Count(), c.Now()
		const commands = 12
		c.ProposeAt(leader, 2, 3, 4, 5, 6, 7)
		for i := range commands - 6 {
			c.Commit(10 + i)
		}
		took := c.Now() - began
		limit := 2*(2*commands) + 2*int64(took/c.Heartbeat()+1)
		what := fmt.Sprintf("requests were sent for %d commands in %v, with a heartbeat of %v",
			commands, took, c.Heartbeat())
		c.ExpectAtMost(rafttest.RPCBudget, c.Since(before).Requests, limit, what)
	})
}

// A follower of four servers is isolated for a long time, and must then receive all entries. The other three are a
// majority and must not wait for it.
func TestFollowerCatchesUp4B(t *testing.T) {
	run(t, tolerant(options{Servers: 4}), func(c *cluster) {
		c.Commit(101)
		away := c.Any(1, c.Others(c.WaitForLeader()))[0]
		c.Isolate(away)
		for range 4 {
			c.CommitAmong(c.Others(away), c.Next())
		}
		c.Idle(20)
		c.CommitAmong(c.Others(away), c.Next())
		c.Rejoin(away)
		c.CommitNext(3)
	})
}

// The logs of some servers end with dozens of different entries. The leader must find the last common one quickly. If
// it goes back by one entry at a time, it needs too many requests or too much time. (Raft §5.3)
// In the second run, the log of a follower is much shorter than that of a new leader, or empty.
func TestBackUpOverLongLogs4B(t *testing.T) {
	const many = 80
	run(t, tolerant(options{Servers: 5}), func(c *cluster) {
		c.Commit(c.Next())
		first := c.WaitForLeader()
		pair := c.Group(first, c.Any(1, c.Others(first))[0])
		three := c.Rest(pair)

		// Two servers have many entries, and the other three have many different ones.
		c.Partition(pair, three)
		c.ProposeAt(first, c.NextOnes(simtest.Rarely(t, 600, many))...)
		second := c.WaitForLeaderAmong(three)
		c.WaitForProposal(c.ProposeAt(second, c.NextOnes(many)...), three)

		// Two of the three have many more entries. The third one becomes the leader of the pair.
		// A leader that is cut off from the majority may soon step down, so it gets the commands
		// at once.
		third := c.Any(1, c.Rest(pair, c.Group(second)))[0]
		left := c.Rest(pair, c.Group(third))
		c.Partition(left)
		for _, command := range c.NextOnes(many) {
			c.TryPropose(second, command)
		}
		together := c.Rest(left)
		c.ExpectFastBackUp(pair, func() labrpc.NodeID {
			c.Partition(together)
			c.CommitAmong(together, c.Next())
			return third
		})
		c.WaitForProposal(c.ProposeAt(c.WaitForLeaderAmong(together), c.NextOnes(many)...), together)

		// All servers are connected again.
		c.ExpectFastBackUp(left, func() labrpc.NodeID {
			c.Heal()
			c.Commit(c.Next())
			return c.WaitForLeader()
		})
	})
	run(t, tolerant(options{Servers: 3}), func(c *cluster) {
		if simtest.Vary(t, true, false) {
			c.Commit(c.Next())
		}
		expectShortLogCatchesUp(c)
	})
}

// The log of a follower is much shorter than that of a new leader. There are three servers.
func expectShortLogCatchesUp(c *cluster) {
	leader := c.WaitForLeader()
	rest := c.Others(leader)
	c.Isolate(rest[0])
	c.WaitForProposal(c.ProposeAt(leader, c.NextOnes(120)...), c.Others(rest[0]))
	c.Crash(leader)
	c.ExpectFastBackUp(rest[:1], func() labrpc.NodeID {
		c.Rejoin(rest[0])
		c.CommitAmong(rest, c.Next())
		return rest[1]
	})
}

// Requests arrive twice, and replies late and out of order. No command may be lost or executed twice.
func TestRepeatedAndReorderedMessages4B(t *testing.T) {
	link := labrpc.Link{
		Delay:     labrpc.Uniform(1*ms, 10*ms),
		Duplicate: 0.5,
		Reorder:   0.3,
		ReorderBy: labrpc.Uniform(10*ms, 60*ms),
	}
	run(t, tolerant(options{Servers: 3, Link: link}), func(c *cluster) {
		clients := c.StartClients(2)
		c.Idle(5)
		executed := clients.Stop()
		c.SetLinks(rafttest.Good)
		c.Commit("last")
		c.ExpectExecuted(executed...)
	})
}

// The leader receives no messages, but the others receive its requests. They store its command, but it must not execute
// it, because it cannot know this.
func TestLeaderHearsNothing4B(t *testing.T) {
	run(t, tolerant(options{Servers: 3}), func(c *cluster) {
		c.Commit(1)
		leader := c.WaitForLeader()
		for _, p := range c.Others(leader) {
			c.Cut(p, leader)
		}
		c.ProposeAt(leader, 2)
		c.Idle(0.4)
		c.ExpectNotExecuted(rafttest.CommitRule, 2)
		c.Heal()
		c.Commit(3)
	})
}

// A follower receives nothing from the leader, but the leader receives its messages. The others must continue, and all
// must when the connection is repaired. If the follower becomes the leader, it receives no reply of the old one, so it
// cannot know the old one's log.
func TestFollowerHearsNothing4B(t *testing.T) {
	run(t, tolerant(options{Servers: 5}), func(c *cluster) {
		c.Commit(1)
		leader := c.WaitForLeader()
		deaf := c.Any(1, c.Others(leader))[0]
		c.Cut(leader, deaf)
		c.Idle(3)
		c.CommitFor(c.Others(leader, deaf), 2)
		c.Heal()
		c.Commit(3)
	})
}

// A follower is slow. The others must not wait for it, and it must receive all entries.
func TestSlowFollower4B(t *testing.T) {
	run(t, tolerant(options{Servers: 3}), func(c *cluster) {
		c.Commit(1)
		leader := c.WaitForLeader()
		slow := c.Any(1, c.Others(leader))[0]
		c.SlowDown(slow, 250*ms)
		c.CommitQuickly(c.Group(leader), 10, c.Quick(10))
		c.Idle(2)
		c.Slow(slow, labrpc.Fixed(0)) // a leader may stop waiting for a reply after an election timeout
		c.Commit(c.Next())
	})
}

// After a partition, the old leader in the minority and a new one in the majority accept commands. Only those of the
// majority may be executed. All times are as usual or several times as long, or a reply takes longer than
// three heartbeat intervals.
func TestTwoLeadersTakeCommands4B(t *testing.T) {
	timing := simtest.Vary(t, raftapi.Options{}, distant, slow)
	far := simtest.Vary(t, false, true, false)
	run(t, tolerant(options{Servers: 5, Timing: timing}), func(c *cluster) {
		if far {
			// A Raft with its own messages keeps its own timeouts, which may be much shorter.
			c.SetLinks(labrpc.Link{Delay: labrpc.Fixed(min(90*ms, c.Timeout()*9/200))})
		}
		c.Commit(1)
		old := c.WaitForLeader()
		minority := c.Group(old, c.Any(1, c.Others(old))[0])
		c.Partition(minority, c.Rest(minority))
		c.ProposeAt(old, 11, 12, 13)
		c.WaitForLeaderAmong(c.Rest(minority))
		c.CommitAmong(c.Rest(minority), 21)
		c.CommitAmong(c.Rest(minority), 22)
		c.Heal()
		c.Commit(23)
		c.ExpectNotExecuted(rafttest.CommitRule, 11, 12, 13)
	})
}

// The services are slow and call their servers between two commands. The servers must not wait for them: no lock may be
// held while a command is passed on, and many commands may be waiting.
func TestSlowServices4B(t *testing.T) {
	run(t, tolerant(options{Servers: 3, ServiceTime: 3 * ms}), func(c *cluster) {
		leader := c.WaitForLeader()
		term := c.Term(leader)
		last := c.ProposeAt(leader, c.NextOnes(simtest.Rarely(t, 600, 280))...)
		c.Idle(0.2)
		c.FromService(leader, "Start", func() { last = c.ProposeAt(leader, "more") })
		c.WaitForProposal(last, c.All())
		c.ExpectLeader(leader, term)
		c.ProposeAt(leader, c.NextOnes(20)...)
		c.Sleep(20 * ms)
		c.FromService(leader, "Kill", func() { c.Kill(leader) })
	})
	// A service needs seconds for a command. Its server waits and leaves none out.
	t.Run("for seconds", func(t *testing.T) {
		const serviceTime = 2500 * ms
		run(t, tolerant(options{Servers: 3, ServiceTime: serviceTime}), func(c *cluster) {
			last := c.ProposeAt(c.WaitForLeader(), 1, 2)
			c.Sleep(serviceTime) // the limit of the next step depends only on the election timeouts
			c.WaitForProposal(last, c.All())
			c.WaitForAgreement(1)
		})
	})
}
