package kvtest

import (
	"cmp"
	"sync/atomic"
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

// isRaftRequest reports whether e is a server sending a request to another server.
func isRaftRequest(e *trace.Event, servers int) bool {
	return e.Kind == trace.Send && !e.Reply && e.From < servers && e.To < servers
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
	if b := c.countMessagesDuring(l); b != nil {
		c.Fail(b)
	}
}

// countMessagesDuring runs a load and returns a violation of LeasesSaveMessages, or nil.
//
// The load stops early once the servers have sent twice what the whole load allows. Reads that go through the log make
// every Save larger, so finishing the load could take more time and memory than a run has.
func (c *Cluster) countMessagesDuring(l Load) *trace.RuleError {
	heartbeat := cmp.Or(c.o.Timing.Heartbeat, 50*time.Millisecond)
	c.WaitForLeader()
	before, began := c.raftMessages(), c.Now()
	allowed := func(now time.Duration, reads int64) int64 {
		beats := int64((now-began)/heartbeat+2) * int64(len(c.nodes))
		return 2*beats + reads/10
	}
	var running atomic.Pointer[Running]
	var sentSoFar int64
	stopEarly := trace.CheckerFunc(func(e *trace.Event) *trace.RuleError {
		if isRaftRequest(e, len(c.nodes)) {
			sentSoFar++
		}
		if sentSoFar > 2*allowed(e.At, int64(l.Clients*l.Ops)) && running.Load() != nil {
			running.Load().stopped.Store(true)
		}
		return nil
	})
	messages := new(trace.Record)
	c.Check(messages, stopEarly)
	r := c.Begin(l)
	running.Store(r)
	r.Wait()
	sent := c.raftMessages() - before
	reads := int64(r.Ops()) - r.writes.Load()
	if most := allowed(c.Now(), reads); sent > most {
		b := Rules.Broken(LeasesSaveMessages,
			"the servers sent each other %d requests during %d reads in %s; expected at most %d, "+
				"which allows for twice the usual heartbeats",
			sent, reads, span(c.Now()-began), most)
		return c.withEarlyMessage(b, messages, heartbeat)
	}
	return nil
}

// ExpectReadFromLease makes each round trip between servers take 30 ms, and fails the run unless some Get returns
// sooner. Counting messages isn't enough to recognise a lease, because many reads can share one round of heartbeats.
// Afterwards, the links are as they were at the start of the run.
func (c *Cluster) ExpectReadFromLease() {
	const roundTrip, attempts = 30 * ms, 40
	for _, from := range c.Servers() {
		for _, to := range c.Others(from) {
			c.Net().SetLink(from, to, labrpc.Link{Delay: labrpc.Fixed(roundTrip / 2)})
		}
	}
	fastest := c.patience()
	for i := 0; i < attempts && fastest >= roundTrip; i++ {
		c.Sleep(time.Duration(i) * ms) // so that the reads arrive at different times between two heartbeats
		began := c.Now()
		c.Press(0, Get("first"), c.Servers()...)
		fastest = min(fastest, c.Now()-began)
	}
	if fastest >= roundTrip {
		c.Fail(neverSeen(LeasesSaveMessages,
			"a round trip between the servers took %s, and the fastest of %d Gets took %s; "+
				"a leader that holds a lease should answer without waiting for its followers",
			span(roundTrip), attempts, span(fastest)))
	}
	c.Net().SetLinks(c.o.Link)
}
