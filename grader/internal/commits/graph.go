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
	AuthoredAt time.Time
	WrittenAt  time.Time // the earlier of its two dates; a rebase changes only At
	Parents    []string
	IsCut      bool     // its parents are missing from the clone
	Branches   []Branch // the branches that end here

	// HasWork is true if it changes the lab's files, other than by adding, updating or restoring stubs.
	HasWork bool

	// Version identifies the contents of the lab's files, ignoring stubs and the name of their folder.
	Version string
}

// NoWork is the version of a commit in which all of the lab's files are stubs or missing.
const NoWork = "none"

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

// BranchesOutside returns the branches that a commit doesn't contain. If a branch and the server's copy of it end at the
// same commit, it lists only one of them.
func (g Graph) BranchesOutside(id string) (branches []Branch) {
	isInside := g.Ancestors(id)
	isDefault := func(b Branch) bool { return b.IsDefault }
	for _, n := range g {
		if n.Branches != nil && !isInside[n.ID] {
			branches = append(branches, n.Branches[max(0, slices.IndexFunc(n.Branches, isDefault))])
		}
	}
	return branches
}
