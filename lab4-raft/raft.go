package raft

import (
	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// A Raft is one server of a replicated log.
type Raft struct {
	// Your fields here (4A, 4B, 4C, 4D, 4E).
}

// Make returns a server with the default options: its configuration consists of
// all peers.
func Make(env *labrpc.Env, applyCh chan raftapi.ApplyMsg) *Raft {
	return MakeWith(env, raftapi.DefaultOptions(env), applyCh)
}

// MakeWith returns a server that runs as a follower and continues from the state
// on its disk. Other servers can reach it only after MakeWith has returned.
//
// The server sends committed commands to applyCh in the order of the log. It never
// closes the channel. The service may be slow, and it may call any method of the
// server before it receives the next message.
func MakeWith(env *labrpc.Env, o raftapi.Options, applyCh chan raftapi.ApplyMsg) *Raft {
	// Your code here (4A, 4B, 4C, 4D, 4E).
	return &Raft{}
}

// Kill stops the server: it sends no more messages, neither to its peers nor to
// its service, and its goroutines return. Kill does not wait for them. It is called
// at most once. The service may still call other methods: they return, and their
// results are not used. The server may still deliver commands that it had already
// taken from its log.
func (rf *Raft) Kill() {
	// Your code here (4A, 4B).
}

// GetState returns the current term and whether this server believes that it is
// the leader.
func (rf *Raft) GetState() (term raftapi.Term, isLeader bool) {
	// Your code here (4A).
	return 0, false
}

// Start proposes a command for the log and returns immediately. If this server is
// not the leader, isLeader is false. Otherwise index is the position at which the
// command will be if it is committed, and term is the current term.
//
// A true isLeader does not guarantee that the command will be committed: the
// leader may crash or lose an election first.
func (rf *Raft) Start(command any) (index raftapi.Index, term raftapi.Term, isLeader bool) {
	// Your code here (4B).
	return 0, 0, false
}
