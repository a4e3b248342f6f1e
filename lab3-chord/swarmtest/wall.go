package swarmtest

import (
	"slices"
	"sync"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// A Wall is a list of peers that replaces the tracker.
type Wall struct {
	mu    sync.Mutex
	names []labrpc.NodeID // protected by mu
}

// NewWall returns an empty list.
func NewWall() *Wall { return &Wall{} }

// At returns a node's access to the list.
func (w *Wall) At(env *labrpc.Env) chordapi.Finder { return glance{w, env.ID()} }

// Names returns the peers on the list in ascending order.
func (w *Wall) Names() []labrpc.NodeID {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Sorted(slices.Values(w.names))
}

type glance struct {
	wall *Wall
	p    labrpc.NodeID
}

// Announce adds the peer to the list and returns the others.
func (g glance) Announce(chordapi.InfoHash) ([]labrpc.NodeID, bool) {
	g.wall.mu.Lock()
	defer g.wall.mu.Unlock()
	others := slices.DeleteFunc(slices.Clone(g.wall.names), func(p labrpc.NodeID) bool { return p == g.p })
	if !slices.Contains(g.wall.names, g.p) {
		g.wall.names = append(g.wall.names, g.p)
	}
	return others, true
}
