package commits

import (
	"iter"
	"slices"
	"time"
)

// A timeline holds the facts, and the assumptions that fill the gaps between fetches. A second possibility is a copy
// with another assumption.
type timeline struct {
	Facts // without the observations whose commits have vanished

	// date returns when a commit was pushed, unless an observation lacked it after that time.
	date func(*Node) time.Time

	// observations lists the times at which we know what the default branch had, in order.
	observations []Span

	lostFetches []Span // their commits have vanished
	lastFetch   Span   // even if its commit has vanished; zero if there is none

	nodes     map[string]*Node
	ancestry  map[string]map[string]bool // a cache for contains
	existedBy map[string]time.Time       // when each commit was first seen, by a fetch or by a grading
}

func newTimeline(f Facts) timeline {
	t := timeline{
		Facts:     f,
		nodes:     make(map[string]*Node),
		ancestry:  make(map[string]map[string]bool),
		existedBy: make(map[string]time.Time),
	}
	for i := range f.Graph {
		t.nodes[f.Graph[i].ID] = &f.Graph[i]
	}
	if n := len(f.Fetches); n > 0 {
		t.lastFetch = f.Fetches[n-1]
	}
	t.Fetches, t.lostFetches = t.inGraph(f.Fetches)
	t.Gradings, _ = t.inGraph(f.Gradings)
	t.observations = t.Fetches
	for _, s := range merged(t.Fetches, t.Gradings) {
		t.markSeen(s.Commit, s.First)
	}
	t.markSeen(f.Head, f.ReadAt)
	for _, n := range f.Graph {
		t.markSeen(n.ID, later(f.ReadAt, f.BranchesAt))
	}
	t.date = func(n *Node) time.Time { return earlier(n.At, t.existedBy[n.ID]) }
	return t
}

// inGraph separates the observations whose commits are in the graph from the others. If a commit has vanished, another
// one with the same files takes its place.
func (t timeline) inGraph(spans []Span) (found, lost []Span) {
	for _, s := range spans {
		if n := t.find(s.Commit, s.Version); n != nil {
			s.Commit = n.ID
		} else if s.Commit != "" {
			lost = append(lost, s)
			continue
		}
		found = append(found, s)
	}
	return found, lost
}

// find returns a commit, or else the oldest commit with its version. It returns nil if there is neither.
func (t timeline) find(id, version string) *Node {
	if n := t.nodes[id]; n != nil {
		return n
	}
	for _, n := range slices.Backward(t.Graph) {
		if n.Version == version {
			return t.nodes[n.ID]
		}
	}
	return nil
}

// markSeen records that a commit and its ancestors existed at a time, unless they were seen earlier.
func (t timeline) markSeen(id string, at time.Time) {
	if _, isSeen := t.existedBy[id]; isSeen || t.nodes[id] == nil {
		return
	}
	t.existedBy[id] = at
	for _, parent := range t.nodes[id].Parents {
		t.markSeen(parent, at)
	}
}

// contains reports whether a commit is the tip or one of its ancestors.
func (t timeline) contains(tip, commit string) bool {
	if t.ancestry[tip] == nil {
		t.ancestry[tip] = t.Graph.Ancestors(tip)
	}
	return t.ancestry[tip][commit]
}

// containsVersion reports whether the tip or one of its ancestors has a version of the files.
func (t timeline) containsVersion(tip, version string) bool {
	return slices.ContainsFunc(t.Graph, func(n Node) bool { return n.Version == version && t.contains(tip, n.ID) })
}

// firstParents yields a commit, its first parent, and so on.
func (t timeline) firstParents(id string) iter.Seq[*Node] {
	return func(yield func(*Node) bool) {
		for n := t.nodes[id]; n != nil && yield(n); {
			n = t.nodes[n.FirstParent()]
		}
	}
}

// isFirstParent reports whether a commit is the tip or one of its first parents.
func (t timeline) isFirstParent(tip, commit string) bool {
	return slices.Contains(slices.Collect(t.firstParents(tip)), t.nodes[commit])
}

// arrival returns the first observation that contained a commit, and the one before it. Both are zero if none did.
func (t timeline) arrival(spans []Span, id string) (lacked, had Span) {
	for _, s := range spans {
		// Testing the time first avoids listing the ancestors of hundreds of commits.
		if !s.First.Before(t.existedBy[id]) && t.contains(s.Commit, id) {
			return lacked, s
		}
		lacked = s
	}
	return Span{}, Span{}
}

func merged(lists ...[]Span) []Span {
	all := slices.Concat(lists...)
	slices.SortStableFunc(all, func(a, b Span) int { return a.First.Compare(b.First) })
	return all
}

func earlier(a, b time.Time) time.Time { return slices.MinFunc([]time.Time{a, b}, time.Time.Compare) }

func later(a, b time.Time) time.Time { return slices.MaxFunc([]time.Time{a, b}, time.Time.Compare) }
