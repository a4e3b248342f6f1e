package kvtest

import (
	"slices"
	"time"

	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
)

// Leader returns the leader with the highest term among these servers, or among all servers
// if none are named. It ignores servers that are down, and those that are not connected with a
// majority of their configuration: the others may already have another leader.
func (c *Cluster) Leader(among ...labrpc.NodeID) (leader labrpc.NodeID, ok bool) {
	if among == nil {
		among = c.Servers()
	}
	newest := -1
	for _, p := range among {
		if !c.Up(p) {
			continue
		}
		if term, leads := c.GetState(p); leads && term > newest && c.electable(p) {
			leader, newest = p, term
		}
	}
	return leader, newest >= 0
}

// electable reports whether a server is connected with a majority of its configuration: the newest
// one on its disk, or else the first.
func (c *Cluster) electable(p labrpc.NodeID) bool {
	near, servers := c.Net().Connected(p), c.Group(c.service(p))
	var first []labrpc.NodeID // as the Raft numbers them
	for q := range c.o.Servers {
		first = append(first, labrpc.NodeID(q))
	}
	return rafttest.HasMajority(rafttest.ConfigOn(c.Net().Disk(p), first), func(q labrpc.NodeID) bool {
		return 0 <= q && int(q) < len(servers) && c.Up(servers[q]) && slices.Contains(near, servers[q])
	})
}

// WaitForSteadyLeader waits until a server has been the leader for an election timeout. A
// server that has just been elected may have to step down immediately, because another
// candidate has already started a later term.
func (c *Cluster) WaitForSteadyLeader() labrpc.NodeID {
	for deadline := c.Now() + c.patience(); ; {
		leader := c.WaitForLeader()
		before, _ := c.GetState(leader)
		c.Idle(1)
		if term, leads := c.GetState(leader); leads && term == before {
			return leader
		}
		if c.Now() > deadline {
			c.Failf(Progress, "the test waited %s, but no server stayed leader for %s at a stretch",
				span(c.patience()), span(c.Timeout()))
		}
	}
}

// Minority returns this server and as many others as the rest can lose without losing its majority. These
// others are the servers with the highest numbers.
func (c *Cluster) Minority(with labrpc.NodeID) []labrpc.NodeID {
	others := c.Others(with)
	companions := max(0, len(others)/2-1)
	return append(others[len(others)-companions:], with)
}

// WaitForLeader waits until one of these servers is the leader, or any server if none are
// named. The leader may be deposed immediately afterwards.
func (c *Cluster) WaitForLeader(among ...labrpc.NodeID) labrpc.NodeID {
	var leader labrpc.NodeID
	for deadline := c.Now() + c.patience(); ; c.Sleep(10 * time.Millisecond) {
		var ok bool
		if leader, ok = c.Leader(among...); ok {
			return leader
		}
		if c.Now() > deadline {
			c.failNoLeader()
		}
	}
}
