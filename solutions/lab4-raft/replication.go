package raft

import (
	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// This file has the follower's side of log replication. The leader's side is in leader.go.

// AppendEntries handles new log entries or a heartbeat from the leader.
//
// It replies Success if the log of this server now matches the leader's log up to
// the last entry of args. Requests may arrive late, more than once and out of
// order; an old request must not remove entries that a newer one has added. See
// Figure 2 of the Raft paper.
func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer rf.saveIfChanged() // before the reply leaves

	rf.maybeAdoptTerm(args.Term)
	reply.Term = rf.currentTerm

	// Step 1: reject a leader from an earlier term. (Raft §5.1)
	if args.Term < rf.currentTerm {
		return
	}
	rf.followLeader(args.LeaderId)

	// Step 2: reject entries that don't continue our log. (Raft §5.3)
	if !rf.logMatches(args.PrevLogIndex, args.PrevLogTerm) {
		reply.Conflict = rf.conflictAt(args.PrevLogIndex)
		return
	}
	reply.Success = true

	// Steps 3 and 4: truncate the log at the first conflict, and append what is missing.
	// Matching entries stay, because this request may be older than the rest of our log.
	for _, e := range args.Entries {
		if e.Index <= rf.log.lastIncluded.Index {
			continue // 4D: the snapshot contains it
		}
		if rf.logMatches(e.Index, e.Term) {
			continue
		}
		if rf.log.has(e.Index) {
			rf.log.truncateFrom(e.Index)
		}
		rf.log.append(e)
		rf.unsaved = true
	}

	// Step 5: commit what the leader has committed. Stop at the request's last entry,
	// because any entries after it may still differ from the leader's.
	lastNewIndex := args.PrevLogIndex + len(args.Entries)
	if n := min(args.LeaderCommit, lastNewIndex); n > rf.commitIndex {
		rf.commitUpTo(n)
	}
}

// followLeader reacts to a request from the current term's leader: a candidate gives up its
// election, and the election timer restarts. The caller must hold rf.mu. (Raft §5.2)
func (rf *Raft) followLeader(id labrpc.NodeID) {
	rf.becomeFollower()
	rf.resetElectionTimer()
	rf.recordLiveLeader(id) // 4E, 5A, 5C
}

// logMatches reports whether this server already has the leader's entry with the given index
// and term. The caller must hold rf.mu.
func (rf *Raft) logMatches(index raftapi.Index, term raftapi.Term) bool {
	if index < rf.log.lastIncluded.Index {
		return true // 4D: the entry was committed, so it is the same in both logs
	}
	return rf.log.has(index) && rf.log.at(index).Term == term
}

// conflictAt describes why the log doesn't match at index, so that the leader can go back by
// a whole term instead of a single entry. The caller must hold rf.mu. (Raft §5.3)
func (rf *Raft) conflictAt(index raftapi.Index) conflict {
	if !rf.log.has(index) {
		return conflict{Index: rf.log.lastIndex() + 1}
	}
	return conflict{Term: rf.log.at(index).Term, Index: rf.log.firstIndexOfSameTerm(index)}
}
