package kvraft_test

import (
	"testing"

	"distlabs/lab5-kvraft/kvtest"
	"distlabs/lab5-kvraft/txntest"
	"distlabs/labrpc"
)

// This file is yours: updates of the course do not change it, and its tests have no points.
// Copy the example, change its name, and change the network, the load or the faults. The name
// must begin with TestOwn and end with the part. This command runs the tests with 200 seeds:
//
//	go tool lab stress lab5-kvraft -run TestOwn -runs 200

// The leader crashes while the network loses and duplicates messages.
func TestOwnLeaderCrashes5A(t *testing.T) {
	network := labrpc.Link{Delay: labrpc.Uniform(1*ms, 20*ms), Loss: 0.05, Duplicate: 0.1}
	run(t, options{Servers: 3, Clients: 2, Link: network}, func(c *cluster) {
		load := c.Begin(kvtest.Load{Clients: 4, Keys: 2, Think: 100 * ms}) // random calls
		c.Idle(4)                                                          // four election timeouts
		leader := c.WaitForLeader()
		c.Crash(leader)
		c.Idle(4)
		c.Restart(leader)
		c.Net().SetLinks(kvtest.Good) // the faults are over, so all calls must return
		load.Stop()
	})
}

// Two transactions each read the key that the other one writes, and shard b restarts while they run.
func TestOwnShardRestarts5T(t *testing.T) {
	runTxns(t, txntest.Setup{Clients: 2, Link: txntest.Uneven}, func(c *txntest.Cluster) {
		c.Begin(4, "a1* b1") // client 4 reads a1 and b1, and writes a1
		c.Begin(5, "b1* a1")
		c.SleepUpTo(100 * ms)
		c.Restart(1) // the nodes 0 to 3 are the shards a to d
		c.Settle()   // the faults are over, so both calls must return
	})
}

// Shard b moves to group 2 during a transaction, while the leader of its old group is deposed.
func TestOwnShardMoves5R(t *testing.T) {
	runGroupTxns(t, txntest.Setup{Clients: 2, Link: txntest.Uneven}, func(c *txntest.Groups) {
		c.Begin(4, "a1* b1*") // scripts number their clients from 4
		c.SleepUpTo(200 * ms)
		c.Depose(1) // the numbers 0 to 3 are the groups
		c.BeginMove(5, 1, 2)
		c.Settle() // the faults are over, so both calls must return
	})
}
