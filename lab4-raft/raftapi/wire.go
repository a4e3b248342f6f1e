package raftapi

import "distlabs/labrpc"

// An Entry is an entry of the log.
type Entry struct {
	Index   Index
	Term    Term    // of the leader that created it
	Command any     // nil if the entry has no command
	Config  *Config // a new configuration, or nil (4E)
}

// A Config is a configuration: the servers that elect leaders and commit entries
// (4E).
//
// If New is empty, a majority of Old decides. Otherwise this is the joint
// configuration C_old,new, and every decision needs both a majority of Old and a
// majority of New. See §6 of the Raft paper.
type Config struct {
	Old []labrpc.NodeID
	New []labrpc.NodeID
}

// RequestVoteArgs is the request of a candidate for a vote (Raft, Figure 2).
type RequestVoteArgs struct {
	Term         Term // the candidate's term
	CandidateId  labrpc.NodeID
	LastLogIndex Index // index of the candidate's last entry
	LastLogTerm  Term  // term of the candidate's last entry
}

// RequestVoteReply is the reply to RequestVoteArgs.
type RequestVoteReply struct {
	Term        Term // the voter's term
	VoteGranted bool
}

// AppendEntriesArgs is the request of a leader to store entries. Without entries
// it is a heartbeat (Raft, Figure 2).
type AppendEntriesArgs struct {
	Term         Term // the leader's term
	LeaderId     labrpc.NodeID
	PrevLogIndex Index   // index of the entry before Entries
	PrevLogTerm  Term    // term of this entry
	Entries      []Entry // entries to store
	LeaderCommit Index   // the leader's commitIndex
}

// AppendEntriesReply is the reply to AppendEntriesArgs. A server may add fields
// that describe where the logs differ. If a reply has no such fields, the leader
// tries again with the entry before.
type AppendEntriesReply struct {
	Term    Term // the follower's term
	Success bool // the follower's log has the entry before Entries
}

// InstallSnapshotArgs is a snapshot that a leader sends instead of log entries. It
// is always complete: there are no chunks (Raft, Figure 13).
type InstallSnapshotArgs struct {
	Term              Term // the leader's term
	LeaderId          labrpc.NodeID
	LastIncludedIndex Index   // index of the last entry that the snapshot replaces
	LastIncludedTerm  Term    // term of this entry
	Config            *Config // the newest one up to this entry; nil means the initial configuration (4E)
	Data              []byte  // the snapshot
}

// InstallSnapshotReply is the reply to InstallSnapshotArgs.
type InstallSnapshotReply struct {
	Term Term // the follower's term
}

// Saved is the state that a server saves. The tests read it. A server encodes a
// struct with at least these fields with labgob and passes it as the first argument
// to Persister.Save. The second argument is the snapshot.
type Saved struct {
	CurrentTerm Term
	VotedFor    labrpc.NodeID // [Nobody] if the server has not voted in CurrentTerm
	Log         []Entry       // the entries after the snapshot; remove earlier ones, or they count towards the size limit too

	// The last entry that the snapshot replaces, or 0 without a snapshot (4D).
	LastIncludedIndex Index
	LastIncludedTerm  Term
	// Config is the newest configuration up to LastIncludedIndex. Nil means the
	// initial configuration (4E).
	Config *Config
}
