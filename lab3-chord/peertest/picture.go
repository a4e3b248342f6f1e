package peertest

import (
	"slices"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
)

// The number of items that a state lists.
const (
	fewItems  = 8
	mostItems = 1000 // in the last picture, which picks those that the violation marks
)

// MostItems returns the number of items that a state should list now.
func (w *World) MostItems() int {
	if w.IsLastLook() {
		return mostItems
	}
	return fewItems
}

// Listing returns a state whose value is the [List] of some nodes. A violation can mark each of them.
func Listing[N int | labrpc.NodeID](s explore.State, nodes []N) explore.State {
	s = explore.List(s, nodes, len(nodes), explore.Named)
	s.Value = List(nodes)
	return s
}

// Set is like [Listing], but sorts the nodes and lists each of them once.
func Set(s explore.State, nodes []labrpc.NodeID) explore.State {
	return Listing(s, slices.Compact(slices.Sorted(slices.Values(nodes))))
}
