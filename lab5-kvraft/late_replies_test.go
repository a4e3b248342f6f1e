package kvraft_test

import (
	"fmt"
	"testing"
	"time"

	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// Replies to the leader are slow. The leader is cut off while some are still in flight, and the other servers elect a
// new leader. A client then reads from the old leader, which must not answer: the replies are for messages sent
// before the read, so they don't prove that it is still the leader. This also holds if an earlier read is still waiting
// for these replies, so the later read must not join its round of heartbeats.
//
// In the next runs, the old leader is reconnected just as the read arrives. The replies carry a later term, so they
// don't confirm anything either. Neither does a late reply to a snapshot, if the servers take snapshots.
func TestOldRepliesProveNothing5C(t *testing.T) {
	o := options{Servers: 3, Clients: 2, KV: fast}
	run(t, o, func(c *cluster) {
		c.ExpectFastRead()
		for round := range 3 {
			old := replaceLeaderUnnoticed(c, fmt.Sprint(round))
			c.Try(0, kvtest.Get("k0"), old)
			c.Sleep(time.Second)
			c.Heal()
			c.Net().SetLinks(kvtest.Good)
		}
		readDuringARound(c, 900*ms)
		readDuringARound(c, c.Timeout()-10*ms) // a leader may stop waiting for slower replies
	})
	run(t, o, func(c *cluster) {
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
	run(t, o, func(c *cluster) {
		for round := range 2 {
			old := replaceLeaderUnnoticed(c, fmt.Sprint(round))
			c.Heal()
			c.Net().SetLinks(kvtest.Good)
			c.Try(0, kvtest.Get("k0"), old)
			c.Sleep(time.Second)
		}
	})
	t.Run("snapshots", func(t *testing.T) {
		o.Timing.MaxDrift = simtest.Vary(t, 0, drift)
		run(t, withSnapshots(true, o), expectReadsWithALaggard)
	})
}

// readDuringARound delays the replies to the leader and starts a read. The leader is replaced while it waits for the
// replies to that read's heartbeats, and then receives a second read.
func readDuringARound(c *cluster, delay time.Duration) {
	old := c.WaitForSteadyLeader()
	c.Press(0, kvtest.Put("k0", "old"), c.Servers()...)
	for d := delay % (50 * ms); d <= delay; d += 50 * ms { // in small steps, like delayGradually
		for _, p := range c.Others(old) {
			c.Net().SetLink(p, old, labrpc.Link{Delay: labrpc.Fixed(d)})
		}
		c.Sleep(100 * ms)
	}
	c.Try(0, kvtest.Get("k0"), old)
	c.Sleep(60 * ms) // the read may wait for the next regular heartbeat
	cutOff(c, old)
	c.Press(1, kvtest.Put("k0", "new"), c.Others(old)...)
	c.Try(0, kvtest.Get("k0"), old)
	c.Sleep(time.Second)
	c.Heal()
	c.Net().SetLinks(kvtest.Good)
}

// replaceLeaderUnnoticed cuts off the leader while slow replies are on their way to it, and sets k0 at the next leader.
// It returns the old leader.
func replaceLeaderUnnoticed(c *cluster, value string) (old labrpc.NodeID) {
	old = c.WaitForSteadyLeader()
	c.Press(0, kvtest.Put("k0", "old"), c.Servers()...)
	delayGradually(c, old, c.Others(old))
	cutOff(c, old)
	c.Press(1, kvtest.Put("k0", value), c.Others(old)...)
	return old
}

// delayGradually raises the delay of some servers' messages to the leader until it is 900 ms. It takes small steps, so
// that replies keep arriving. After a sudden silence the leader could step down, which would hide a stale read.
func delayGradually(c *cluster, leader labrpc.NodeID, servers []labrpc.NodeID) {
	for delay := 50 * ms; delay <= 900*ms; delay += 50 * ms {
		for _, p := range servers {
			c.Net().SetLink(p, leader, labrpc.Link{Delay: labrpc.Fixed(delay)})
		}
		c.Sleep(100 * ms)
	}
}

// cutOff loses all later messages of the leader to the other servers.
func cutOff(c *cluster, leader labrpc.NodeID) {
	for _, p := range c.Others(leader) {
		c.Net().Cut(leader, p)
	}
}
