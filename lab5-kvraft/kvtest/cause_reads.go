package kvtest

import (
	"fmt"
	"slices"
	"time"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// The functions in this file describe the failures that reads.go has found.

// readsInLog describes a log that has grown by more than most entries. It names the first read in the log, if its
// entry can be decoded.
func (c *Cluster) readsInLog(grown, writes, reads, most int64) *trace.RuleError {
	b := Rules.Broken(ReadsNeedNoEntry, "the log grew by %d entries during %d writes and %d reads; expected at most %d",
		grown, writes, reads, most)
	if logged := c.proposed(func(p proposal) bool { return p.command.Op == kvapi.Get }); len(logged) > 0 {
		first := logged[0]
		b.Reword("%s passed %v to Raft at %s (index %d), followed by %d more reads.",
			first.server, first.command, trace.Seconds(first.at), about.Entry(about.EveryNode, first.index),
			len(logged)-1)
		b.At = first.at
		isFirst := func(x *exchange) bool { return x.command == first.command }
		show(b, c.journal.exchanges(isFirst), nil)
	}
	return b
}

// explainStaleRead returns a line about the Get that returned an old value of a key at this time. It compares the
// result of ReadIndex with the index of the last write that the Get had to see, which shows whether the bug is in
// ReadIndex or in the service. It returns nil unless the Get avoided the log.
func (c *Cluster) explainStaleRead(key string, at time.Duration) []string {
	if !c.o.KV.FastReads {
		return nil
	}
	done := c.journal.exchanges(func(x *exchange) bool { return x.command.Key == key && x.Returned != nil })
	done = slices.DeleteFunc(done, func(x *exchange) bool { return x.status != kvapi.Done })
	proposalsOf := func(x *exchange) []proposal {
		return c.proposed(func(p proposal) bool { return p.command == x.command && p.server == x.server })
	}
	i := slices.IndexFunc(done, func(x *exchange) bool { return x.command.Op == kvapi.Get && x.Returned.At == at })
	if i < 0 || proposalsOf(done[i]) != nil {
		return nil
	}
	get := done[i]
	line := describeReading(c.readingsOf(get.to), get.server, get.Arrived.At, get.Replied.At)
	for _, write := range slices.Backward(done[:i]) {
		if write.command.Op == kvapi.Get || write.Returned.At > get.At {
			continue
		}
		if logged := proposalsOf(write); logged != nil {
			line += fmt.Sprintf("; the earlier %v had index %d", write.command, logged[0].index)
			break
		}
	}
	return []string{line}
}

// withEarlyMessage adds the first message that a read has caused to b, if there is one, and returns b.
func (c *Cluster) withEarlyMessage(
	b *trace.RuleError, messages *trace.Record, heartbeat time.Duration,
) *trace.RuleError {
	if e := earlyMessage(messages.Since(0), len(c.nodes), heartbeat/2); e != nil {
		b.Reword("at %s, just after a read arrived, server %d sent %s to server %d before the next "+
			"heartbeat was due. In total, %s",
			e.Time(), e.From, e.Method, e.To, b.Text)
		b.Nodes = []int{e.From}
		b.HappenedAt(e).Cite(e.Cause)
	}
	return b
}

// earlyMessage returns the first message between servers that follows the previous one too soon
// to be a heartbeat, and directly follows a request of a client. It returns nil if there is none.
func earlyMessage(events []*trace.Event, servers int, interval time.Duration) *trace.Event {
	last := make(map[[2]int]time.Duration) // by sender and receiver
	read := int64(0)                       // the latest arrival of a request of a client
	for _, e := range events {
		if e.Kind == trace.Deliver && !e.Reply && e.Method == "KV.Do" {
			read = e.ID
		}
		if !isRaftRequest(e, servers) {
			continue
		}
		link := [2]int{e.From, e.To}
		if before, known := last[link]; known && e.At-before < interval && e.Cause == read {
			return e
		}
		last[link] = e.At
	}
	return nil
}
