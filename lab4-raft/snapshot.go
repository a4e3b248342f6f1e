package raft

import "distlabs/lab4-raft/raftapi"

// Snapshot replaces the log up to and including index by a snapshot of the
// service. The service must have executed all of these entries. A snapshot is ignored
// if the saved one already covers its index. A snapshot is never empty, and nobody
// changes it afterwards.
//
// The service calls Snapshot between two receives from applyCh. See §7 of the Raft
// paper.
func (rf *Raft) Snapshot(index raftapi.Index, snapshot []byte) {
	// Your code here (4D).
}

// InstallSnapshot handles a snapshot from the leader. If the snapshot contains
// entries that this server does not know to be committed, the server saves it and
// sends it to the service. Log entries after the snapshot must be kept if they are
// consistent with it. See Figure 13 of the Raft paper.
func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	// Your code here (4D).
}
