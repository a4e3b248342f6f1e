package kvtest

import (
	"cmp"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// raftMessages returns the number of requests that servers have sent to each other.
func (c *Cluster) raftMessages() (count int64) {
	n := c.Net().Counts()
	for from := range c.nodes {
		for to := range c.nodes {
			count += n.Links[[2]labrpc.NodeID{labrpc.NodeID(from), labrpc.NodeID(to)}].Requests
		}
	}
	return count
}

// ExpectNoEntries runs a load and fails the run if its reads added entries to the log.
func (c *Cluster) ExpectNoEntries(l Load) *Running {
	const own = 50 // entries that a Raft may add on its own
	leader := c.WaitForLeader()
	before := c.stateOf(leader).Index
	r := c.Begin(l)
	r.Wait()
	grown := int64(c.stateOf(leader).Index - before)
	writes := r.writes.Load()
	if most := writes + own; grown > most {
		c.Fail(c.readsInLog(grown, writes, int64(r.Ops())-writes, most))
	}
	return r
}

// ExpectFewMessages runs a load and fails the run if the servers sent messages for its
// reads. They may send two heartbeats per interval, and one message for ten reads.
func (c *Cluster) ExpectFewMessages(l Load) {
	heartbeat := cmp.Or(c.o.Timing.Heartbeat, 50*time.Millisecond)
	c.WaitForLeader()
	before, began := c.raftMessages(), c.Now()
	messages := new(trace.Record)
	c.Check(messages)
	r := c.Begin(l)
	r.Wait()
	sent := c.raftMessages() - before
	beats := int64((c.Now()-began)/heartbeat+2) * int64(len(c.nodes))
	reads := int64(r.Ops()) - r.writes.Load()
	if most := 2*beats + reads/10; sent > most {
		b := Rules.Broken(LeasesSaveMessages,
			"the servers sent each other %d requests during %d reads in %s; expected at most %d, "+
				"which allows for twice the usual heartbeats",
			sent, reads, span(c.Now()-began), most)
		c.Fail(c.withEarlyMessage(b, messages, heartbeat))
	}
}
