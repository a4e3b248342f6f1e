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

// One follower loses contact with the leader and starts an election. The leader's lease relies on the other follower's
// last reply, so that follower must not vote. In the second run, it must not vote even after a crash and a restart.
func TestRestartedServerKeepsTheLease5C(t *testing.T) {
	run(t, leased(), func(c *cluster) {
		c.ExpectFastRead()
		for round := range 2 {
			leader := c.WaitForSteadyLeader()
			offClocks(c, leader)
			loyal, lost := c.Others(leader)[0], c.Others(leader)[1]
			before, _ := c.GetState(lost)
			for _, p := range c.Others(lost) { // with nobody to ask, even a server that uses PreVote becomes a candidate
				c.Net().Cut(p, lost)
				c.Net().Cut(lost, p)
			}
			watchState(c, lost, func(term raftapi.Term, _ bool) bool { return term > before })
			reads := c.Begin(readers)
			c.Net().Mend(loyal, lost)
			c.Net().Mend(lost, loyal)
			watchState(c, lost, func(_ raftapi.Term, elected bool) bool { return elected })
			c.Split(leader, c.Host(0))
			c.Press(1, kvtest.Put("k0", fmt.Sprint(round)), loyal, lost)
			c.Sleep(60 * ms)
			c.Heal()
			reads.Stop()
		}
	})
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

// watchState waits until a server's state satisfies a condition, but for no more than three election timeouts.
func watchState(c *cluster, server labrpc.NodeID, condition func(term raftapi.Term, isLeader bool) bool) {
	c.Await(3*c.Timeout(), func() bool { return condition(c.GetState(server)) })
}

// A leader that holds a lease must answer thousands of reads without sending extra messages. It must not wait for its
// followers' replies either. At the end, a deposed leader must not answer a read.
func TestLeasesSaveMessages5C(t *testing.T) {
	run(t, leased(), func(c *cluster) {
		c.ExpectFastRead()
		c.Begin(kvtest.Load{Clients: 2, Keys: 20, Ops: 30, Gets: 1}).Wait()
		c.ExpectFewMessages(kvtest.Load{Clients: 50, Keys: 20, Ops: 100, Gets: 100})
		c.ExpectReadFromLease()
		c.ReadFromDeposedLeader()
	})
}

// slowReplies delays all messages of the other servers to the leader.
func slowReplies(c *cluster, leader labrpc.NodeID, delay time.Duration) {
	for _, p := range c.Others(leader) {
		c.Net().SetLink(p, leader, labrpc.Link{Delay: labrpc.Fixed(delay)})
	}
}
