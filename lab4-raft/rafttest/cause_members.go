package rafttest

import (
	"fmt"
	"slices"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// The functions in this file describe failures of changes of the configuration.

// failChange fails the test because ChangeServers has returned got, which is not in want.
func (c *Cluster) failChange(
	rule string, server labrpc.NodeID, servers Group, got raftapi.Change, want []raftapi.Change,
) {
	unknown := func(p labrpc.NodeID) bool { return !c.All().has(p) }
	var w cause
	switch {
	case len(servers) == 0 || slices.ContainsFunc(servers, unknown):
		w.Why = "ChangeServers also refuses a configuration that is empty or has a server that does not exist."
	case slices.Contains(want, raftapi.NotLeader):
		w.Why = "Only the leader can begin or continue a change."
	case slices.Contains(want, raftapi.Refused):
		w.Why = "While a change is in progress, ChangeServers refuses each request for other servers."
	default:
		w.Why = "ChangeServers returns UnderWay for the change that it begins or that is in progress, " +
			"and Done only after the new configuration is committed."
	}
	c.fail(w, rule, "ChangeServers of server %d for %v returned %q; it should return %q", server, servers, got, want)
}

// withoutLeader describes why TryChange has returned raftapi.NotLeader.
func (c *Cluster) withoutLeader() string {
	if p, term, ok := c.leader(c.All()); ok {
		return fmt.Sprintf("ChangeServers of server %d returned %q, although it is the leader of term %d",
			p, raftapi.NotLeader, term)
	}
	return "there is no leader that a majority follows: " + c.states(c.All())
}

// withoutChange returns the cause if no server has begun or continued a change.
func (c *Cluster) withoutChange() cause {
	if _, _, ok := c.leader(c.All()); ok {
		return cause{Why: "ChangeServers returns NotLeader only if the server is not the leader."}
	}
	return c.lastElection(c.All())
}

// failDisturbed fails the test because a removed server has deposed the leader of a term.
func (c *Cluster) failDisturbed(leader labrpc.NodeID, term raftapi.Term) {
	what, w := c.firstVoter(leader, term)
	if what == "" {
		what = "now " + c.states(c.All())
	}
	c.fail(w, RemovedDoNotDisrupt,
		"server %d was the leader of term %d, and no server of its configuration has failed since then, but %s",
		leader, term, what)
}
