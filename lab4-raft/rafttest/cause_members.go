package rafttest

import (
	"fmt"
	"slices"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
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
		w.Why = "ChangeServers also refuses a configuration that is empty or includes a nonexistent server."
	case slices.Contains(want, raftapi.NotLeader):
		w.Why = "Only the leader can begin or continue a change."
	case slices.Contains(want, raftapi.Refused):
		w.Why = "While a change is in progress, ChangeServers refuses requests for any other set of servers."
	default:
		w.Why = "ChangeServers returns UnderWay when it starts a change and while that change is in progress. It " +
			"returns Done only after the new configuration is committed."
	}
	c.fail(w, rule, "server %d's ChangeServers for %v returned %q; it should return %q",
		server, servers, about.Value(server, "returned", got), about.Value(server, "expected", want))
}

// withoutLeader describes why TryChange has returned raftapi.NotLeader.
func (c *Cluster) withoutLeader() string {
	if p, term, ok := c.leader(c.All()); ok {
		return fmt.Sprintf("ChangeServers on server %d returned %q, although that server is the leader of term %d",
			p, raftapi.NotLeader, term)
	}
	return "no leader has the support of a majority: " + c.states(c.All())
}

// withoutChange returns the cause if no server has begun or continued a change.
func (c *Cluster) withoutChange() cause {
	if _, _, ok := c.leader(c.All()); ok {
		return cause{Why: "ChangeServers returns NotLeader only if the server is not the leader."}
	}
	return c.missingLeader(c.All())
}

// failDisturbed fails the test because a removed server has deposed the leader of a term.
func (c *Cluster) failDisturbed(leader labrpc.NodeID, term raftapi.Term) {
	what, w := c.firstVoter(leader, term)
	if what == "" {
		what = "now " + c.states(c.All())
	}
	c.fail(w, RemovedDoNotDisrupt,
		"server %d was the leader of term %d, and no server in its configuration has failed since then, but %s",
		leader, term, what)
}
