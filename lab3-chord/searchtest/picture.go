package searchtest

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
)

// states returns the peers that the index lists, or a peer's files and its last search.
func (h *Hub) states(p labrpc.NodeID) []explore.State {
	if p == h.Options.Index {
		return []explore.State{registered(h.index)}
	}
	states := h.files(p)
	if h.sharers[p] != nil {
		left := map[bool]string{false: "no", true: "yes"}[h.left[p]]
		states = append(states, explore.State{Key: "has left", Value: left, Known: true})
	}
	return states
}

// states returns a servent's neighbours, its files and its last search.
func (o *Overlay) states(p labrpc.NodeID) []explore.State {
	neighbours := explore.State{Key: "neighbours", Value: peertest.List(o.Graph[p]), Source: setByTheTest}
	if o.players[p] == nil {
		if o.servents[p] == nil {
			return nil
		}
		neighbours.Value = peertest.List(slices.Sorted(slices.Values(o.servents[p].Neighbours())))
		neighbours.Source = ""
	}
	return append([]explore.State{neighbours}, o.files(p)...)
}

// states returns the nodes that a supernode lists, or an ordinary node's supernode, and the files of both.
func (n *Tiers) states(p labrpc.NodeID) []explore.State {
	if int(p) < len(n.Graph) {
		children := registered(n.supernodes[p])
		children.Known = true
		neighbours := explore.State{Key: "neighbours", Value: peertest.List(n.Graph[p]), Known: true, Source: setByTheTest}
		return append([]explore.State{neighbours, children}, n.files(p)...)
	}
	if n.nodes[p] == nil {
		return nil
	}
	supernode := "none"
	if q, ok := n.nodes[p].Supernode(); ok {
		supernode = fmt.Sprint(q)
	}
	return append([]explore.State{{Key: "supernode", Value: supernode}}, n.files(p)...)
}

const setByTheTest = "set by the test"

// registered returns the peers whose files an index or a supernode holds.
func registered(index any) explore.State {
	state := explore.State{Key: "registered peers", Value: simtest.NotFound}
	isCatalogue := func(t reflect.Type) bool {
		return simtest.Holds[chordapi.File](t) && simtest.Holds[labrpc.NodeID](t)
	}
	if field, ok := simtest.FindField(index, "file", isCatalogue); ok {
		state.Value, state.Source = peertest.Set(simtest.ValuesIn[labrpc.NodeID](field.Value)), field.Source()
	}
	return state
}

// A result is what a call of Search has returned.
type result struct {
	query string
	hits  []chordapi.Hit
}

// noteResult records a node's last search for the picture. The race detector would take this for a synchronisation.
func (w *SearchWorld) noteResult(asker labrpc.NodeID, query string, hits []chordapi.Hit) {
	if !labrpc.RaceEnabled {
		w.results[asker].Store(&result{query, hits})
	}
}

// files returns the files that a node shares, and what its last search has found.
func (w *SearchWorld) files(p labrpc.NodeID) (states []explore.State) {
	if w.isBrief {
		return nil
	}
	var names []string
	for _, item := range w.shares[p].Items {
		names = append(names, fmt.Sprintf("%q", item.File.Name))
	}
	if names != nil {
		states = append(states, explore.State{Key: "shares", Value: w.Items(names), Known: true, Source: setByTheTest})
	}
	if r := w.results[p].Load(); r != nil {
		var found []string
		for _, hit := range r.hits {
			found = append(found, fmt.Sprintf("%q at %d", hit.File.Name, hit.Owner))
		}
		slices.SortFunc(found, strings.Compare)
		states = append(states,
			explore.State{Key: "searched for", Value: fmt.Sprintf("%q", r.query), Known: true},
			explore.State{Key: "found", Value: cmp.Or(w.Items(found), "nothing"), Known: true})
	}
	return states
}
