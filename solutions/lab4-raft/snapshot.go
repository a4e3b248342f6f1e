package raft

import (
	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// Snapshot replaces the log up to and including index by a snapshot of the
// service. The service must have executed all of these entries. A snapshot is ignored
// if the saved one already covers its index. A snapshot is never empty, and nobody
// changes it afterwards.
//
// The service calls Snapshot between two receives from applyCh. See §7 of the Raft
// paper.
func (rf *Raft) Snapshot(index raftapi.Index, snapshot []byte) {
	rf.lock()
	defer rf.unlock()
	if index <= rf.log.start.Index {
		return
	}
	rf.log.discard(index)
	rf.snapshot, rf.unsaved = snapshot, true
}

// sendSnapshot sends the snapshot to a server that needs entries which are no longer
// in the log.
func (rf *Raft) sendSnapshot(to labrpc.NodeID, p *progress, m sending, args *InstallSnapshotArgs) {
	var reply InstallSnapshotReply
	if !rf.env.Peers()[to].Call("Raft.InstallSnapshot", args, &reply) {
		return
	}
	rf.lock()
	defer rf.unlock()
	if rf.stillLeads(to, p, reply.Term) {
		rf.matches(p, args.LastIncludedIndex)
		rf.answers(p, m)
	}
}

// InstallSnapshot handles a snapshot from the leader. If the snapshot contains
// entries that this server does not know to be committed, the server saves it and
// sends it to the service. Log entries after the snapshot must be kept if they are
// consistent with it. See Figure 13 of the Raft paper.
func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.lock()
	defer rf.unlock()
	if !rf.followLeader(args.LeaderId, args.Term, &reply.Term) || args.LastIncludedIndex <= rf.commitIndex {
		return
	}
	if rf.log.has(args.LastIncludedIndex) && rf.log.at(args.LastIncludedIndex).Term == args.LastIncludedTerm {
		rf.log.discard(args.LastIncludedIndex)
	} else {
		rf.log = raftLog{start: Entry{
			Index:  args.LastIncludedIndex,
			Term:   args.LastIncludedTerm,
			Config: rf.log.start.Config,
		}}
	}
	if args.Config != nil {
		rf.log.start.Config = args.Config
	}
	rf.snapshot, rf.unsaved = args.Data, true
	rf.installed = true
	rf.commit(args.LastIncludedIndex)
}
