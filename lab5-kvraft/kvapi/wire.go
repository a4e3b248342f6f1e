package kvapi

import (
	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// A server provides the service KV with these methods:
//
//	KV.Do             DoArgs      DoReply
//	KV.ChangeServers  ChangeArgs  ChangeReply

// A Status is the outcome of a request.
type Status string

const (
	// Done means that the command has been committed and executed, by this request
	// or an earlier one.
	Done Status = "done"
	// NotLeader means that the client must try another server. The command may
	// nevertheless have been executed, or may be executed later.
	NotLeader Status = "not leader"
	// Old means that the server has already executed a later command from this client.
	// This command has been executed or never will be, and its result is no longer
	// stored.
	Old Status = "old"
)

// DoArgs is a request to execute a command.
type DoArgs struct{ Command Command }

// DoReply is the reply to [DoArgs].
type DoReply struct {
	Status Status
	Result Result        // if Done
	Leader labrpc.NodeID // if NotLeader: the result of Raft.Leader
}

// ChangeArgs is a request to run the service on exactly these servers. (5D)
type ChangeArgs struct{ Servers []labrpc.NodeID }

// ChangeReply is the reply to [ChangeArgs].
type ChangeReply struct {
	Change raftapi.Change // the progress; the client repeats the request until it is raftapi.Done
	Leader labrpc.NodeID  // if raftapi.NotLeader: as in DoReply
}
