package raft

// AppendEntries handles new log entries or a heartbeat from the leader.
//
// It replies Success if the log of this server now matches the leader's log up to
// the last entry of args. Requests may arrive late, more than once and out of
// order; an old request must not remove entries that a newer one has added. See
// Figure 2 of the Raft paper.
func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	// Your code here (4A, 4B, 4C, 4D).
}
