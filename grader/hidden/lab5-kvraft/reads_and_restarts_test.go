package kvraft_test

import (
	"testing"

	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
)

// Servers restart one at a time while clients read, and each comes back with a different clock drift. No read may
// return a stale value. At the end, a deposed leader must not answer a read.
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
		c.ReadFromDeposedLeader()
	})
}
