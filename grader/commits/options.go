package commits

import (
	"slices"
	"time"

	"distlabs/grader/internal/calendar"
)

// A pick is a commit that was on the default branch at the end of a period.
type pick struct {
	*Node
	period int // an index in Periods
}

// picks returns the commits of all periods, in order.
func (t timeline) picks() (all []pick) {
	for period := range t.Periods {
		for _, n := range t.commitsAtEndOf(period) {
			if n != nil {
				all = append(all, pick{n, period})
			}
		}
	}
	return all
}

// commitsAtEndOf returns the commits that count for a period. An element is nil if the repository was empty.
func (t timeline) commitsAtEndOf(period int) []*Node {
	end := t.Periods[period].End
	if before, after := around(t.Fetches, end); areClose(before, after) {
		ownDate := func(n *Node) time.Time { return n.At }
		inBetween := t.lastPushed(before.Commit, after.Commit, end, ownDate)
		return []*Node{t.nodes[before.Commit], inBetween, t.nodes[after.Commit]}
	}
	before, after := t.tipsAround(end)
	tip := t.lastPushed(before, after, end, t.date)
	if period == 0 {
		if accepted := t.acceptedWork(); accepted != nil {
			return t.onTimeCommits(accepted, tip)
		}
	}
	return []*Node{tip}
}

// tipsAround returns the commits that were observed before and after a time. The clone is the last observation.
func (t timeline) tipsAround(at time.Time) (before, after string) {
	last, next := around(t.observations, at)
	switch {
	case exists(next):
		return last.Commit, next.Commit
	case at.Before(t.ReadAt):
		return last.Commit, t.Head
	}
	return t.Head, t.Head
}

// lastPushed returns the commit that the branch had at a time, while it moved from one commit to another.
func (t timeline) lastPushed(from, to string, at time.Time, date func(*Node) time.Time) *Node {
	isStep := t.stepsBetween(from, to)
	for n := range t.firstParents(to) {
		if isStep(n.ID) && !date(n).After(at) {
			return n
		}
	}
	return t.nodes[from]
}

// stepsBetween returns a function that reports whether a branch can have pointed to a commit while it moved from one
// commit to another.
func (t timeline) stepsBetween(from, to string) func(id string) bool {
	isNew := func(id string) bool { return t.contains(to, id) && !t.contains(from, id) }
	if !t.contains(to, from) { // the first push, or a forced push
		return isNew
	}
	// A commit that lacks the earlier one can't have been pushed on its own. It was merged, as git pull does.
	isBasedOnIt := t.Graph.Descendants(from)
	return func(id string) bool { return isNew(id) && isBasedOnIt[id] }
}

// acceptedWork returns the commit that an earlier grading accepted as on time. It returns nil if there is none, or if a
// fetch shows that its files arrived after the deadline or had left before it.
func (t timeline) acceptedWork() *Node {
	deadline := t.Periods[0].End
	if t.OnTime == nil || t.OnTime.At.After(deadline) {
		return nil
	}
	accepted := t.find(t.OnTime.Commit, t.OnTime.Version)
	if accepted == nil {
		return nil
	}
	lacked, _ := t.arrival(t.Fetches, accepted.ID)
	last, _ := around(t.Fetches, deadline)
	hadLeft := last.Last.After(t.existedBy[accepted.ID]) && !t.containsVersion(last.Commit, accepted.Version)
	if lacked.Last.After(deadline) || hadLeft {
		return nil
	}
	return accepted
}

// onTimeCommits returns the commits that count as on time, given the accepted one and the one that the dates suggest,
// which may be nil. Accepted work stays on time, unless newer on-time work has replaced it.
func (t timeline) onTimeCommits(accepted, byDate *Node) []*Node {
	if byDate == nil {
		return []*Node{accepted}
	}
	isInHistory := t.containsVersion(t.Head, accepted.Version)
	wasMoved := isInHistory && !t.containsVersion(byDate.ID, accepted.Version) // by a pull or a rebase
	wasSeenAfterDeadline := slices.ContainsFunc(t.Gradings, func(s Span) bool {
		return s.Last.After(t.Periods[0].End) && t.contains(s.Commit, accepted.ID)
	})
	switch {
	case t.contains(byDate.ID, accepted.ID), t.date(byDate).After(t.OnTime.At) && !wasMoved:
		return []*Node{byDate}
	case !isInHistory && !wasSeenAfterDeadline: // the student may have gone back to the older commit in time
		return []*Node{byDate, accepted}
	}
	return []*Node{accepted}
}

// options returns the commits that count, each with the time of its earliest period.
func (t timeline) options(picks []pick) (all []Option) {
	for _, p := range picks {
		isListed := slices.ContainsFunc(all, func(o Option) bool { return o.Commit.ID == p.ID })
		isIgnored := t.Periods[p.period].IsClosed && all != nil // otherwise the report needs a commit to explain the 0
		if !isListed && !isIgnored {
			all = append(all, t.option(p, t.date(t.since(p.Node))))
		}
	}
	return all
}

// option returns a commit with its submission time. That is the claimed time, as far as the observations and the period
// allow. The claimed time is zero if it is unknown.
func (t timeline) option(p pick, claimed time.Time) Option {
	var start time.Time
	if p.period > 0 {
		start = t.Periods[p.period-1].End
	}
	end := t.Periods[p.period].End
	since := t.since(p.Node).ID
	lacked, had := t.arrival(t.observations, since)
	if !exists(had) && t.isFirstParent(t.Head, since) { // the clone was updated by hand
		lacked = t.lastFetch
	}
	at := notBefore(calendar.Or(claimed, end), lacked, had)
	at = later(at, start.Truncate(time.Second).Add(time.Second))
	at = earlier(at, end)

	_, first := t.arrival(t.Fetches, since)
	if !first.First.After(start) { // the files had been replaced, and came back
		first = t.firstFetchOf(p.Version, start)
	}
	return Option{Commit: p.Ref, At: at.Truncate(time.Second), SeenAt: first.First}
}

// notBefore returns the claimed time, unless an observation lacked the commit after it. had is the next observation.
func notBefore(claimed time.Time, lacked, had Span) time.Time {
	switch {
	case claimed.After(lacked.Last):
		return claimed
	case areClose(lacked, had):
		return had.First
	}
	return lacked.Last
}

// firstFetchOf returns the first fetch after a time that found a version of the files. It is zero if there is none.
func (t timeline) firstFetchOf(version string, after time.Time) Span {
	for _, s := range t.Fetches {
		if s.First.After(after) && s.Commit != "" && t.nodes[s.Commit].Version == version {
			return s
		}
	}
	return Span{}
}

// closedWork returns the newest work if it arrived in a closed period.
func (t timeline) closedWork(picks []pick) Ref {
	last := picks[len(picks)-1]
	countedBefore := func(p pick) bool { return !t.Periods[p.period].IsClosed && p.Version == last.Version }
	if last.Version == NoWork || slices.ContainsFunc(picks, countedBefore) {
		return Ref{}
	}
	since := t.since(last.Node)
	return Ref{ID: since.ID, At: t.option(last, t.date(since)).At}
}
