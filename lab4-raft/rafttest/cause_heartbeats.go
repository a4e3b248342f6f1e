package rafttest

import (
	"fmt"
	"slices"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
)

// Tests read a server's log from its replies to heartbeats. A refusal means that either the log or the refusal is
// wrong. The functions in this file send further requests to find out which. They may change the log, so the test must
// fail afterwards.

// acceptedWithEntry is the evidence of [Cluster.acceptsEntryAfter].
const acceptedWithEntry = "it accepted the same request with a new entry"

// acceptsEntryAfter reports whether a server accepts a new entry after the one with this index and term.
func (c *Cluster) acceptsEntryAfter(
	server labrpc.NodeID, leads raftapi.Term, index raftapi.Index, term raftapi.Term,
) bool {
	leader := c.LeaderOf(leads)
	reply, ok := leader.AppendEntries(server, raftapi.AppendEntriesArgs{
		Term:         leads,
		LeaderId:     leader.id,
		PrevLogIndex: index,
		PrevLogTerm:  term,
		Entries:      []raftapi.Entry{{Index: index + 1, Term: leads, Command: Command(index+1, leads)}},
	})
	return ok && reply.Success
}

// showsEntry returns the evidence that a server has the entry at an index of the log want, or "" if there is none.
// hasLast is true if the server has accepted a heartbeat after the log's last entry.
func (c *Cluster) showsEntry(
	server labrpc.NodeID, leads raftapi.Term, want []raftapi.Term, index raftapi.Index, hasLast bool,
) string {
	last := len(want)
	if index == last {
		if c.acceptsEntryAfter(server, leads, last, want[last-1]) {
			return acceptedWithEntry
		}
		return ""
	}
	for _, term := range c.termsSent(server, index) {
		if term != want[index-1] && c.Fits(server, leads, index, term) {
			return "" // it has kept a conflicting entry
		}
	}
	if hasLast || c.acceptsEntryAfter(server, leads, last, want[last-1]) {
		return fmt.Sprintf("it accepted the entry earlier, and it still accepts a request with PrevLogIndex %d", last)
	}
	return ""
}

// termsSent returns the terms of the entries with this index that a server has been sent.
func (c *Cluster) termsSent(server labrpc.NodeID, index raftapi.Index) (terms []raftapi.Term) {
	for _, m := range c.calls() {
		for _, e := range m.entries {
			if m.to == int(server) && e.index == index && !slices.Contains(terms, e.term) {
				terms = append(terms, e.term)
			}
		}
	}
	return terms
}

// failFittingHeartbeat fails the test because a server has refused a heartbeat that matches its log.
func (c *Cluster) failFittingHeartbeat(
	refused *call, server labrpc.NodeID, index raftapi.Index, term raftapi.Term, evidence string,
) {
	w := refused.evidence()
	w.Why = "A matching request succeeds even if it contains nothing new, or ends before the server's log does."
	c.fail(w, AcceptsWhatFits,
		"server %d didn't accept a heartbeat with PrevLogIndex %d and PrevLogTerm %d, although it has that entry: %s",
		server, about.Entry(server, index), term, evidence)
}
