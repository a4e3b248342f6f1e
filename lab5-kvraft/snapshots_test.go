package kvraft_test

import (
	"testing"
	"time"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
)

// often makes servers take a snapshot every few commands.
var often = kvapi.Options{MaxState: 1 << 10}

// A hundred clients use forty keys, pausing between calls. Without the pauses, the servers would get twenty thousand
// commands per second of virtual time, which is too many for a Raft that sends and saves its whole log for every
// command.
func TestManyClientsAndSnapshots5B(t *testing.T) {
	run(t, tolerant(options{Servers: 3, Clients: 4, KV: kvapi.Options{MaxState: 12 << 10}}), func(c *cluster) {
		c.ExpectSnapshot()
		c.Begin(kvtest.Load{Clients: 100, Keys: 40, Ops: 15, Think: 400 * ms}).Wait()
	})
}

// A server is cut off while the others trim their logs. It then receives a snapshot, which also covers each client's
// last command.
func TestLaggardGetsASnapshot5B(t *testing.T) {
	run(t, tolerant(options{Servers: 3, Clients: 2, KV: often}), func(c *cluster) {
		away := c.Others(c.WaitForLeader())[0]
		c.Split(away)
		c.Begin(kvtest.Load{Clients: 4, Keys: 3, Ops: 30}).Wait()
		c.Heal()
		load := c.Begin(few)
		c.Idle(3)
		c.Crash(c.Others(away)[0])
		c.Idle(5)
		load.Stop()
		c.ExpectSnapshot()
	})
}

// Servers crash and restart from their snapshots.
func TestCrashesAndSnapshots5B(t *testing.T) {
	disk := labrpc.Disk{Latency: labrpc.Uniform(0, 8*ms)}
	run(t, tolerant(options{Servers: 3, Clients: 2, KV: often, Disk: disk}), func(c *cluster) {
		load := c.Begin(kvtest.Load{Clients: 6, Keys: 3, Think: 60 * ms})
		for range 3 {
			c.Idle(3)
			leader := c.WaitForLeader()
			c.Crash(leader)
			c.Idle(3)
			c.Restart(leader)
		}
		c.Restart(c.CrashAll()...)
		load.Stop()
		c.ExpectSnapshot()
	})
}

// The network loses and duplicates messages while servers take snapshots, crash and restart.
func TestBadNetworkAndSnapshots5B(t *testing.T) {
	run(t, tolerant(options{Servers: 3, Clients: 3, Link: kvtest.Bad, KV: often}), func(c *cluster) {
		load := c.Begin(kvtest.Load{Clients: 8, Keys: 3})
		for i := range 3 {
			c.Sleep(2 * time.Second)
			c.Crash(labrpc.NodeID(i % 3))
			c.Idle(1)
			c.Restart(labrpc.NodeID(i % 3))
		}
		c.Net().SetLinks(kvtest.Good)
		load.Stop()
		c.ExpectSnapshot()
	})
}
