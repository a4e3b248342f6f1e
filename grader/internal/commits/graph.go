package commits

import (
	"slices"
	"time"
)

// A Graph lists the commits on all of a repository's branches, children before their parents.
type Graph []Node

// A Node is a commit in a [Graph].
type Node struct {
	Ref
	WrittenAt time.Time // the earlier of its two dates; a rebase changes only At
	Parents   []string
	HasWork   bool // it changes the lab's files, other than by adding or updating stubs
}

// Ancestors returns the hashes of a commit and of everything that it is based on.
func (g Graph) Ancestors(id string) map[string]bool {
	found := map[string]bool{id: true}
	for _, n := range g {
		for _, parent := range n.Parents {
			found[parent] = found[parent] || found[n.ID]
		}
	}
	return found
}

// Descendants returns the hashes of a commit and of everything that is based on it.
func (g Graph) Descendants(id string) map[string]bool {
	found := map[string]bool{id: true}
	for _, n := range slices.Backward(g) {
		for _, parent := range n.Parents {
			found[n.ID] = found[n.ID] || found[parent]
		}
	}
	return found
}

// Tips returns the selected commits that no other selected commit is based on.
func (g Graph) Tips(selected map[string]bool) (tips []Node) {
	superseded := make(map[string]bool)
	for _, n := range g {
		if selected[n.ID] && !superseded[n.ID] {
			tips = append(tips, n)
		}
		for _, parent := range n.Parents {
			superseded[parent] = superseded[parent] || superseded[n.ID] || selected[n.ID]
		}
	}
	return tips
}
