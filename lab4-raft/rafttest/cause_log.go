package rafttest

import (
	"slices"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// The functions in this file describe the violations that check_log.go has found.

func entriesDiffer(e *trace.Event, n entry, old *placed, verb string) *trace.RuleError {
	b := Rules.BrokenAt(LogMatching, e,
		"the entry with index %d and term %d was %v when server %d %s it, but earlier it was %v on server %d",
		about.With(n.index, about.Entry(e.Node, n.index), about.Entry(old.node, n.index)), n.term,
		about.Value(e.Node, "entry now", n), e.Node, verb, about.Value(old.node, "entry earlier", old.entry), old.node)
	return with(b, old.node, old.event)
}

func predecessorsDiffer(e *trace.Event, n entry, before raftapi.Term, old *placed, verb string) *trace.RuleError {
	b := Rules.BrokenAt(LogMatching, e,
		"the entry with index %d and term %d followed an entry from term %d when server %d %s it, but earlier it "+
			"followed an entry from term %d on server %d",
		about.With(n.index, about.Entry(e.Node, n.index), about.Entry(old.node, n.index)), n.term,
		about.Value(e.Node, "previous term now", before), e.Node, verb,
		about.Value(old.node, "previous term earlier", old.before), old.node)
	return with(b, old.node, old.event)
}

func keptEntryAfterConflict(
	e *trace.Event, m *serverView, was *image, n entry, before, previous raftapi.Term,
) *trace.RuleError {
	b := Rules.BrokenAt(ConflictRemoved, e,
		"server %d saved an entry with index %d and term %d in place of one with term %d, "+
			"but kept the old entry with index %d and term %d after it",
		m.id, about.Entry(m.id, n.index-1), before, previous, about.Entry(m.id, n.index), n.term)
	return with(b, m.id, was.event)
}

// removedWithoutConflict describes the removal of the entry old, which is in was and not in d. It names the rule that
// fits the occasion: a restart, a leader's own log, a snapshot or an AppendEntries.
func removedWithoutConflict(e *trace.Event, m *serverView, d, was *image, old entry) *trace.RuleError {
	follows := slices.ContainsFunc(m.recent, func(r *request) bool { return r.term == d.term })
	restarted := was == m.restored && d.kept == 0 && d.base == was.base
	candidate := d.term == was.term && d.vote == labrpc.NodeID(m.id) && m.ballots[d.term] != nil
	var b *trace.RuleError
	switch {
	case restarted:
		b = Rules.BrokenAt(PersistBeforePromise, e,
			"server %d forgot its log when it restarted: the entry with index %d and term %d was on its disk, but "+
				"the next log it saved has none of the old entries",
			m.id, about.Entry(m.id, old.index), old.term).
			Because("When a server restarts, it must read its term, vote and log from disk.")
	case candidate && !follows:
		b = Rules.BrokenAt(LeaderAppendOnly, e,
			"server %d, a candidate or the leader of term %d, removed the entry with index %d and term %d from its log",
			m.id, d.term, about.Entry(m.id, old.index), old.term)
	case d.base != was.base:
		b = Rules.BrokenAt(SnapshotKeepsWhatFollows, e,
			"server %d removed the entry with index %d and term %d when it saved a snapshot up to index %d, "+
				"but no recent message conflicts with this entry",
			m.id, about.Entry(m.id, old.index), old.term, about.Entry(m.id, d.base))
	default:
		b = Rules.BrokenAt(AppendKeepsWhatFits, e,
			"server %d removed the entry with index %d and term %d from its log, "+
				"but no recent message conflicts with this entry",
			m.id, about.Entry(m.id, old.index), old.term)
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
