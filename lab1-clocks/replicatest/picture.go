package replicatest

import (
	"cmp"
	"fmt"
	"strings"

	"distlabs/labrpc"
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
	return []explore.State{
		{Key: storesKey, Value: values.String(), Known: true},
		{Key: "neighbours", Value: c.links.neighboursOf(id), Known: true},
	}
}

// neighboursOf returns a text such as "1, 3". It is "all" while no link is cut, so that the picture draws no lines.
func (l links) neighboursOf(id labrpc.NodeID) string {
	if l == allLinks() {
		return "all"
	}
	var neighbours []string
	for other, works := range l[id] {
		if works && other != int(id) {
			neighbours = append(neighbours, fmt.Sprint(other))
		}
	}
	return cmp.Or(strings.Join(neighbours, ", "), "none")
}
