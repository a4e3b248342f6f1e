package kvtest

import (
	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc/trace"
)

// commits follows the commit index of each server, as far as the messages of its Raft show it.
type commits struct {
	known map[int]raftapi.Index   // by server
	reach map[int64]raftapi.Index // what a follower can commit if it accepts the AppendEntries of a call
}

// Observe implements [trace.Checker].
func (c *commits) Observe(e *trace.Event) error {
	if e.Kind == trace.Crash {
		delete(c.known, e.Node)
	}
	if e.Kind != trace.Send || e.Method != "Raft.AppendEntries" {
		return nil
	}
	index := c.reach[e.Call]
	if e.Reply {
		var reply raftapi.AppendEntriesReply
		if e.Payload.Unmarshal(&reply) != nil || !reply.Success {
			return nil
		}
	} else {
		var args raftapi.AppendEntriesArgs
		if e.Payload.Unmarshal(&args) != nil {
			return nil
		}
		index = args.LeaderCommit
		c.reach[e.Call] = min(index, args.PrevLogIndex+len(args.Entries))
	}
	c.known[e.From] = max(c.known[e.From], index)
	return nil
}
