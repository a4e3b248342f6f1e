package kvraft_test

import (
	"testing"

	"distlabs/labrpc"
)

// The servers crash and restart one after the other. The service must remain linearizable: no acknowledged command may
// be lost or executed twice.
func TestOneAfterTheOtherCrashes5A(t *testing.T) {
	run(t, tolerant(options{Servers: 3, Clients: 2}), func(c *cluster) {
		load := c.Begin(few)
		for _, p := range c.Servers() {
			c.Crash(p)
			c.Idle(3)
			c.Restart(p)
			c.Idle(2)
		}
		load.Stop()
	})
}

// A majority of the servers go down for a while. No command may be acknowledged during that time, and the service
// must resume when they come back.
func TestMajorityIsAway5A(t *testing.T) {
	run(t, tolerant(options{Servers: 5, Clients: 2}), func(c *cluster) {
		load := c.Begin(few)
		c.Idle(4)
		leader := c.WaitForLeader()
		away := append(c.Others(leader)[:2:2], leader)
		c.Crash(away...)
		c.Idle(10)
		c.Restart(away...)
		load.Stop()
	})
}

// The disks are slow, so servers crash in the middle of writes. No acknowledged command may be lost.
func TestSlowDisks5A(t *testing.T) {
	o := tolerant(options{Servers: 3, Clients: 2, Disk: labrpc.Disk{Latency: labrpc.Uniform(10*ms, 40*ms)}})
	run(t, o, func(c *cluster) {
		load := c.Begin(few)
		for range 3 {
			c.Idle(5)
			p := labrpc.NodeID(c.Rand().IntN(3))
			c.Crash(p)
			c.Idle(1)
			c.Restart(p)
		}
		load.Stop()
	})
}

// A client node crashes with calls in progress, so those commands may or may not be executed. New clients on that
// node must not be mistaken for the old ones.
func TestClientsCrash5A(t *testing.T) {
	run(t, tolerant(options{Servers: 3, Clients: 2}), func(c *cluster) {
		load := c.Begin(few)
		for range 3 {
			c.Idle(2)
			for _, key := range []string{"k0", "k1", "k2"} {
				k := c.User(0)
				k.Ask(k.Token(key))
			}
			c.Sleep(4 * ms)
			c.CrashHost(0)
			c.User(0).Append("k1")
		}
		load.Stop()
	})
}
