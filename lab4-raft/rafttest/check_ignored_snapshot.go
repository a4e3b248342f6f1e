package rafttest

import (
	"slices"

	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// A handler that returns as soon as it has adopted a larger term ignores the snapshot. Its reply looks like that of a
// server which installs the snapshot but doesn't save it. Only the second kind gives the snapshot to its service.

// An unsavedSnapshot is a snapshot with a larger term that a server has acknowledged, although it isn't on its disk.
// This is always a violation, but the next events decide which.
type unsavedSnapshot struct {
	request *request
	reply   *trace.Event
}

// postponesVerdict records such a snapshot, and reports whether it has.
func (s *view) postponesVerdict(e *trace.Event, m *serverView, r *request) bool {
	came, ok := r.arrivalInSmallestTerm(m.life)
	if !ok || came.term >= r.term || m.applied >= r.index || s.o.Volatile || s.unsavedSnapshot != nil {
		return false
	}
	s.unsavedSnapshot = &unsavedSnapshot{request: r, reply: e}
	return true
}

// checkUnsavedSnapshot decides between [PersistBeforePromise] and [NewerTermTakenUp], as soon as the server has used the
// snapshot, or has finished its step without doing so.
func (s *view) checkUnsavedSnapshot(e *trace.Event) *trace.RuleError {
	u := s.unsavedSnapshot
	if u == nil {
		return nil
	}
	r, m := u.request, s.server(u.request.to)
	var b *trace.RuleError
	switch {
	case m.applied >= r.index, m.saved.base >= r.index, e.Kind == trace.Crash && e.Node == m.id:
		b = acknowledgedUnsavedSnapshot(u.reply, m, r)
	case e.At > u.reply.At, e.Kind == trace.Deliver, e.Kind == trace.Drop:
		b = ignoredSnapshot(r)
		b.Cite(u.reply.ID)
	default:
		return nil
	}
	s.unsavedSnapshot = nil
	return with(b, r.from, r.event)
}

// failIfSnapshotWasIgnored fails the test if a server lacks a command because it has ignored a scripted leader's
// snapshot. The checkers can't see that if the server's log already matches the snapshot.
func (c *Cluster) failIfSnapshotWasIgnored(lacking Group) {
	calls := c.calls()
	for _, p := range lacking {
		var last *call // the last request from a leader
		for _, m := range calls {
			if m.to == int(p) && m.kind != voteRequest {
				last = m
			}
		}
		if last == nil || last.kind != installRequest || !last.acknowledged() || !c.scripted(labrpc.NodeID(last.from)) {
			continue
		}
		knewTerm := slices.ContainsFunc(calls[:slices.Index(calls, last)], func(m *call) bool {
			return (m.to == int(p) || m.from == int(p)) && m.term >= last.term
		})
		if !knewTerm && c.Saved(p).LastIncludedIndex < last.index {
			c.Fail(with(ignoredSnapshot(last.request), last.from, last.request.event))
		}
	}
}

func ignoredSnapshot(r *request) *trace.RuleError {
	b := Rules.Broken(NewerTermTakenUp,
		"server %d received server %d's snapshot up to index %d with the larger term %d, but it neither saved the "+
			"snapshot nor sent it to its service",
		r.to, r.from, about.Entry(r.to, r.index), r.term).
		Because("After adopting the term, InstallSnapshot must go on to install the snapshot, and save it before replying.")
	b.Nodes = []int{r.to}
	return b
}
