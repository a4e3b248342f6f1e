package kvraft_test

import (
	"fmt"
	"testing"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

const drift = 0.2

// leased is a service with leases. The election timeouts of server 0 vary little and the network is fast,
// so that it is elected soon after the lease of another leader ends.
func leased() options {
	return options{
		Servers: 3,
		Clients: 2,
		KV:      fast,
		Timing:  raftapi.Options{ElectionMin: 150 * ms, ElectionMax: 165 * ms, Heartbeat: 40 * ms, MaxDrift: drift},
		Link:    labrpc.Link{Delay: labrpc.Uniform(200*time.Microsecond, 500*time.Microsecond)},
	}
}

// readers are clients that read without pausing.
var readers = kvtest.Load{Clients: 2, Keys: 1, Think: ms, Gets: 100, Hosts: []int{0}}

// offClocks makes the clock of one server as slow as allowed, and all others as fast.
func offClocks(c *cluster, slow labrpc.NodeID) {
	for _, p := range c.Servers() {
		c.SetDrift(p, drift)
	}
	c.SetDrift(slow, -drift)
}

// A leader with a slow clock is cut off, along with clients that read from it. The other servers elect a new leader
// and change the key. By then, the old leader's lease must have expired. Without a known bound on clock drift, there
// is no lease at all. In runs with five servers, one follower still replies to the old leader.
func TestLeaseEndsBeforeTheNextLeader5C(t *testing.T) {
	for _, name := range []string{"known", "unknown"} {
		t.Run(name, func(t *testing.T) {
			o := leased()
			o.Servers = simtest.Vary(t, 3, 5)
			if name == "unknown" {
				o.Servers = simtest.Vary(t, 5, 3)
				o.Timing.MaxDrift = 0
			}
			run(t, o, func(c *cluster) {
				c.ExpectFastRead()
				for round := range 4 {
					leader := c.WaitForLeader()
					offClocks(c, leader)
					reads := c.Begin(readers)
					c.Idle(1)
					minority := c.Minority(leader)
					c.Split(append(minority, c.Host(0))...)
					c.Press(1, kvtest.Put("k0", fmt.Sprint(round)), c.Others(minority...)...)
					c.Sleep(60 * ms)
					c.Heal()
					reads.Stop()
				}
			})
		})
	}
}

// Replies to the leader are slow. The leader is cut off while some are still in flight, and the other servers elect a
// new leader. The old leader's lease starts when it sends its last messages, not when the replies arrive.
func TestLeaseBeginsWithTheMessage5C(t *testing.T) {
	run(t, leased(), func(c *cluster) {
		c.ExpectFastRead()
		for round := range 4 {
			leader := c.WaitForLeader()
			offClocks(c, leader)
			reads := c.Begin(readers)
			slowReplies(c, leader, 60*ms)
			c.Idle(1)
			cutOff(c, leader)
			c.Press(1, kvtest.Put("k0", fmt.Sprint(round)), c.Others(leader)...)
			c.Sleep(60 * ms)
			c.Heal()
			c.Net().SetLinks(leased().Link)
			reads.Stop()
		}
	})
}

// slowReplies delays all messages of the other servers to the leader.
func slowReplies(c *cluster, leader labrpc.NodeID, delay time.Duration) {
	for _, p := range c.Others(leader) {
		c.Net().SetLink(p, leader, labrpc.Link{Delay: labrpc.Fixed(delay)})
	}
}

// cutOff loses all later messages of the leader to the other servers.
func cutOff(c *cluster, leader labrpc.NodeID) {
	for _, p := range c.Others(leader) {
		c.Net().Cut(leader, p)
	}
}

// A server replies to the leader, crashes and restarts. The leader's lease relies on that reply, so the server still
// must not vote for another candidate.
func TestRestartedServerKeepsTheLease5C(t *testing.T) {
	run(t, leased(), func(c *cluster) {
		c.ExpectFastRead()
		for round := range 4 {
			leader := c.WaitForLeader()
			offClocks(c, leader)
			reads := c.Begin(readers)
			c.Idle(1)
			loyal, lost := c.Others(leader)[0], c.Others(leader)[1]
			c.Net().Cut(leader, lost)
			c.Net().Cut(lost, leader)
			c.Sleep(148 * ms)
			c.Crash(loyal)
			c.Split(leader, c.Host(0))
			c.Restart(loyal)
			c.Press(1, kvtest.Put("k0", fmt.Sprint(round)), loyal, lost)
			c.Sleep(60 * ms)
			c.Heal()
			reads.Stop()
		}
	})
}

// A leader that holds a lease must answer thousands of reads without sending extra messages. At the end, a deposed
// leader must not answer a read.
func TestLeasesSaveMessages5C(t *testing.T) {
	run(t, leased(), func(c *cluster) {
		c.ExpectFastRead()
		c.Begin(kvtest.Load{Clients: 2, Keys: 20, Ops: 30, Gets: 1}).Wait()
		c.ExpectFewMessages(kvtest.Load{Clients: 50, Keys: 20, Ops: 100, Gets: 100})
		c.ReadFromDeposedLeader()
	})
}

// The leader crashes right after replying to a client. The next leader has the command in its log but may not yet
// know that it is committed. A read must still see it. If there is only one server, it restarts and becomes leader
// again. With several servers, the test ends with a read that a deposed leader must not answer.
func TestNewLeaderReadsWhatWasCommitted5C(t *testing.T) {
	for _, servers := range []int{simtest.Vary(t, 3, 5, 4), 1} {
		run(t, options{Servers: servers, Clients: 2, KV: fast}, func(c *cluster) {
			c.ExpectFastRead()
			for round := range 4 {
				leader := c.WaitForSteadyLeader()
				c.Press(0, kvtest.Put("x", fmt.Sprint(round)), leader)
				c.Crash(leader)
				if servers == 1 {
					c.Restart(leader)
					c.Press(1, kvtest.Get("x"), leader)
					continue
				}
				c.Press(1, kvtest.Get("x"), c.Others(leader)...)
				c.Restart(leader)
				c.Idle(2)
			}
			if servers > 1 {
				c.ReadFromDeposedLeader()
			}
		})
	}
}

// Replies to the leader are slow. The leader is cut off while some are still in flight, and the other servers elect a
// new leader. A client then reads from the old leader, which must not answer: the replies are for messages sent
// before the read, so they don't prove that it is still the leader.
//
// In the second run, the old leader is reconnected just as the read arrives. The replies carry a later term, so they
// don't confirm anything either.
func TestOldRepliesProveNothing5C(t *testing.T) {
	run(t, options{Servers: 3, Clients: 2, KV: fast}, func(c *cluster) {
		c.ExpectFastRead()
		for round := range 3 {
			leader := c.WaitForSteadyLeader()
			slowReplies(c, leader, 900*ms)
			c.Sleep(100 * ms)
			cutOff(c, leader)
			c.Press(1, kvtest.Put("k0", fmt.Sprint(round)), c.Others(leader)...)
			c.Try(0, kvtest.Get("k0"), leader)
			c.Sleep(time.Second)
			c.Heal()
			c.Net().SetLinks(kvtest.Good)
		}
	})
	run(t, options{Servers: 3, Clients: 2, KV: fast}, func(c *cluster) {
		for round := range 2 {
			old := c.WaitForSteadyLeader()
			c.Press(0, kvtest.Put("k0", "old"), old)
			c.Split(old, c.Host(0))
			c.WaitForLeader(c.Others(old)...)
			c.Press(1, kvtest.Put("k0", fmt.Sprint(round)), c.Others(old)...)
			c.Heal()
			c.Try(0, kvtest.Get("k0"), old)
			c.Idle(1)
		}
	})
}

// Servers restart one at a time while clients read, and each comes back with a different clock drift. No read may
// return a stale value.
//
// The other runs set MaxState but don't require snapshots. Reads must work when a snapshot has replaced the whole
// log, when the servers have restarted from it, and when a follower needs it. A late reply to a snapshot must not
// confirm a read, and a read waiting for its index must finish when the server receives a snapshot that covers that
// index.
func TestReadsWhileMachinesAreReplaced5C(t *testing.T) {
	run(t, leased(), func(c *cluster) {
		c.ExpectFastRead()
		load := c.Begin(kvtest.Load{Clients: 6, Keys: 3, Think: 25 * ms, Gets: 70})
		for p := range labrpc.NodeID(3) {
			c.Idle(3)
			c.Crash(p)
			c.Idle(2)
			c.SetDrift(p, drift*(2*c.Rand().Float64()-1))
			c.Restart(p)
		}
		c.Idle(4)
		load.Stop()
	})
	t.Run("snapshots", func(t *testing.T) {
		o := withSnapshots(true, options{Servers: simtest.Vary(t, 3, 3, 1), Clients: 2, KV: fast})
		o.Timing.MaxDrift = simtest.Vary(t, 0, drift)
		run(t, o, expectReadsAfterSnapshots)
		o.Servers = 3
		run(t, o, expectReadsWithALaggard)
		kvtest.OnLogs(t, constructors(), 2, o.KV, expectSnapshotEndsARead)
	})
}
