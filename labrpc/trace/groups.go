package trace

import (
	"slices"
	"strings"
)

// Groups describes nodes that replicate each other. Diagrams and pictures draw each group as one box, and fold away the
// events of the protocol that its members run.
//
// A box shows the members' states "leads" and "term", and the states with the keys below.
type Groups struct {
	Protocol string  `json:"protocol"` // the service whose messages only replicate: "Raft"
	All      []Group `json:"all"`
}

// A Group consists of nodes with consecutive numbers.
type Group struct {
	Name  string `json:"name"` // "group 2"
	Nodes []int  `json:"nodes"`
}

// The keys in [HTMLOptions.States] that the picture of [Groups] draws. All members of a group have the same values of
// the first three. A list has the structure of explore.List.
const (
	ShardsKey   = "shards"         // a list; a shard with a remark may also be elsewhere
	MovesKey    = "moves"          // a list of the groups to which shards are moving; an item's remark is the shard
	LastMoveKey = "last move here" // describes the latest move of one of its shards to the group
	NetworkKey  = "network"        // Connected, CutOff or Deposed
	OpenCallKey = "open call"      // the name of a client's call, until it returns
	NeedsKey    = "needs"          // a list of the groups that this call needs
)

// The values of the state [NetworkKey].
const (
	Connected = "connected"
	CutOff    = "cut off"
	Deposed   = "deposed" // a leader is cut off from its group, but all other nodes can reach it
)

// of returns the group of a node, or nil. g may be nil.
func (g *Groups) of(node int) *Group {
	if g == nil {
		return nil
	}
	if i := slices.IndexFunc(g.All, func(group Group) bool { return slices.Contains(group.Nodes, node) }); i >= 0 {
		return &g.All[i]
	}
	return nil
}

// isInternal reports whether an event belongs to the groups' protocol, which also owns their disks. g may be nil.
func (g *Groups) isInternal(e *Event) bool {
	switch {
	case g == nil:
		return false
	case e.Kind.message():
		service, _, _ := strings.Cut(e.Method, ".")
		return service == g.Protocol
	}
	return (e.Kind == Save || e.Kind == Durable) && g.of(e.Node) != nil
}
