package raft

import (
	"time"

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
	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer rf.saveIfChanged()
	if index <= rf.log.lastIncluded.Index {
		return
	}
	rf.log.discardUpTo(index)
	rf.snapshot = snapshot
	rf.unsaved = true
}

// restoreSnapshot continues from the saved snapshot after a restart. The service reads the
// snapshot from the disk itself, so its entries count as applied.
func (rf *Raft) restoreSnapshot(state *saved) {
	rf.log.lastIncluded.Index = state.LastIncludedIndex
	rf.log.lastIncluded.Term = state.LastIncludedTerm
	if state.Config != nil {
		rf.log.lastIncluded.Config = state.Config
	}
	rf.snapshot = rf.env.Persister().ReadSnapshot()
	rf.commitIndex = rf.log.lastIncluded.Index
	rf.lastApplied = rf.log.lastIncluded.Index
}

// snapshotArgs returns a request with this leader's snapshot. The caller must hold rf.mu.
func (rf *Raft) snapshotArgs() *InstallSnapshotArgs {
	return &InstallSnapshotArgs{
		Term:              rf.currentTerm,
		LeaderId:          rf.id,
		LastIncludedIndex: rf.log.lastIncluded.Index,
		LastIncludedTerm:  rf.log.lastIncluded.Term,
		Config:            rf.log.lastIncluded.Config,
		Data:              rf.snapshot,
	}
}

// sendInstallSnapshot sends one request, waits for the reply and handles it.
func (rf *Raft) sendInstallSnapshot(to labrpc.NodeID, p *progress, args *InstallSnapshotArgs, stamp requestStamp) {
	var reply InstallSnapshotReply
	if !rf.env.Peers()[to].Call("Raft.InstallSnapshot", args, &reply) {
		return
	}

	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer rf.saveIfChanged()
	rf.maybeAdoptTerm(reply.Term)
	if !rf.isReplicating(to, p) {
		return
	}
	rf.recordMatchAndCommit(p, args.LastIncludedIndex)
	p.silentSince = time.Now() // 4E
	rf.confirmReads(to, stamp) // 5C
}

// InstallSnapshot handles a snapshot from the leader. If the snapshot contains
// entries that this server does not know to be committed, the server saves it and
// sends it to the service. Log entries after the snapshot must be kept if they are
// consistent with it. See Figure 13 of the Raft paper.
func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer rf.saveIfChanged() // before the reply leaves

	rf.maybeAdoptTerm(args.Term)
	reply.Term = rf.currentTerm
	if args.Term < rf.currentTerm {
		return
	}
	rf.followLeader(args.LeaderId)
	if args.LastIncludedIndex <= rf.commitIndex {
		return // the snapshot has nothing new, and could take the service backwards
	}

	// Keep the entries after the snapshot only if they continue it.
	if rf.logMatches(args.LastIncludedIndex, args.LastIncludedTerm) {
		rf.log.discardUpTo(args.LastIncludedIndex)
	} else {
		rf.log = raftLog{lastIncluded: Entry{
			Index:  args.LastIncludedIndex,
			Term:   args.LastIncludedTerm,
			Config: rf.log.lastIncluded.Config,
		}}
	}
	if args.Config != nil {
		rf.log.lastIncluded.Config = args.Config
	}
	rf.snapshot = args.Data
	rf.unsaved = true
	rf.snapshotPending = true
	rf.commitUpTo(args.LastIncludedIndex)
}

// takePendingSnapshot advances lastApplied to the end of the installed snapshot, and returns
// the message for the service. The caller must hold rf.mu.
func (rf *Raft) takePendingSnapshot() raftapi.ApplyMsg {
	rf.snapshotPending = false
	rf.lastApplied = rf.log.lastIncluded.Index
	return raftapi.ApplyMsg{
		SnapshotValid: true,
		Snapshot:      rf.snapshot,
		SnapshotTerm:  rf.log.lastIncluded.Term,
		SnapshotIndex: rf.log.lastIncluded.Index,
	}
}
