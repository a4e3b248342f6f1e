package raft

import (
	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// The key-value service uses the functions of this file. No test of this lab calls them.

// Leader returns the leader of the current term, or raftapi.Nobody if it is
// unknown.
func (rf *Raft) Leader() labrpc.NodeID {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role == leader {
		return rf.id
	}
	return rf.leaderId
}

// ReadIndex returns an index that a service must have executed before it answers a
// read: the result then includes every command that was committed before the call
// of ReadIndex. The index is that of a command, or 0. It is never that of an entry
// without a command, which the service would not receive.
//
// ReadIndex waits until this server is certain to be the leader. It returns false
// if the server is not the leader, or loses leadership while it waits. If
// Options.MaxDrift is above 0, a leader uses a lease instead of a round of
// messages. See §6.4 of Ongaro's dissertation.
func (rf *Raft) ReadIndex() (index raftapi.Index, isLeader bool) {
	r := rf.startRead()
	if r == nil {
		return 0, false
	}
	select {
	case index, isLeader = <-r.index:
		return index, isLeader
	case <-rf.done:
		return 0, false
	}
}
