package replicatest

import (
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/explore"
)

// The states of a server that the test records.
const (
	storesKey = "stores" // the values of the watched keys
	clientKey = "client" // the latest call: "1 writes x=v1"
)

// statesOf returns what a picture shows about a server: its values, and the servers that its messages reach. The test
// reads the values after every message anyway, so this doesn't call the server again.
func (c *Cluster) statesOf(id labrpc.NodeID) []explore.State {
	watched := c.firstKeys(mostWatched)
	c.mu.Lock()
	defer c.mu.Unlock()
	n := c.nodes[id]
	if n.env == nil {
		return nil
	}
	values := n.shown
	if !c.IsLastLook() {
		values = values.only(watched)
	}
	items := values.items()
	return []explore.State{
		explore.List(explore.State{Key: storesKey, Value: "nothing", Known: true}, items, len(items), explore.Named),
		c.links.neighboursOf(id),
	}
}

// neighboursOf returns a list such as "1, 3". It is "all" while no link is cut, so that the picture draws no lines.
func (l links) neighboursOf(id labrpc.NodeID) explore.State {
	state := explore.State{Key: "neighbours", Value: "all", Known: true}
	if l == allLinks() {
		return state
	}
	var neighbours []int
	for other, works := range l[id] {
		if works && other != int(id) {
			neighbours = append(neighbours, other)
		}
	}
	state.Value = "none"
	return explore.List(state, neighbours, len(neighbours), explore.Named)
}

// on prints a fact, and marks its value in a server's list. If the value should be there but isn't, the picture says so.
func (f fact) on(server int) *about.Arg {
	if f.isGone || f.value == "" {
		return about.With(f, about.Item(server, storesKey, f.write))
	}
	return about.With(f, about.Missing(server, storesKey, f.write))
}
