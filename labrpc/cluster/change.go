package cluster

import (
	"slices"
	"sync"
	"time"

	"distlabs/labrpc"
)

// A changer changes the servers of the service while this node is the leader.
type changer struct {
	server Server

	mu       sync.Mutex      // protects the fields below
	servers  []labrpc.NodeID // the servers of the last order; nil if there was none
	done     bool            // this change is complete
	possible bool            // the student's code has shown that it can change the servers
	current  []labrpc.NodeID // the present servers, for a change that tests possible; nil if unknown
}

// order sets the servers. The same order may arrive several times.
func (c *changer) order(servers []int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if wanted := nodes(servers); len(servers) > 0 && !slices.Equal(wanted, c.servers) {
		c.servers, c.done = wanted, false
	}
}

// try records the service's present servers, and reports whether they can be changed.
func (c *changer) try(current []labrpc.NodeID) (possible bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.current = current
	return c.possible
}

// run requests changes until they are complete. It does not return.
func (c *changer) run() {
	for ; ; time.Sleep(reportEvery) {
		c.mu.Lock()
		servers := c.servers
		if c.done || servers == nil {
			servers = nil
			if !c.possible {
				servers = c.current
			}
		}
		c.mu.Unlock()
		if servers == nil {
			continue
		}
		if _, leader := c.server.Leads(); !leader {
			continue
		}
		possible, done := c.server.Change(slices.Clone(servers))
		c.mu.Lock()
		c.possible = c.possible || possible
		c.done = c.done || done && slices.Equal(servers, c.servers)
		c.mu.Unlock()
	}
}

func nodes(numbers []int) (ids []labrpc.NodeID) {
	for _, n := range numbers {
		ids = append(ids, labrpc.NodeID(n))
	}
	return ids
}
