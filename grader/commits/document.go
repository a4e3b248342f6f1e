package commits

import (
	"slices"
	"time"
)

// Code is graded at the end of each period, and the best score counts. The staff read a document only once, so one version
// must be chosen before anybody knows what it is worth.

// ForDocument reduces a decision, and each of its second possibilities, to the one version of a document that counts.
func (d Decision) ForDocument(f Facts) Decision {
	if d.Options == nil {
		return d
	}
	reduce := func(options []Option) []Option { return []Option{f.versionAmong(slices.Concat(d.Earlier, options))} }
	d.Doubts = slices.Clone(d.Doubts)
	for i, doubt := range d.Doubts {
		if doubt.Instead != nil {
			d.Doubts[i].Instead = reduce(doubt.Instead)
		}
	}
	d.Options = reduce(d.Options)
	d.Earlier = nil
	return d
}

// versionAmong returns the last version in the first period that has any. It prefers the file that the course asks for to
// other documents. Without any version, it returns the first option.
func (f Facts) versionAmong(all []Option) Option {
	period := func(o Option) int {
		if !f.Rule.FollowsDeadline() {
			return 0
		}
		return f.PeriodOf(o.At)
	}
	quality := func(o Option) int {
		switch n := f.Graph.Find(o.Commit.ID); {
		case n == nil || n.Version == NoWork:
			return 0
		case n.HasNamedFile:
			return 2
		}
		return 1
	}
	best := all[0]
	for _, o := range all[1:] {
		// Work that a fetch found just after the end of a period belongs to it, but doesn't replace a version from before.
		isInPeriod := !f.Rule.FollowsDeadline() || !o.Commit.At.After(f.Periods[period(o)].End)
		isNewer := period(o) == period(best) && quality(o) > 0 && isInPeriod
		if quality(o) > quality(best) || quality(o) == quality(best) && (period(o) < period(best) || isNewer) {
			best = o
		}
	}
	return best
}

// PeriodOf returns the index of the period that a time falls in.
func (f Facts) PeriodOf(at time.Time) int {
	period, _ := slices.BinarySearchFunc(f.Periods, at, func(p Period, at time.Time) int { return p.End.Compare(at) })
	return period
}

// VersionsAfter returns the commits on the way to the head that gave a document other contents than it has in a commit, the
// earliest first.
func (f Facts) VersionsAfter(id string) (later []Ref) {
	t := newTimeline(f)
	counted := t.nodes[id]
	for n := range t.firstParents(f.Head) {
		if counted == nil || t.contains(id, n.ID) {
			break
		}
		parent := t.nodes[n.FirstParent()]
		if n.Version != NoWork && n.Version != counted.Version && (parent == nil || parent.Version != n.Version) {
			later = append(later, n.Ref)
		}
	}
	slices.Reverse(later)
	return later
}
