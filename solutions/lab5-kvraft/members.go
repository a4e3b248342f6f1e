package kvraft

import (
	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc"
)

// ChangeServers passes a change of the set of servers to the Raft and replies with its
// progress. It does not wait until the change is complete.
func (kv *KV) ChangeServers(args *kvapi.ChangeArgs, reply *kvapi.ChangeReply) {
	reply.Change, reply.Leader = kv.rf.ChangeServers(args.Servers), kv.rf.Leader()
}

// ChangeServers makes the service run on exactly these servers. It returns when the change
// is complete, however long that takes, or when env.Sleep returns false. Only one client at
// a time may change the servers.
func (c *Clerk) ChangeServers(servers []labrpc.NodeID) {
	args := &kvapi.ChangeArgs{Servers: servers}
	for c.env.Sleep(0) {
		var reply kvapi.ChangeReply
		answered := c.call("KV.ChangeServers", args, &reply)
		switch {
		case answered && reply.Change == raftapi.Done:
			return
		case answered && reply.Change != raftapi.NotLeader:
			c.env.Clock().Sleep(pause)
		default:
			c.chooseServer(answered, reply.Leader)
		}
	}
}
