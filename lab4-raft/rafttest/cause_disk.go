package rafttest

import (
	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// The functions in this file describe the violations that check_disk.go has found.

func acceptedBeyondLog(e *trace.Event, m *serverView, r *request, last raftapi.Index) *trace.RuleError {
	return Rules.BrokenAt(LogMatching, e,
		"server %d accepted an AppendEntries from server %d in term %d with PrevLogIndex %d and PrevLogTerm %d, but "+
			"its log ends at index %d",
		m.id, r.from, r.term, about.Entry(m.id, r.index), r.indexOf, last)
}

func acceptedMismatch(e *trace.Event, m *serverView, r *request, t raftapi.Term) *trace.RuleError {
	return Rules.BrokenAt(LogMatching, e,
		"server %d accepted an AppendEntries from server %d in term %d with PrevLogIndex %d and PrevLogTerm %d, but "+
			"its own entry at index %d is from term %d",
		m.id, r.from, r.term, r.index, about.Value(m.id, "PrevLogTerm received", r.indexOf), about.Entry(m.id, r.index),
		t)
}

func acknowledgedUnsaved(e *trace.Event, m *serverView, r *request, n *entry) *trace.RuleError {
	return Rules.BrokenAt(PersistBeforePromise, e,
		"server %d told server %d that it had stored the entry with index %d and term %d before that entry was on disk",
		m.id, r.from, about.Entry(m.id, n.index), n.term)
}

func acknowledgedUnsavedSnapshot(e *trace.Event, m *serverView, r *request) *trace.RuleError {
	return Rules.BrokenAt(PersistBeforePromise, e,
		"server %d acknowledged server %d's snapshot up to index %d before it was on disk",
		m.id, r.from, about.Entry(m.id, r.index))
}

func keptConflict(e *trace.Event, m *serverView, r *request, n *entry, old entry) *trace.RuleError {
	return Rules.BrokenAt(ConflictRemoved, e,
		"server %d told server %d that it had stored the entry with index %d and term %d, but the entry at index %d "+
			"on its disk is still from term %d. Was the log saved?",
		m.id, r.from, n.index, about.Value(m.id, "acknowledged term", n.term), about.Entry(m.id, n.index), old.term)
}
