package kvraft_test

import (
	"testing"
	"time"

	"distlabs/lab5-kvraft/txntest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// Five clients run 150 conflicting transactions on four keys, without faults. All must return, and their results must
// be strictly serializable.
func TestConflicts5T(t *testing.T) {
	runTxns(t, txntest.Setup{Clients: 5, Link: txntest.Uneven}, func(c *txntest.Cluster) {
		for range 30 {
			c.Round(txntest.Hot, 2*txntest.Hop)
		}
	})
}

// Four clients run conflicting transactions on two or three shards. No message is lost, but some links take 2 ms and
// others up to 150 ms, so the shards hear of the transactions in different orders.
func TestSlowLinks5T(t *testing.T) {
	runTxns(t, txntest.Setup{Clients: 4}, func(c *txntest.Cluster) {
		for range 60 {
			c.SkewLinks()
			c.Round(txntest.CrossShard, 6*txntest.Hop)
		}
	})
}

// The network loses, duplicates and delays messages while four clients run conflicting transactions. Each must take
// effect once, and all must return when the network is good again.
func TestBadNetwork5T(t *testing.T) {
	runTxns(t, txntest.Setup{Clients: 4, Link: txntest.Bad}, func(c *txntest.Cluster) {
		c.Weather(txntest.Storm{Calls: 100, Think: 100 * ms, Delay: txntest.BadDelay})
	})
}

// A copy of every request arrives up to a minute later. The copies must neither repeat a transaction nor leave a key
// blocked.
func TestOldCopies5T(t *testing.T) {
	copies := labrpc.Link{Delay: txntest.Uneven.Delay, Duplicate: 1, ReorderBy: labrpc.Uniform(0, time.Minute)}
	runTxns(t, txntest.Setup{Clients: 2, Link: copies}, func(c *txntest.Cluster) {
		c.Weather(txntest.Storm{Calls: 80, Think: 2 * time.Second, Delay: 61 * time.Second})
	})
}

// A shard restarts during a transaction, and two conflicting ones begin. Some links are slow, so the shard may have
// made a promise long before the others hear of the transaction. It must keep this promise.
func TestRestarts5T(t *testing.T) {
	runTxns(t, txntest.Setup{Clients: 3}, func(c *txntest.Cluster) {
		for range 80 {
			c.SkewLinks()
			c.RestartRound()
		}
	})
}

// Shards and clients restart at random, while the network loses, duplicates and delays messages. The results must be
// strictly serializable, and all calls must return once the faults have ended.
func TestEverything5T(t *testing.T) {
	runTxns(t, txntest.Setup{Clients: 5, Link: txntest.Bad}, func(c *txntest.Cluster) {
		c.Weather(txntest.Storm{Calls: 150, Think: 100 * ms, Delay: txntest.BadDelay, Restarts: true})
	})
}

// After one transaction, the test tries random schedules in which messages are reordered or lost, and shards and clients
// crash or are cut off at any time. The results must be strictly serializable, and all calls must return afterwards.
func TestRandomSchedules5T(t *testing.T) {
	simtest.Explore(t, 20_000, func(t *testing.T) {
		runTxns(t, txntest.Setup{Clients: 3, Link: txntest.Uneven}, func(c *txntest.Cluster) { c.Do(4, "a1* b1* c1") })
	})
}

// Four clients run conflicting transactions in two or three groups. No message is lost, but some links take 2 ms and
// others up to 150 ms, so the groups hear of the transactions in different orders.
func TestSlowLinks5R(t *testing.T) { TestSlowLinks5T(t) }

// Leaders crash or are deposed, groups restart or are cut off, and clients restart, while the network loses, duplicates
// and delays messages. The results must be strictly serializable, and all calls must return once the faults have ended.
func TestEverything5R(t *testing.T) {
	runTxns(t, txntest.Setup{Clients: 5, Link: txntest.Bad, MaxLog: 1000}, func(c *txntest.Cluster) {
		c.Weather(txntest.Storm{Calls: 80, Think: 100 * ms, Delay: txntest.BadDelay, Restarts: true})
	})
}

// Shards keep moving, and a copy of every request arrives up to half a minute later. A copy must neither move a shard
// again nor bring an old version of it back.
func TestOldMoves5R(t *testing.T) {
	copies := labrpc.Link{Delay: txntest.Uneven.Delay, Duplicate: 1, ReorderBy: labrpc.Uniform(0, 30*time.Second)}
	runTxns(t, txntest.Setup{Clients: 3, Link: copies}, func(c *txntest.Cluster) {
		c.Weather(txntest.Storm{Calls: 50, Think: 2 * time.Second, Delay: 31 * time.Second, Moves: time.Second})
	})
}

// Shards keep moving while leaders, groups and clients fail, and the network loses, duplicates and delays messages. The
// results must be strictly serializable, and all calls must return once the faults have ended.
func TestEverythingMoves5R(t *testing.T) {
	runTxns(t, txntest.Setup{Clients: 5, Link: txntest.Bad, MaxLog: 1000}, func(c *txntest.Cluster) {
		c.Weather(txntest.Storm{Calls: 80, Think: 100 * ms, Delay: txntest.BadDelay, Restarts: true, Moves: 500 * ms})
	})
}
