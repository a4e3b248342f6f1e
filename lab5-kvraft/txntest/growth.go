package txntest

import (
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/blackbox"
)

// A Baseline is the size of the saved state at some time, for checking [StateIsBounded].
type Baseline struct {
	c      *Cluster
	at     time.Duration
	bytes  int
	byNode []int // the parts of bytes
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
	b := Baseline{c: c, at: c.Now()}
	for id := range labrpc.NodeID(len(c.names)) {
		disk := c.Net().Disk(id)
		size := blackbox.SizeOf(disk)
		if c.isReplicated() && c.isServer(id) {
			size -= disk.RaftStateSize()
		}
		b.bytes, b.byNode = b.bytes+size, append(b.byNode, size)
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
		v := b.c.rules.Broken(StateIsBounded,
			"the saved state of all nodes grew from %d to %d bytes during %s; the limit is %d more",
			b.bytes, now.bytes, during, b.c.growth)
		id := b.mostGrown(now)
		v.Mark(about.Value(id, "bytes saved before", b.byNode[id]), about.Value(id, "bytes saved afterwards", now.byNode[id]))
		if b.c.isReplicated() {
			explainGrowth(v, b, now)
		}
		b.c.Fail(v)
	}
	return now
}

// mostGrown returns the node whose saved state has grown most until a later measurement.
func (b Baseline) mostGrown(now Baseline) (most labrpc.NodeID) {
	for id := range labrpc.NodeID(len(now.byNode)) {
		if now.byNode[id]-b.byNode[id] > now.byNode[most]-b.byNode[most] {
			most = id
		}
	}
	return most
}
