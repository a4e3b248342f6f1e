// Command live runs a server of the key-value service as a process. It is also the clients of "lab kv" and of "lab
// cluster -chaos", whose calls must be linearizable. "lab cluster" compiles and starts it.
package main

import (
	"slices"

	raft "distlabs/lab4-raft"
	"distlabs/lab4-raft/live/raftnode"
	"distlabs/lab4-raft/raftapi"
	kvraft "distlabs/lab5-kvraft"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
	"distlabs/labrpc/cluster"
)

var node raftnode.Node

func main() {
	cluster.Main(cluster.Program{
		Serve:    serve,
		Shows:    raftnode.Shows,
		Watch:    node.Watch,
		Commands: map[string]cluster.Command{"kv": kv, "distribute": distribute, "chaos": underFaults},
	})
}

func serve(env *labrpc.Env, o cluster.Options) cluster.Server {
	applied := make(chan raftapi.ApplyMsg)
	rf := raft.MakeWith(env, raftnode.Options(env, o), applied)
	options := kvapi.Options{MaxState: o.MaxState, FastReads: o.FastReads, Sharded: o.Group > 0}
	service := kvraft.MakeKV(env, options, rf, applied)
	env.Serve(rf)
	env.Serve(service)
	s := node.Server(rf)
	if o.Groups > 0 {
		return inGroups(s, o.Group, service)
	}
	s.Change = func(servers []labrpc.NodeID) (possible, done bool) {
		var reply kvapi.ChangeReply
		service.ChangeServers(&kvapi.ChangeArgs{Servers: slices.Clone(servers)}, &reply)
		return reply.Change != raftapi.NotLeader, reply.Change == raftapi.Done
	}
	return s
}

// A clerk executes a command with the student's code, and returns the result.
type clerk func(kvapi.Command) kvapi.Result

// newClerk returns a clerk for all keys. If the cluster has groups, it is one of these clerks; otherwise they are nil.
func newClerk(c *cluster.Client, clerks *shards) clerk {
	if clerks != nil {
		return clerks.Do
	}
	return clerkOf(c.Env, c.Servers)
}

// clerkOf returns a new clerk for one service.
func clerkOf(env *labrpc.Env, servers []labrpc.NodeID) clerk {
	k := kvraft.MakeClerk(env, slices.Clone(servers))
	return func(command kvapi.Command) kvapi.Result { return kvtest.Call(k, command) }
}
