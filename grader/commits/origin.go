package commits

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"time"

	"distlabs/grader/internal/format"
)

// All labs share a repository, so the last commit is often about the next lab. Work is therefore dated by the commit that
// gave the graded files their contents, following first parents.

// An Origin says when a commit's work was complete, according to the commits' own dates.
type Origin struct {
	Since    *Node     // the commit that completed the work
	BasedOn  time.Time // the latest date among the ancestors of Since
	Earliest Bound
	resets   []reset
}

// A Bound is the earliest time at which a version of the files can have existed.
type Bound struct {
	At   time.Time // zero if nothing limits it
	Why  string    // why At can be before the commit's date; "" if it is that date
	Kind Kind      // the same reason, for a doubt
}

// A reset is a commit that replaced a file with its stub after the other files were complete.
type reset struct {
	by, parent Ref
	file       string
}

// OriginOf dates a commit that is graded without any earlier commit to fall back on. It therefore looks past changes that
// leave no new work behind: restoring a stub, and adding a file that is deleted again.
func OriginOf(graph Graph, id string) Origin {
	t := newTimeline(Facts{Graph: graph})
	commit := t.nodes[id]
	names := slices.Collect(maps.Keys(commit.Work))
	isSame := func(a, b *Node) bool {
		return !slices.ContainsFunc(names, func(name string) bool { return a.Work[name] != b.Work[name] })
	}
	for name := range t.oldestLike(commit, isSame).Work {
		if !slices.Contains(commit.Stubs, name) {
			names = append(names, name) // if the file was deleted later, the work wasn't complete until then
		}
	}
	since := t.oldestLike(commit, isSame)
	return Origin{
		Since:    since,
		BasedOn:  graph.LatestBefore(since.ID),
		Earliest: t.bounds(isSame)[id],
		resets:   t.resets(commit, since),
	}
}

// since returns the last commit that changed any of another commit's graded files.
func (t timeline) since(commit *Node) *Node {
	return t.oldestLike(commit, func(a, b *Node) bool { return maps.Equal(a.Work, b.Work) })
}

// oldestLike follows a commit's first parents for as long as their files are the same.
func (t timeline) oldestLike(commit *Node, isSame func(a, b *Node) bool) *Node {
	for n := range t.firstParents(commit.ID) {
		if !isSame(n, commit) {
			break
		}
		commit = n
	}
	return commit
}

// resets returns the last reset of each of a commit's stubs, if it came after another commit.
func (t timeline) resets(commit, after *Node) (found []reset) {
	for _, name := range commit.Stubs {
		n := t.oldestLike(commit, func(a, _ *Node) bool { return slices.Contains(a.Stubs, name) })
		if t.contains(after.ID, n.ID) {
			continue
		}
		if parent := t.nodes[n.Parents[0]]; parent.Work[name] != "" {
			found = append(found, reset{by: n.Ref, parent: parent.Ref, file: path.Base(name)})
		}
	}
	return found
}

// bounds returns the bound for each commit's files.
func (t timeline) bounds(isSame func(a, b *Node) bool) map[string]Bound {
	known := make(map[string]Bound)
	byTime := func(a, b Bound) int { return a.At.Compare(b.At) }
	for _, n := range slices.Backward(t.Graph) {
		var same, all []Bound
		for i, parent := range n.Parents {
			b, isUnchanged := known[parent], isSame(t.nodes[parent], &n)
			if b.Why == "" && (i > 0 || !isUnchanged) {
				b.Kind = Merged
				b.Why = fmt.Sprintf("commit %s merges work of %s", n.Short(), format.Time(b.At))
			}
			all = append(all, b)
			if isUnchanged {
				same = append(same, b)
			}
		}
		own := Bound{At: n.WrittenAt}
		if n.AuthoredAt.Before(n.At) {
			own.Kind = Redated
			own.Why = fmt.Sprintf("the author's date of commit %s is %s", n.Short(), format.Time(n.AuthoredAt))
		}
		switch {
		case n.IsCut:
			own = Bound{Kind: Shallow, Why: "the clone has only the newest commits (git fetch --unshallow gets the others)"}
		case same != nil:
			own = slices.MinFunc(same, byTime)
		case len(all) > 1: // the merge may only have combined the work of both sides
			own = slices.MinFunc([]Bound{own, slices.MaxFunc(all, byTime)}, byTime)
		}
		known[n.ID] = own
	}
	return known
}

// AddTo completes a history with the origin and the doubts about its date. lateDay returns 0 for a time that is on time.
func (o Origin) AddTo(h *History, lateDay func(time.Time) int) {
	h.Since = o.Since.Ref
	h.BasedOn = o.BasedOn
	doubt := func(kind Kind, about Ref, date time.Time, detail string) {
		h.Doubts = append(h.Doubts, Doubt{Kind: kind, Commit: about, Date: date, Detail: detail})
	}
	day := lateDay(h.Since.At)
	switch {
	case day == 0 && (lateDay(o.BasedOn) > 0 || o.BasedOn.After(h.Since.At.Add(clockSkew))):
		doubt(Backdated, h.Since, o.BasedOn, "")
	case lateDay(o.Since.AuthoredAt) > day:
		doubt(Redated, h.Since, o.Since.AuthoredAt, "")
	case h.Unsearched != "":
		doubt(Unsearched, h.Since, time.Time{}, h.Unsearched)
	case o.Earliest.Kind != "" && lateDay(o.Earliest.At) < day:
		doubt(o.Earliest.Kind, h.Since, o.Earliest.At, "")
	}
	for _, r := range o.resets {
		if lateDay(r.by.At) > day {
			doubt(Reset, r.by, h.Since.At, r.file)
			h.Erased = r.parent
		}
	}
}
