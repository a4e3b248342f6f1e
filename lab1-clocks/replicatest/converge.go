package replicatest

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

const (
	// Patience is the time within which a write must spread while all servers are up and all links work. It is short,
	// because the cost of checking a server that keeps accepting writes grows with the square of this time.
	Patience = 30 * time.Second

	// LongPatience is that time while a server is down or a link is cut. A server that pauses for 1 s and then waits for
	// one random peer needs 2 s for each try. It takes longer than this for four hops less than once in 10 million times.
	LongPatience = 3 * time.Minute
)

// A holding is what a server had when a wait began, and so must pass on.
type holding struct {
	server labrpc.NodeID
	knows  knowledge
	tokens []string
}

// Settle restarts the servers that are down, mends all links, and waits until the servers agree.
func (c *Cluster) Settle() {
	for id := range labrpc.NodeID(Servers) {
		c.Revive(id)
	}
	c.setLinks(allLinks())
	c.Converge()
}

// Converge waits until each server has the writes that the servers within its reach have now, and accepts their tokens.
// If that takes too long, it violates [WritesSpread], so messages must be timely.
func (c *Cluster) Converge() { c.ConvergeWhile(nil) }

// ConvergeWhile is like [Cluster.Converge], and calls busy every 50 ms until the servers have converged. busy may be nil.
func (c *Cluster) ConvergeWhile(busy func()) {
	began, limit, groups := c.Now(), c.patience(), c.Net().Groups()
	holdings := make([][]holding, len(groups))
	for i, group := range groups {
		for _, id := range group {
			holdings[i] = append(holdings[i], c.holdingOf(id))
		}
	}
	for i, group := range groups {
		for _, id := range group {
			for late := c.lag(id, holdings[i], limit); late != nil; late = c.lag(id, holdings[i], limit) {
				waited := c.Now() - began
				if waited >= limit {
					c.failLate(late, began)
				}
				pause := 50 * ms
				if busy != nil {
					busy()
				} else {
					pause = min(max(pause, waited/4), limit-waited) // a long wait needs few looks
				}
				c.Sleep(pause)
			}
		}
	}
}

// Insist repeats a client's Put at a server until that server accepts it. The client's token must come from a server
// within its reach.
func (c *Cluster) Insist(client int, server labrpc.NodeID) {
	began, limit := c.Now(), c.patience()
	for c.Put(client, server); c.client(client).key != ""; c.Put(client, server) {
		if c.Now()-began >= limit {
			c.failLate(Rules.Broken(WritesSpread, "after %v, server %d still refuses client %d's Put with a token from server %d",
				limit, server, client, c.client(client).issuer), began)
		}
		c.Sleep(time.Second)
	}
}

// patience returns the time within which a write must spread in the current network.
func (c *Cluster) patience() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.links != allLinks() || slices.ContainsFunc(c.nodes[:], func(n node) bool { return n.isDown }) {
		return LongPatience
	}
	return Patience
}

func (c *Cluster) holdingOf(id labrpc.NodeID) holding {
	var newClientsToken string
	c.lookAtAll(id, func(n node) { _, newClientsToken, _ = n.replica.Get("x", "") })
	c.mu.Lock()
	defer c.mu.Unlock()
	return holding{
		server: id,
		knows:  maps.Clone(c.history.servers[id].knows),
		tokens: []string{newClientsToken, c.nodes[id].lastToken},
	}
}

// lookAtAll checks all keys of a server, and then lets f call Get.
func (c *Cluster) lookAtAll(id labrpc.NodeID, f func(node)) {
	c.visit(id, func(n node) {
		c.look(n, c.read(n, c.firstKeys(math.MaxInt)))
		c.call(n, "Get", func() { f(n) })
	})
	c.awaitChecks()
}

// lag describes something that a server still lacks from its group, or returns nil.
func (c *Cluster) lag(id labrpc.NodeID, group []holding, limit time.Duration) (late *trace.RuleError) {
	c.lookAtAll(id, func(n node) {
		for _, h := range group {
			for _, token := range h.tokens {
				if _, _, ok := n.replica.Get("x", token); !ok && late == nil {
					late = Rules.Broken(WritesSpread, "after %v, server %d still refuses the token %.40q from server %d",
						limit, id, token, h.server)
				}
			}
		}
	})
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, h := range group {
		if f, ok := c.history.servers[id].last.contradiction(h.knows); ok {
			return c.history.explainLag(int(id), int(h.server), f, limit)
		}
	}
	return late
}

// failLate fails the run with something that hasn't happened since a time, and says which links have worked.
func (c *Cluster) failLate(late *trace.RuleError, since time.Duration) {
	c.mu.Lock()
	network := "all links have worked"
	if working := c.links.bothWays(); working != allLinks() {
		network = fmt.Sprint("the test has connected ", working)
	}
	for id, n := range c.nodes {
		if n.isDown {
			network += fmt.Sprintf(", and server %d has been down", id)
		}
	}
	c.mu.Unlock()
	late.Late = true
	late.Show(nil, "Since %s, %s.", trace.Seconds(since), network)
	c.Fail(late)
}
