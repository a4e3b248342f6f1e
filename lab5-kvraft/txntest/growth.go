package txntest

import "distlabs/labrpc"

// A Baseline is the size of the saved state at some time, for checking [StateIsBounded].
type Baseline struct {
	c     *Cluster
	bytes int
}

// MeasureState measures the saved state, which consists of all disks except for Raft's logs. It then restarts all
// servers and audits the keys, because a small state is worthless if it lacks the data. Shards must be in their first
// groups.
func (c *Cluster) MeasureState() Baseline {
	// A design may discard its records now, but save this only with its next change. All measurements therefore follow
	// the same calls.
	c.Sleep(Patience)
	for _, client := range c.Clients() {
		for _, keys := range []string{"a1* a2*", "b1*", "c1*", "d1*", "a1* a2* b1* c1*"} {
			c.Do(client, keys)
		}
	}
	c.Sleep(Patience)
	b := Baseline{c: c, bytes: c.SavedBytes()}
	for id := labrpc.NodeID(0); c.isReplicated() && c.isServer(id); id++ {
		b.bytes -= c.Net().Disk(id).RaftStateSize()
	}
	c.BeginRound()
	for _, site := range Sites() {
		c.Restart(site)
	}
	c.Audit()
	return b
}

// ExpectNoGrowth measures the state again, and fails if it has grown by more than the part allows. during says what
// has happened meanwhile, such as "312 transactions".
func (b Baseline) ExpectNoGrowth(during string) Baseline {
	now := b.c.MeasureState()
	if now.bytes > b.bytes+b.c.growth {
		b.c.Failf(StateIsBounded, "the saved state of all nodes grew from %d to %d bytes during %s; the limit is %d more",
			b.bytes, now.bytes, during, b.c.growth)
	}
	return now
}
