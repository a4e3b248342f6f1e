package rafttest

import (
	"distlabs/lab4-raft/internal/solotest"
	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// Slips is a set of mistakes that leave the algorithm working. The graded tests that aren't about such a mistake
// tolerate it, so that it doesn't cost the whole part. The random schedules of "lab test" tolerate none.
type Slips uint

const (
	// WrongLeaderID lets a request have any LeaderId, because lab 4 doesn't need it. Votes depend on CandidateId, so
	// that must always be right.
	WrongLeaderID Slips = 1 << iota
	// MissingIndexes lets a server leave an entry's Index at 0. The test derives it from PrevLogIndex, or from
	// LastIncludedIndex in a saved log.
	MissingIndexes
	// OldReplyTerms lets a server that has adopted a request's term reply with a smaller one. A sender only needs to
	// learn of larger terms.
	OldReplyTerms
	// WrongSnapshotTerm lets an ApplyMsg have any SnapshotTerm, which a service doesn't need.
	WrongSnapshotTerm
	// ClosedChannel lets a server close applyCh once its node has crashed, as the MIT labs ask.
	ClosedChannel

	// The remaining slips only waste messages or time, but may show in few runs. Only the graded random schedules and
	// their generated runs tolerate them. Generated runs tolerate no other slips, because those show in every run.

	// ResentEntries lets a leader resend entries, or send a snapshot, that a follower has confirmed.
	ResentEntries
	// FallingCommit lets a leader send a smaller LeaderCommit than before.
	FallingCommit
	// UnevenHeartbeats lets a leader send too many heartbeats, or pause for up to ElectionMin.
	UnevenHeartbeats
	// StaleRetries lets a deposed leader keep retrying its old requests.
	StaleRetries
	// SlowCandidates lets a candidate request each vote only once, yield to a rival, restart its timer when it gets a
	// reply, and take two timeouts to start the next election.
	SlowCandidates

	// Wasteful contains these remaining slips.
	Wasteful = ResentEntries | FallingCommit | UnevenHeartbeats | StaleRetries | SlowCandidates
	// AnySlip contains all other slips.
	AnySlip = ^Wasteful
)

func (s Slips) has(slip Slips) bool { return s&slip != 0 }

// forSolo returns the slips that a generated run tolerates.
func (s Slips) forSolo() solotest.Slips {
	return solotest.Slips{
		ResentEntries:    s.has(ResentEntries),
		FallingCommit:    s.has(FallingCommit),
		UnevenHeartbeats: s.has(UnevenHeartbeats),
		StaleRetries:     s.has(StaleRetries),
		SlowCandidates:   s.has(SlowCandidates),
	}
}

// fillIndexes sets the missing indexes of the entries that follow index prev.
func fillIndexes(entries []raftapi.Entry, prev raftapi.Index) {
	for i := range entries {
		if entries[i].Index == 0 {
			entries[i].Index = prev + 1 + i
		}
	}
}

// fillSavedIndexes sets the missing indexes in a saved log. A correct log may begin with a placeholder whose index is
// 0, so nothing changes until some server has saved an entry without an index that is too new to be a placeholder.
func (s *view) fillSavedIndexes(state raftapi.Saved) {
	log := state.Log
	for _, e := range log {
		if e.Index == 0 && e.Term > state.LastIncludedTerm && e.Command != nil {
			s.omitsIndexes = true
		}
	}
	if !s.omitsIndexes || len(log) == 0 {
		return
	}
	first := log[0]
	isEmpty := first.Command == nil && first.Config == nil
	if first.Term < 1 || isEmpty && first.Term <= state.LastIncludedTerm {
		log = log[1:] // a placeholder
	}
	fillIndexes(log, state.LastIncludedIndex)
}

// replyTerm returns the term that a scripted server reads from a server's reply. See [OldReplyTerms].
func (c *Cluster) replyTerm(server labrpc.NodeID, sent, replied raftapi.Term) raftapi.Term {
	mayHaveSlipped := replied < sent && c.o.Tolerate.has(OldReplyTerms) && !c.scripted(server)
	if mayHaveSlipped && c.Up(server) && c.Term(server) >= sent {
		return sent
	}
	return replied
}
