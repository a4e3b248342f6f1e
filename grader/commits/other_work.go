package commits

import (
	"slices"
	"time"
)

// A merge, a rebase or a forced push can hide a commit that was on the default branch at the end of a period. Such a
// commit counts in addition to the period's own commit, so it can raise a grade but never lower it.

// otherWork is a commit that may deserve to count for a period.
type otherWork struct {
	pick
	doubt Doubt
}

// doubtsAboutOtherWork returns a doubt for each version of the files that may deserve an earlier period than it has.
func (t timeline) doubtsAboutOtherWork(picks []pick) (doubts []Doubt) {
	options := t.options(picks)
	for _, w := range t.otherWork(picks) {
		w.doubt.Files = w.Version
		w.doubt.Instead = append(slices.Clone(options), t.option(w.pick, t.writtenAt(w.Node)))
		doubts = append(doubts, w.doubt)
	}
	return doubts
}

// otherWork returns those versions, each with its earliest possible period.
func (t timeline) otherWork(picks []pick) (all []otherWork) {
	known := slices.Clone(picks)
	for period, p := range t.Periods {
		if p.IsClosed {
			break
		}
		for _, w := range slices.Concat(t.hiddenWork(period, picks), t.branchWork(period)) {
			isKnown := slices.ContainsFunc(known, func(k pick) bool { return k.period <= period && k.Version == w.Version })
			if !isKnown {
				known = append(known, w.pick)
				all = append(all, w)
			}
		}
	}
	return all
}

// isWatched reports whether the fetches show what the default branch had during the end of a period.
func (t timeline) isWatched(period int) bool {
	before, after := around(t.Fetches, t.Periods[period].End)
	hasNothingNewer := !exists(after) && before.Commit == t.Head
	return areClose(before, after) || hasNothingNewer
}

// hiddenWork returns the default branch's commits that were written by the end of a period, but seem to have arrived
// later.
func (t timeline) hiddenWork(period int, picks []pick) (all []otherWork) {
	if t.isWatched(period) {
		return nil
	}
	end := t.Periods[period].End
	tip := ""
	if i := slices.IndexFunc(picks, func(p pick) bool { return p.period == period }); i >= 0 {
		tip = picks[i].ID
	}
	before, after := t.tipsAround(end)
	isStep := t.stepsBetween(before, after)
	for _, n := range t.newest(func(n *Node) bool {
		return n.HasWork && isStep(n.ID) && !t.contains(tip, n.ID) && !t.writtenAt(n).After(end)
	}) {
		p := pick{n, period}
		if t.date(n).After(end) {
			all = append(all, otherWork{p, Doubt{Kind: Redated, Commit: n.Ref, Date: n.WrittenAt}})
		} else {
			all = append(all, otherWork{p, t.elsewhere(p, "")})
		}
	}
	if n := t.courseUpdateAfter(tip, after); n != nil {
		all = append(all, otherWork{pick{n, period}, Doubt{Kind: Reset, Commit: n.Ref}})
	}
	if before != "" && !t.contains(after, before) { // we don't know when the forced push happened
		all = append(all, otherWork{pick{t.nodes[before], period}, t.rewritten(pick{t.nodes[before], period})})
		if t.contains(before, after) {
			all = append(all, otherWork{pick{t.nodes[after], period}, t.rewritten(pick{t.nodes[after], period})})
		}
	}
	return all
}

// courseUpdateAfter returns the first change of the files after a commit if it is a merge or a rebase that only restores
// stubs. Otherwise it returns nil.
func (t timeline) courseUpdateAfter(commit, tip string) (next *Node) {
	for n := range t.firstParents(tip) {
		if n.ID == commit {
			if next == nil || next.HasWork || len(next.Parents) == 1 && next.AuthoredAt.Equal(next.At) {
				return nil
			}
			return next
		}
		if n.Parents != nil && t.nodes[n.Parents[0]].Version != n.Version {
			next = n
		}
	}
	return nil
}

// branchWork returns the work of a period that is on other branches.
func (t timeline) branchWork(period int) (all []otherWork) {
	for _, b := range t.Branches {
		for _, n := range t.newest(func(n *Node) bool {
			return t.isBranchWork(b, n) && t.PeriodOf(t.writtenAt(t.lastWithPossibleDate(n))) == period
		}) {
			p := pick{n, period}
			wasSuperseded := func(old Node) bool { // as after a squash merge and further commits
				return old.Version == n.Version && t.contains(t.Head, old.ID) && t.PeriodOf(t.date(&old)) <= period
			}
			switch {
			case slices.ContainsFunc(t.Graph, wasSuperseded):
			case b.IsDefault:
				all = append(all, otherWork{p, t.elsewhere(p, "")})
			case !t.isWatched(period):
				all = append(all, otherWork{p, t.elsewhere(p, b.Name)})
			case !t.containsVersion(t.Head, n.Version):
				all = append(all, otherWork{p, Doubt{Kind: WrongBranch, Commit: n.Ref, Detail: b.Name}})
			}
		}
	}
	return all
}

// lastWithPossibleDate returns a commit, or its nearest ancestor whose date isn't from the future.
func (t timeline) lastWithPossibleDate(commit *Node) *Node {
	for n := range t.firstParents(commit.ID) {
		if commit = n; !t.isFromFuture(n) {
			break
		}
	}
	return commit
}

// isBranchWork reports whether a commit changes the lab's files, and is on a branch but not on the default branch.
func (t timeline) isBranchWork(b Branch, n *Node) bool {
	return n.HasWork && t.contains(b.Commit, n.ID) && !t.contains(t.Head, n.ID)
}

// unmergedBranches returns the branches whose version of the lab's files isn't in the default branch's history.
func (t timeline) unmergedBranches() (branches []Branch) {
	for _, b := range t.Branches {
		hasWork := slices.ContainsFunc(t.Graph, func(n Node) bool { return t.isBranchWork(b, &n) })
		if hasWork && !b.IsDefault && !t.containsVersion(t.Head, t.nodes[b.Commit].Version) {
			branches = append(branches, b)
		}
	}
	return branches
}

func (t timeline) elsewhere(p pick, branch string) Doubt {
	return Doubt{
		Kind:   Elsewhere,
		Commit: Ref{ID: p.ID, At: p.WrittenAt},
		Detail: branch,
		Day:    t.Periods[p.period].Day,
	}
}

// newest returns the selected commits that no other selected commit is based on.
func (t timeline) newest(isSelected func(*Node) bool) (tips []*Node) {
	selected := make(map[string]bool)
	for i := range t.Graph {
		if n := &t.Graph[i]; isSelected(n) {
			selected[n.ID] = true
		}
	}
	for _, n := range t.Graph.Tips(selected) {
		tips = append(tips, t.nodes[n.ID])
	}
	return tips
}

// writtenAt returns the earliest time at which a commit's work can have been pushed.
func (t timeline) writtenAt(n *Node) time.Time {
	return earlier(n.WrittenAt, t.existedBy[n.ID])
}
