package solotest

import (
	"fmt"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// A method is the kind of a request.
type method string

const (
	requestVote     method = "Raft.RequestVote"
	appendEntries   method = "Raft.AppendEntries"
	installSnapshot method = "Raft.InstallSnapshot"
)

// A request is a request of any method. InstallSnapshot is like an AppendEntries with the whole log up to last, all of
// it committed.
type request struct {
	method method
	from   labrpc.NodeID
	to     labrpc.NodeID
	term   int
	prev   *entry // the log before the new entries
	last   *entry // the log with the new entries; in RequestVote, the candidate's log
	commit int
}

// args returns the arguments of the request.
func (m request) args() fmt.Stringer {
	switch m.method {
	case requestVote:
		return raftapi.RequestVoteArgs{
			Term:         m.term,
			CandidateId:  m.from,
			LastLogIndex: m.last.index,
			LastLogTerm:  m.last.term,
		}
	case installSnapshot:
		return raftapi.InstallSnapshotArgs{
			Term:              m.term,
			LeaderId:          m.from,
			LastIncludedIndex: m.last.index,
			LastIncludedTerm:  m.last.term,
			Data:              []byte(m.last.snapshot()),
		}
	}
	entries := make([]raftapi.Entry, m.last.index-m.prev.index)
	for e := m.last; e != m.prev; e = e.prev {
		entries[e.index-m.prev.index-1] = raftapi.Entry{Index: e.index, Term: e.term, Command: e.command}
	}
	return raftapi.AppendEntriesArgs{
		Term:         m.term,
		LeaderId:     m.from,
		PrevLogIndex: m.prev.index,
		PrevLogTerm:  m.prev.term,
		Entries:      entries,
		LeaderCommit: m.commit,
	}
}

// String returns the text that diagrams show for the request.
func (m request) String() string { return m.args().String() }

// A reply is the reply to a request of any method.
type reply struct {
	method method
	term   int
	yes    bool // VoteGranted or Success; for InstallSnapshot, the reply's term equals the request's
}

// String returns the text that diagrams show for the reply.
func (r reply) String() string {
	switch r.method {
	case requestVote:
		return raftapi.RequestVoteReply{Term: r.term, VoteGranted: r.yes}.String()
	case installSnapshot:
		return raftapi.InstallSnapshotReply{Term: r.term}.String()
	}
	return raftapi.AppendEntriesReply{Term: r.term, Success: r.yes}.String()
}
