package rafttest

import (
	"maps"

	"distlabs/lab4-raft/raftapi"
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
			if b := s.checkPlace(e, n, before, "sent"); b != nil {
				return b
			}
			before = n.term
		}
	case s.newImage != nil:
		return s.checkSaved(e, m, s.newImage, s.oldImage)
	}
	return nil
}

// checkSaved checks [LogMatching] for the entries that are new in the saved state d. If one of them has stayed from
// the state before, although the entry before it was replaced, the server violates [ConflictRemoved] instead.
func (s *view) checkSaved(e *trace.Event, m *serverView, d, was *image) *trace.RuleError {
	before := d.baseTerm
	if d.kept > 0 {
		before = d.log[d.kept-1].term
	}
	for _, n := range d.log[d.kept:] {
		if b := s.checkPlace(e, n, before, "saved"); b != nil {
			old, ok := was.at(n.index)
			stayed := ok && old.term == n.term && old.hash == n.hash
			previous, ok := was.termAt(n.index - 1)
			previousReplaced := ok && n.index-1 > d.base && previous != before
			if stayed && previousReplaced {
				return keptEntryAfterConflict(e, m, was, n, before, previous)
			}
			return b
		}
		before = n.term
	}
	return nil
}

// checkPlace checks [LogMatching]: an entry must have the same contents as the first one that was observed with its
// index and term, and must follow an entry of the same term. verb is "sent" or "saved", for the message.
func (s *view) checkPlace(e *trace.Event, n entry, before raftapi.Term, verb string) *trace.RuleError {
	at := place{n.index, n.term}
	old := s.placed[at]
	switch {
	case old == nil:
		s.placed[at] = &placed{entry: n, before: before, node: e.Node, event: e.ID}
	case old.hash != n.hash:
		return entriesDiffer(e, n, old, verb)
	case old.before != before:
		return predecessorsDiffer(e, n, before, old, verb)
	}
	return nil
}

// checkRemovals checks entries that are removed from a log:
// [LeaderAppendOnly], [AppendKeepsWhatFits], [SnapshotKeepsWhatFollows]; and [PersistBeforePromise] after a restart.
//
// A server may save its log later than it changes it, and several changes at once.
// So the removal of an entry is correct if any of the recent requests conflicts
// with it.
func (s *view) checkRemovals(e *trace.Event) *trace.RuleError {
	m := s.server(e.Node)
	d, was := s.newImage, s.oldImage
	if m == nil || d == nil {
		return nil
	}
	onlyAppended := d.base == was.base && d.kept == len(was.log)
	if onlyAppended {
		return nil
	}
	old, gone := removed(d, was)
	if !gone || m.mayRemove(was, old.index) {
		return nil
	}
	return removedWithoutConflict(e, m, d, was, old)
}

// removed returns the first entry of an image that is in neither the log nor the
// snapshot of the next one.
func removed(d, was *image) (first entry, gone bool) {
	from := d.kept
	if d.base != was.base {
		from = max(0, d.base-was.base)
	}
	for i := from; i < len(was.log); i++ {
		old := was.log[i]
		now, ok := d.at(old.index)
		stays := ok && now.term == old.term && now.hash == old.hash
		if old.index > d.base && !stays {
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
