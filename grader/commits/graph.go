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

	// Version identifies the contents of the lab's files, ignoring stubs, line endings and the name of their folder. It covers
	// every folder that could be graded, so that no work is overlooked.
	Version string

	// Work and Stubs cover only the files that would be graded, which determine the date. Work maps the names of the changed
	// files to their contents' hashes.
	Work  map[string]string
	Stubs []string

	// HasNamedFile is true if the work is a document, and has the name that the course asks for.
	HasNamedFile bool
}

// FirstParent returns the hash of the previous commit on the same branch, or "".
func (n Node) FirstParent() string {
	if len(n.Parents) == 0 {
		return ""
	}
	return n.Parents[0]
}

// NoWork is the version of a commit in which all of the lab's files are stubs or missing.
const NoWork = "none"

// In returns a copy of the graph whose times are in a zone.
func (g Graph) In(zone *time.Location) Graph {
	g = slices.Clone(g)
	for i, n := range g {
		g[i].At = n.At.In(zone)
		g[i].AuthoredAt = n.AuthoredAt.In(zone)
		g[i].WrittenAt = n.WrittenAt.In(zone)
	}
	return g
}

// Find returns a commit, or nil.
func (g Graph) Find(id string) *Node {
	if i := slices.IndexFunc(g, func(n Node) bool { return n.ID == id }); i >= 0 {
		return &g[i]
	}
	return nil
}

// LastBy follows first parents from a commit until it finds one that isn't dated after a time. It may return nil.
func (g Graph) LastBy(id string, at time.Time) *Node {
	for i, n := range g {
		if n.ID == id && !n.At.After(at) {
			return &g[i]
		} else if n.ID == id {
			id = n.FirstParent()
		}
	}
	return nil
}

// LatestBefore returns the latest date among the commits that a commit is based on, or zero.
func (g Graph) LatestBefore(id string) (latest time.Time) {
	isAncestor := g.Ancestors(id)
	for _, n := range g {
		if n.ID != id && isAncestor[n.ID] && n.At.After(latest) {
			latest = n.At
		}
	}
	return latest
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
