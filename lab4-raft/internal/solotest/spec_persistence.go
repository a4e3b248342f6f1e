package solotest

// This file specifies persistence (part 4C). See spec.go.

import (
	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// onSave is step 1: a write has become durable. It stores the term, the vote, and a log that a leader has created. It
// keeps all promises, so a crash between two writes does no harm.
func (s *spec) onSave(saved raftapi.Saved, snapshot []byte) {
	if s.servers == 1 {
		s.showsTerm(saved.CurrentTerm) // it wins without messages, and may save its first entry immediately
	}
	entries := saved.Log
	for len(entries) > 0 && entries[0].Index <= saved.LastIncludedIndex {
		entries = entries[1:] // Freedom: the saved log may begin with entries that the snapshot replaces.
	}
	base := s.find("the saved snapshot", saved.LastIncludedIndex, saved.LastIncludedTerm, nil)
	s.savesSnapshot(base, snapshot)
	log := s.find("the saved log", base.index, base.term, entries)
	s.disk = durable{term: saved.CurrentTerm, vote: saved.VotedFor, log: log, snapshot: base}

	switch p := s.promised; {
	case s.disk.term < p.term:
		s.violates(termsNeverDecrease, "your server saved term %d after term %d", s.disk.term, p.term)
	case !s.savedVote(p):
		s.violates(oneVotePerTerm, "your server had voted for server %d in term %d, and then saved VotedFor %d with "+
			"this term", p.vote, p.term, s.disk.vote)
	case !log.has(p.log):
		s.violates(s.ruleOfLoss(), "your server had confirmed the log %v, and then saved the log %v", p.log, log)
	}
	if s.hasWon() && len(s.logs) == 2 && log == s.logs[1] {
		s.logs = s.logs[1:] // it has appended an entry without a command
	}
	s.advance()
}

// savedVote reports whether the disk stores the vote of a state, or a larger term.
func (s *spec) savedVote(of durable) bool {
	if s.leads(s.disk.vote, s.disk.term) {
		return true // Freedom: a server may store the leader of its term as its vote.
	}
	return of.vote == raftapi.Nobody || s.disk.term > of.term || s.disk.vote == of.vote
}

// promise is step 2: a message has left that depends on a term, a vote and the confirmed entries. They must be on disk.
// Freedom: RequestVote and a leader's new entries may leave before they are saved.
func (s *spec) promise(term int, vote labrpc.NodeID) {
	p := &s.promised
	if term > p.term || term == p.term && vote != raftapi.Nobody {
		p.term = term
		p.vote = vote
	}
	switch {
	case s.part < partC:
	case s.disk.term < p.term:
		s.violates(persistBeforePromise, "your server sent a message with term %d, but its disk had term %d",
			p.term, s.disk.term)
	case !s.savedVote(*p):
		s.violates(persistBeforePromise, "your server voted for server %d in term %d, but its disk had VotedFor %d",
			p.vote, p.term, s.disk.vote)
	case !s.disk.log.has(p.log):
		s.violates(s.ruleOfUnsaved(), "your server confirmed the log %v, but its disk had the log %v. Was the log saved?",
			p.log, s.disk.log)
	}
}
