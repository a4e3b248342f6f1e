package searchtest

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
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
	neighbours := peertest.Listing(explore.State{Key: neighboursState, Source: setByTheTest}, o.Graph[p])
	if o.players[p] == nil {
		if o.servents[p] == nil {
			return nil
		}
		own := slices.Sorted(slices.Values(o.servents[p].Neighbours()))
		neighbours = peertest.Listing(explore.State{Key: neighboursState}, own)
	}
	return append([]explore.State{neighbours}, o.files(p)...)
}

// states returns the nodes that a supernode lists, or an ordinary node's supernode, and the files of both.
func (n *Tiers) states(p labrpc.NodeID) []explore.State {
	if int(p) < len(n.Graph) {
		children := registered(n.supernodes[p])
		children.Known = true
		neighbours := peertest.Listing(explore.State{Key: neighboursState, Known: true, Source: setByTheTest}, n.Graph[p])
		return append([]explore.State{neighbours, children}, n.files(p)...)
	}
	if n.nodes[p] == nil {
		return nil
	}
	supernode := "none"
	if q, ok := n.nodes[p].Supernode(); ok {
		supernode = fmt.Sprint(q)
	}
	return append([]explore.State{{Key: supernodeState, Value: supernode}}, n.files(p)...)
}

const setByTheTest = "set by the test"

// The states that violations mark.
const (
	neighboursState = "neighbours"
	registeredState = "registered peers"
	supernodeState  = "supernode"
	sharesState     = "shares"
	foundState      = "found"
)

// registered returns the peers whose files an index or a supernode holds.
func registered(index any) explore.State {
	state := explore.State{Key: registeredState, Value: simtest.NotFound}
	isCatalogue := func(t reflect.Type) bool {
		return simtest.Holds[chordapi.File](t) && simtest.Holds[labrpc.NodeID](t)
	}
	if field, ok := simtest.FindField(index, "file", isCatalogue); ok {
		state.Source = field.Source()
		state = peertest.Set(state, simtest.ValuesIn[labrpc.NodeID](field.Value))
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
	var names []explore.Item
	for _, item := range w.shares[p].Items {
		names = append(names, explore.Item{Name: item.File.Name, Text: fmt.Sprintf("%q", item.File.Name)})
	}
	list := func(s explore.State, items []explore.Item) explore.State {
		return explore.List(s, items, w.MostItems(), func(i explore.Item) explore.Item { return i })
	}
	if names != nil {
		states = append(states, list(explore.State{Key: sharesState, Known: true, Source: setByTheTest}, names))
	}
	if r := w.results[p].Load(); r != nil {
		var found []explore.Item
		for _, hit := range r.hits {
			found = append(found, explore.Item{Name: hitText(hit.File.Name, hit.Owner)})
		}
		slices.SortFunc(found, func(a, b explore.Item) int { return strings.Compare(a.Name, b.Name) })
		states = append(states,
			explore.State{Key: "searched for", Value: fmt.Sprintf("%q", r.query), Known: true},
			list(explore.State{Key: foundState, Value: "nothing", Known: true}, found))
	}
	return states
}

// hitText returns the name of a hit in the list of what a search has found.
func hitText(file string, owner labrpc.NodeID) string { return fmt.Sprintf("%q at %d", file, owner) }

// found prints the name of a hit's file, and marks the hit in what a node's search has found.
func found(asker labrpc.NodeID, hit chordapi.Hit) *about.Arg {
	return about.With(hit.File.Name, about.Item(asker, foundState, hitText(hit.File.Name, hit.Owner)))
}

// notFound is like found for a hit that the search lacks. It also marks the file at its owner.
func notFound(asker labrpc.NodeID, hit chordapi.Hit) *about.Arg {
	return about.With(shared(hit), about.Missing(asker, foundState, hitText(hit.File.Name, hit.Owner)))
}

// shared prints the name of a hit's file, and marks it at its owner.
func shared(hit chordapi.Hit) *about.Arg { return about.Item(hit.Owner, sharesState, hit.File.Name) }

// unattached prints the number of a node that has no supernode.
func unattached(p labrpc.NodeID) *about.Arg {
	return about.With(p, about.Value(p, supernodeState, "none"))
}
