package kvraft

import (
	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc"
)

// A KV is one server of the service.
type KV struct {
	// Your fields here (5A, 5B, 5C, 5D, 5E).
}

// MakeKV starts a server and returns it. The server begins with the snapshot on its disk,
// if there is one, and executes the commands that its Raft rf sends to applyCh.
func MakeKV(env *labrpc.Env, o kvapi.Options, rf kvapi.Raft, applyCh <-chan raftapi.ApplyMsg) *KV {
	// Your code here (5A, 5B).
	return &KV{}
}

// Kill stops the server without waiting for its goroutines. It replies NotLeader to all waiting
// and later requests, or Done if it has executed the command. The caller kills the Raft.
func (kv *KV) Kill() {
	// Your code here (5A).
}

// Do handles a client's command. It replies Done with the result when the command has been
// committed and executed.
//
// Do never executes a command twice: if the client sends its latest command again, the
// reply has the result of the first execution. An earlier command gets the reply Old. If
// this server is not the leader, or loses leadership while the request is waiting, Do
// replies NotLeader. (Raft §8)
func (kv *KV) Do(args *kvapi.DoArgs, reply *kvapi.DoReply) {
	// Your code here (5A, 5C, 5E).
}

// State returns a copy of the server's state.
func (kv *KV) State() kvapi.State {
	// Your code here (5A).
	return kvapi.State{}
}
