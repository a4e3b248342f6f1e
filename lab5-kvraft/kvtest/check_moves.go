package kvtest

import (
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// newMoves returns a checker of the steps of moves. A clerk may send Forget only after a group has replied to the Take
// of the same move ([ForgetComesLast]), and may change the place of a shard only with CompareAndSwap
// ([PlacesAreSwapped]). name must return the name of a node, and service the group of a server.
func newMoves(name func(labrpc.NodeID) string, service func(labrpc.NodeID) int) trace.Checker {
	type move struct {
		shard  string // its key
		number kvapi.Version
	}
	takes := make(map[int64]move) // by call
	taken := make(map[move]bool)
	return trace.CheckerFunc(func(e *trace.Event) *trace.RuleError {
		if e.Kind != trace.Send || e.Method != "KV.Do" {
			return nil
		}
		if e.Reply {
			var reply kvapi.DoReply
			if m, ok := takes[e.Call]; ok && e.Payload.Unmarshal(&reply) == nil && reply.Status == kvapi.Done {
				taken[m] = true
			}
			return nil
		}
		var args kvapi.DoArgs
		if e.Payload.Unmarshal(&args) != nil {
			return nil
		}
		c := args.Command
		m := move{shard: c.Key, number: c.Version}
		ofPlace := c.Key == kvapi.PlaceKey(kvapi.ShardOf(c.Key))
		overwrites := c.Op != kvapi.Get && c.Op != kvapi.CompareAndSwap
		switch {
		case c.Op == kvapi.Take:
			takes[e.Call] = m
		case c.Op == kvapi.Forget && !taken[m]:
			return Rules.BrokenAt(ForgetComesLast, e,
				"a clerk on %s sent %v, but no group has replied to Take(%s, move %d)",
				name(labrpc.NodeID(e.Node)), c, m.shard, m.number)
		case service(labrpc.NodeID(e.To)) == 0 && ofPlace && overwrites:
			return Rules.BrokenAt(PlacesAreSwapped, e, "a clerk on %s sent %v to the placement service",
				name(labrpc.NodeID(e.Node)), c)
		}
		return nil
	})
}
