package rafttest

import (
	"maps"
	"slices"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// A place is an index and a term. At most one entry has them.
type place struct {
	index raftapi.Index
	term  raftapi.Term
}

// newer reports whether a log that ends at a is more up to date than one that ends
// at b.
func (a place) newer(b place) bool { return a.term > b.term || a.term == b.term && a.index > b.index }

// A placed is the entry at a place, and where it was observed first.
type placed struct {
	entry
	before raftapi.Term // term of the entry before it
	node   int
	event  int64
}

// checkLogs checks [LogMatching] for all entries that are sent
// or saved. Only the leader of a term creates entries of this term, and there is only one.
//
// A server may be elected before its term is on its disk. If it then crashes, none of its entries has left it, and it
// may lead the same term again.
func (s *view) checkLogs(e *trace.Event) *trace.RuleError {
	switch m := s.server(e.Node); {
	case m == nil:
	case e.Kind == trace.Crash && !s.noDisks:
		maps.DeleteFunc(s.placed, func(at place, p *placed) bool { return p.node == m.id && at.term > m.durable.term })
	case s.sentRequest != nil:
		before := s.sentRequest.indexOf
		for _, n := range s.sentRequest.entries {
			if b := s.notePlace(e, n, before, "sent"); b != nil {
				return b
			}
			before = n.term
		}
	case s.newImage != nil:
		return s.checkSaved(e, m, s.newImage, s.oldImage)
	}
	return nil
}

func (s *view) checkSaved(e *trace.Event, m *serverView, d, was *image) *trace.RuleError {
	before := d.baseTerm
	if d.kept > 0 {
		before = d.log[d.kept-1].term
	}
	for _, n := range d.log[d.kept:] {
		if b := s.notePlace(e, n, before, "saved"); b != nil {
			old, ok := was.at(n.index)
			previous, also := was.termAt(n.index - 1)
			if ok && also && n.index-1 > d.base && old.term == n.term && old.hash == n.hash && previous != before {
				b := Rules.BrokenAt(ConflictRemoved, e, "server %d saved an entry with index %d and term %d in place of one with term %d, but kept the old entry with index %d and term %d after it",
					m.id, n.index-1, before, previous, n.index, n.term)
				return with(b, m.id, was.event)
			}
			return b
		}
		before = n.term
	}
	return nil
}

// notePlace compares an entry with the one that was observed first at its place.
func (s *view) notePlace(e *trace.Event, n entry, before raftapi.Term, verb string) *trace.RuleError {
	at := place{n.index, n.term}
	old := s.placed[at]
	var b *trace.RuleError
	switch {
	case old == nil:
		s.placed[at] = &placed{n, before, e.Node, e.ID}
		return nil
	case old.hash != n.hash:
		b = Rules.BrokenAt(LogMatching, e, "the entry with index %d and term %d is %v, as server %d %s it, but %v on server %d", n.index, n.term, n, e.Node, verb, old.entry, old.node)
	case old.before != before:
		b = Rules.BrokenAt(LogMatching, e, "the entry with index %d and term %d follows one of term %d, as server %d %s it, but one of term %d on server %d",
			n.index, n.term, before, e.Node, verb, old.before, old.node)
	default:
		return nil
	}
	return with(b, old.node, old.event)
}

// checkRemovals checks entries that are removed from a log:
// [LeaderAppendOnly], [AppendKeepsWhatFits], [SnapshotKeepsWhatFollows]; and [PersistBeforePromise] after a restart.
//
// A server may save its log later than it changes it, and several changes at once.
// So the removal of an entry is correct if any of the recent requests conflicts
// with it.
func (s *view) checkRemovals(e *trace.Event) *trace.RuleError {
	m := s.server(e.Node)
	if m == nil || s.newImage == nil || s.newImage.base == s.oldImage.base && s.newImage.kept == len(s.oldImage.log) {
		return nil
	}
	return s.checkRemoval(e, m)
}

func (s *view) checkRemoval(e *trace.Event, m *serverView) *trace.RuleError {
	d, was := s.newImage, s.oldImage
	old, gone := removed(d, was)
	if !gone || m.mayRemove(was, old.index) {
		return nil
	}
	follows := slices.ContainsFunc(m.recent, func(r *request) bool { return r.term == d.term })
	var b *trace.RuleError
	switch {
	case was == m.restored && d.kept == 0 && d.base == was.base:
		b = Rules.BrokenAt(PersistBeforePromise, e, "server %d has forgotten its log in a restart: the entry with index %d and term %d was on its disk, and the log that it saved next has no entry from before", m.id, old.index, old.term).
			Because("A server that restarts must read its term, its vote and its log from its disk.")
	case d.term == was.term && d.vote == labrpc.NodeID(m.id) && m.ballots[d.term] != nil && !follows:
		b = Rules.BrokenAt(LeaderAppendOnly, e, "server %d, a candidate or the leader of term %d, removed the entry with index %d and term %d from its log", m.id, d.term, old.index, old.term)
	case d.base != was.base:
		b = Rules.BrokenAt(SnapshotKeepsWhatFollows, e, "server %d removed the entry with index %d and term %d when it saved a snapshot up to index %d, but no message that it received conflicts with this entry",
			m.id, old.index, old.term, d.base)
	default:
		b = Rules.BrokenAt(AppendKeepsWhatFits, e, "server %d removed the entry with index %d and term %d from its log, but no message that it received conflicts with this entry", m.id, old.index, old.term)
		m.withRequest(b, anyRequest)
	}
	return with(b, m.id, was.event)
}

// withRequest adds the last request of a leader that the server has received, and
// for which match returns true, to the details and the evidence of b. It returns b.
func (m *serverView) withRequest(b *trace.RuleError, match func(r *request) bool) *trace.RuleError {
	for _, r := range slices.Backward(m.recent) {
		if match(r) {
			b.Show(nil, "it had received from server %d: %v", r.from, r)
			return with(b, r.from, r.event)
		}
	}
	return b
}

func anyRequest(*request) bool { return true }

// removed returns the first entry of an image that is in neither the log nor the
// snapshot of the next one.
func removed(d, was *image) (first entry, gone bool) {
	from := d.kept
	if d.base != was.base {
		from = max(0, d.base-was.base)
	}
	for i := from; i < len(was.log); i++ {
		old := was.log[i]
		if now, ok := d.at(old.index); old.index > d.base && (!ok || now.term != old.term || now.hash != old.hash) {
			return old, true
		}
	}
	return entry{}, false
}

// mayRemove reports whether a recent request conflicts with the entry at index or
// with one before it.
func (m *serverView) mayRemove(was *image, index raftapi.Index) bool {
	for _, r := range m.recent {
		if r.term < was.term {
			continue
		}
		if r.kind == installRequest {
			if t, ok := was.termAt(r.index); r.index > was.base && (!ok || t != r.indexOf) {
				return true
			}
			continue
		}
		for i := r.index; i <= min(r.last(), index); i++ {
			theirs, _ := r.termOf(i)
			if ours, ok := was.termAt(i); ok && ours != theirs {
				return true
			}
		}
	}
	return false
}
