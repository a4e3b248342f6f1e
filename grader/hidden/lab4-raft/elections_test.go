package raft_test

import (
	"slices"
	"testing"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// Three of seven servers are isolated, several times. The other four must elect a leader each time, and never may there
// be two leaders in a term. In the second run, the first timeouts of servers that start together must differ.
func TestManyElections4A(t *testing.T) {
	run(t, tolerant(options{Servers: 7}), func(c *cluster) {
		c.WaitForLeader()
		for range 5 {
			away := c.Any(3, c.All())
			c.Isolate(away...)
			c.WaitForLeaderAmong(c.Rest(away))
			c.Heal()
		}
		c.WaitForLeader()
	})
	// Because of the scripted server, this is skipped for a Raft with its own messages, which also has
	// its own timeouts.
	t.Run("the first timeouts", func(t *testing.T) {
		run(t, tolerant(options{Servers: 13, Played: nodes(12), Timing: distant}), func(c *cluster) {
			servers := c.Others(12)
			for _, p := range servers {
				c.Isolate(p)
			}
			began := func(p labrpc.NodeID) bool { return c.Term(p) > 0 }
			anyBegan := func() bool { return slices.ContainsFunc(servers, began) }
			c.WaitFor(rafttest.CandidateAsksAll, "the first election", rafttest.Patience*c.Timeout(), anyBegan)
			c.Sleep(50 * ms) // twelve random timeouts are so close in less than one of a billion runs
			allBegan := !slices.ContainsFunc(servers, func(p labrpc.NodeID) bool { return !began(p) })
			if allBegan {
				c.Fail(rafttest.Rules.Broken(rafttest.ElectionTimeouts,
					"twelve servers started their first elections within 50ms; "+
						"the first timeout must also be random between %v and %v",
					distant.ElectionMin, distant.ElectionMax).
					Because("With equal timeouts, the servers would start their elections at the same time and " +
						"split the votes again and again."))
			}
		})
	})
}

// Two of four servers are not a majority, and must not elect a leader.
func TestHalfIsNoMajority4A(t *testing.T) {
	run(t, tolerant(options{Servers: 4}), func(c *cluster) {
		old := c.WaitForLeader()
		half := c.Any(2, c.Others(old))
		c.Partition(half, c.Rest(half))
		c.ExpectNoLeader(half, 6)
		c.Heal()
		c.WaitForLeader()
	})
}

// As many followers crash as may, and restart after a long time. The leader must not change.
func TestLeaderStaysWhenFollowersDie4A(t *testing.T) {
	run(t, tolerant(options{Servers: 5}), func(c *cluster) {
		leader := c.WaitForLeader()
		term := c.Term(leader)
		for _, p := range c.Any(2, c.Others(leader)) {
			c.Crash(p)
			c.Idle(2)
			c.ExpectLeader(leader, term)
		}
		c.Idle(12)
		c.RestartAll()
		c.Idle(5)
		c.ExpectLeader(leader, term)
	})
}

// The messages of one follower are slow. This must not cause an election.
func TestSlowFollowerDisturbsNobody4A(t *testing.T) {
	run(t, tolerant(options{Servers: 3}), func(c *cluster) {
		leader := c.WaitForLeader()
		term := c.Term(leader)
		c.Slow(c.Any(1, c.Others(leader))[0], labrpc.Uniform(40*ms, 60*ms))
		c.Idle(6)
		c.ExpectLeader(leader, term)
	})
	// The heartbeats are so frequent that hundreds of calls to servers that are down have not returned.
	t.Run("brisk", func(t *testing.T) {
		run(t, tolerant(options{Servers: 5, Timing: brisk}), func(c *cluster) {
			leader := c.WaitForLeader()
			term := c.Term(leader)
			c.Crash(c.Any(2, c.Others(leader))...)
			c.Idle(20)
			c.ExpectLeader(leader, term)
		})
	})
}

// The leader's messages are lost, but it receives those of the others. They must elect a new leader, and the old one
// must follow it.
func TestLeaderIsNotHeard4A(t *testing.T) {
	run(t, tolerant(options{Servers: 3}), func(c *cluster) {
		old := c.WaitForLeader()
		for _, p := range c.Others(old) {
			c.Cut(old, p)
		}
		c.WaitForLeaderAmong(c.Others(old))
		c.Idle(1)
		c.ExpectNoLeader(c.Group(old), 1)
		c.Heal()
		c.WaitForLeader()
	})
}

// All messages are slow, but a round trip is much shorter than the election timeout. The leader must not change.
func TestLeaderStaysOnASlowNetwork4A(t *testing.T) {
	run(t, tolerant(options{Servers: 3, Link: labrpc.Link{Delay: labrpc.Uniform(10*ms, 25*ms)}}), func(c *cluster) {
		c.WaitForLeader()
		c.Idle(1)
		leader := c.WaitForLeader()
		term := c.Term(leader)
		c.Idle(6)
		c.ExpectLeader(leader, term)
	})
}

// Unusual times. Their ratios differ too. A server may check its timer every 50 ms, so ElectionMax must be at least
// 150 ms above ElectionMin. Otherwise all servers would become candidates at the same time, again and again.
var (
	distant = raftapi.Options{ElectionMin: 1000 * ms, ElectionMax: 2000 * ms, Heartbeat: 50 * ms}
	brisk   = raftapi.Options{ElectionMin: 50 * ms, ElectionMax: 200 * ms, Heartbeat: 10 * ms}
)

// A leader without new commands must send one heartbeat per interval and no other messages, for minutes or more than
// half an hour. All times are several times as long as usual, also those between the elections of a server that
// receives only one late vote of three.
func TestHeartbeats4A(t *testing.T) {
	slower := raftapi.Options{ElectionMin: 6000 * ms, ElectionMax: 9000 * ms, Heartbeat: 2000 * ms}
	long := options{Servers: 2, Timing: simtest.Rarely(t, slower, slow), Limits: simtest.Limits{Virtual: 2 * time.Hour}}
	run(t, tolerant(long), func(c *cluster) {
		leader := c.WaitForLeader()
		c.ExpectHeartbeats(leader, simtest.Rarely(t, 250.0, 100))
		before := c.Count()
		c.Sleep(10 * c.Heartbeat())
		c.ExpectAtLeast(rafttest.HeartbeatRate, c.Since(before).Requests, 4, "heartbeats were sent in ten intervals")
	})
	t.Run("one late vote", func(t *testing.T) {
		o := alone(3)
		o.Timing = slow
		run(t, tolerant(o), func(c *cluster) {
			c.Link(3, 0, labrpc.Link{Delay: labrpc.Fixed(450 * ms)})
			c.Peer(3).Answers(rafttest.Voting)
			began := c.Peer(1).WaitForElections(20)
			for i, at := range began[1:] {
				if took := at - began[i]; took < slow.ElectionMin*9/10 || took > slow.ElectionMax+slow.Heartbeat {
					c.Failf(rafttest.ElectionTimeouts,
						"server 0 started an election %v after the one before; its election timeouts are %v to %v",
						took, slow.ElectionMin, slow.ElectionMax)
				}
			}
		})
	})
}

// A leader, a follower and a candidate are killed. They must not send any more messages, and GetState must still return.
func TestKilledServersAreSilent4A(t *testing.T) {
	run(t, options{Servers: 5, Tolerate: rafttest.AnySlip &^ rafttest.ClosedChannel}, func(c *cluster) {
		leader := c.WaitForLeader()
		killed := c.Group(leader, c.Any(1, c.Others(leader))[0])
		c.Kill(killed...)
		c.ExpectSilence(killed...)
		c.WaitForLeader()
		c.ExpectGetStateReturns(killed[0])
	})
	t.Run("candidate", func(t *testing.T) {
		run(t, tolerant(alone(2)), func(c *cluster) {
			c.MakeCandidate(0, 1)
			c.Kill(0)
			c.ExpectSilence(0)
		})
	})
}
