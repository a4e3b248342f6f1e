package commits

import (
	"slices"
	"time"
)

// A Period is a time in which all work gets the same penalty.
type Period struct {
	Day      int // the first late day in the period; 0 for the period before the deadline
	End      time.Time
	IsClosed bool // its work doesn't count
}

// Never is the end of the last period.
var Never = time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC)

// Facts holds everything that a decision depends on.
type Facts struct {
	Evidence
	Rule Rule

	// Periods lists the periods in order. The first one ends at the deadline, and the last one ends [Never].
	Periods []Period

	// Graph contains Head and the Graded commit, unless the repository is empty or Unreadable says what went wrong.
	Graph      Graph
	Unreadable string

	// Graded describes the forced commit if there is one, and otherwise Head.
	Graded     History
	IsPersonal bool      // the staff forced the commit for this student alone
	HandedIn   time.Time // the time in the staff's list, or zero

	Finals []Final // nil unless [Rule.KeepsFinals]; Graph contains those that can still be read
}

// A Decision lists the commits that count, and the second possibilities.
type Decision struct {
	// Options lists the commits, the earliest first. It has a commit from a closed period only if there is no other.
	Options []Option
	Doubts  []Doubt

	// Earlier lists the commits that count besides Options in every possibility, the earliest first: those of earlier
	// final grades, and the on-time commits under the rule [Better].
	Earlier []Option

	Ignored  Ref      // the newest work that the rule ignores; may be zero
	Unmerged []Branch // the branches with work that the default branch never had
}

// Decide applies the rule to the facts. It depends only on its argument, and takes two steps:
//
//  1. Find each period's commits (options.go). If two fetches closely surround the period's end, they decide. Otherwise
//     a commit was pushed at its date, but not before a fetch that lacked it.
//  2. For each second possibility that the evidence leaves open, list the commits that would count instead
//     (doubts.go and other_work.go).
//
// If only one commit can count, origin.go dates it and named.go takes both steps.
func Decide(f Facts) (d Decision) {
	t := newTimeline(f)
	switch {
	case f.Graded.Commit.ID == "":
	case f.Rule.NeedsPushTimes() && f.Unreadable == "":
		d = t.byPeriod()
	default:
		d = t.forOneCommit()
	}
	finals, lost := t.finalOptions(slices.Concat(d.Earlier, d.Options))
	d.Earlier = append(d.Earlier, finals...)
	slices.SortStableFunc(d.Earlier, func(a, b Option) int { return a.At.Compare(b.At) })
	d.Doubts = slices.Concat(t.doubtsAboutClone(), d.Doubts, lost)
	return d
}

// byPeriod considers the default branch at the end of each period.
func (t timeline) byPeriod() Decision {
	picks := t.picks()
	return Decision{
		Options:  t.options(picks),
		Doubts:   slices.Concat(t.missingCommits(), t.earlierDoubts(), t.otherAssumptions(picks), t.doubtsAboutOtherWork(picks)),
		Ignored:  t.closedWork(picks),
		Unmerged: t.unmergedBranches(),
	}
}

// A Gap is a time without fetches, in which a period ended.
type Gap struct {
	Period   Period
	From, To time.Time // the fetches around it; zero if there is none
}

// Gaps returns the gaps in which periods have ended so far. It returns nil if the repository was never fetched.
func Gaps(e Evidence, periods []Period) (gaps []Gap) {
	for _, p := range periods {
		before, after := around(e.Fetches, p.End)
		if e.Fetches != nil && p.End.Before(e.ReadAt) && !areClose(before, after) {
			gaps = append(gaps, Gap{Period: p, From: before.Last, To: after.First})
		}
	}
	return gaps
}

// around returns the last observation up to a time, and the first one after it. Either is zero if there is none.
func around(spans []Span, at time.Time) (before, after Span) {
	for _, s := range spans {
		switch {
		case s.First.After(at):
			return before, s
		case s.Last.After(at):
			return s, s
		}
		before = s
	}
	return before, Span{}
}

// areClose reports whether two fetches exist, and are close enough to show what the server had in between.
func areClose(before, after Span) bool {
	return exists(before) && exists(after) && after.First.Sub(before.Last) <= MaxGap
}

func exists(s Span) bool { return !s.First.IsZero() }
