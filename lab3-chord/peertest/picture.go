package peertest

import (
	"slices"
	"strings"

	"distlabs/labrpc"
)

// The number of items that a state lists.
const (
	fewItems  = 8
	mostItems = 1000 // in the last picture, which picks those that the violation names
)

// Items returns the value of a state that is a list, or "" if the list is empty.
func (w *World) Items(items []string) string {
	most := fewItems
	if w.IsLastLook() {
		most = mostItems
	}
	if len(items) > most {
		items = append(slices.Clip(items[:most]), "…")
	}
	return strings.Join(items, ", ")
}

// Set is like [List], but sorts the nodes and lists each of them once.
func Set(nodes []labrpc.NodeID) string {
	return List(slices.Compact(slices.Sorted(slices.Values(nodes))))
}
