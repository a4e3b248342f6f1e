package commits

import (
	"slices"
	"time"

	"distlabs/grader/internal/calendar"
)

// forOneCommit dates the graded commit, which counts whatever its time because the staff named it or it is the newest.
func (t timeline) forOneCommit() Decision {
	d := Decision{Ignored: t.workAfter(t.Graded.Commit.ID)}
	if t.HandedIn.IsZero() {
		d.Options = t.submittedAt(t.Graded.Since.At)
		d.Doubts = t.doubtsAboutDate(d.Options[0])
	} else {
		d.Options = []Option{{Commit: t.Graded.Commit, At: t.HandedIn}}
	}
	if t.IsPersonal && t.Unreadable == "" {
		d.Doubts = append(d.Doubts, t.newerWork(d.Options[0])...)
	}
	if t.Rule == Better && t.Unreadable == "" {
		d.Earlier = t.earlierOnTimeWork()
	}
	if t.Rule.TakesNewest() {
		d.Unmerged = t.unmergedBranches()
		d.Doubts = append(d.Doubts, t.misplacedWork(d.Options[0], d.Unmerged)...)
	}
	return d
}

// earlierOnTimeWork returns the on-time commits whose work has changed since. They can only raise a grade, and late work
// counts anyway, so their push times need no second possibilities.
func (t timeline) earlierOnTimeWork() []Option {
	head := t.nodes[t.Head]
	if head == nil {
		return nil
	}
	var picks []pick
	for _, n := range t.commitsAtEndOf(0) {
		if n != nil && n.Version != NoWork && n.Version != head.Version {
			picks = append(picks, pick{n, 0})
		}
	}
	return t.options(picks)
}

// misplacedWork returns a doubt for each version of the files that the student may have meant to submit instead of the
// newest commit: the work on an unmerged branch, and on-time work that a forced push has replaced with the stubs.
func (t timeline) misplacedWork(graded Option, unmerged []Branch) (doubts []Doubt) {
	add := func(d Doubt, n *Node) {
		d.Files = n.Version
		d.Instead = []Option{graded, {Commit: n.Ref, At: t.writtenAt(n)}}
		doubts = append(doubts, d)
	}
	for _, b := range unmerged {
		tip := t.nodes[b.Commit]
		add(Doubt{Kind: WrongBranch, Commit: tip.Ref, Detail: b.Name}, tip)
	}
	last, _ := around(t.Fetches, t.Periods[0].End)
	onTime, head := t.nodes[last.Commit], t.nodes[t.Head]
	if onTime != nil && head != nil && head.Version == NoWork && !t.containsVersion(t.Head, onTime.Version) {
		add(Doubt{Kind: Rewritten, Commit: onTime.Ref, Date: earlier(last.Last, t.Periods[0].End)}, onTime)
	}
	return doubts
}

// submittedAt returns the graded commit with its submission time. That is the claimed time, as far as the fetches allow.
// The claimed time is zero if it is unknown.
func (t timeline) submittedAt(claimed time.Time) []Option {
	since := t.Graded.Since
	lacked, had := t.arrivalOfGraded()
	at := notBefore(calendar.Or(claimed, earlier(since.At, t.Periods[0].End)), lacked, had)
	at = earlier(at, calendar.Or(t.existedBy[since.ID], t.ReadAt))
	if areClose(lacked, had) { // the first fetch after a period's end decides
		at = earlier(at, t.Periods[t.PeriodOf(lacked.Last)].End)
	}
	return []Option{{Commit: t.Graded.Commit, At: at.Truncate(time.Second), SeenAt: had.First}}
}

// arrivalOfGraded returns the fetches between which the graded files became the default branch's. Both are zero if the
// files were only merged into it or never reached it, because the fetches don't show when other branches were pushed.
func (t timeline) arrivalOfGraded() (lacked, had Span) {
	since := t.Graded.Since.ID
	lacked, had = t.arrival(t.Fetches, since)
	switch {
	case t.isFirstParent(had.Commit, since):
		return lacked, had
	case !exists(had) && t.isFirstParent(t.Head, since): // the clone was updated by hand
		return t.lastFetch, Span{}
	}
	return Span{}, Span{}
}

// doubtsAboutDate returns a doubt for each other time at which the graded files may have been submitted.
func (t timeline) doubtsAboutDate(graded Option) (doubts []Doubt) {
	for _, d := range t.Graded.Doubts {
		switch d.Kind {
		case Unmerged:
			continue
		case Reset:
			d.Instead = []Option{{Commit: graded.Commit, At: d.Commit.At}}
		default:
			d.Instead = t.submittedAt(d.Date)
		}
		doubts = append(doubts, d)
	}
	if since := t.nodes[t.Graded.Since.ID]; since != nil && t.isFromFuture(since) {
		doubts = append(doubts, Doubt{
			Kind:    Future,
			Commit:  since.Ref,
			Date:    t.existedBy[since.ID],
			Instead: t.submittedAt(time.Time{}),
		})
	}
	if own := t.Graded.Since; t.Rule == Forced && !t.IsPersonal && t.PeriodOf(own.At) < t.PeriodOf(graded.At) {
		doubts = append(doubts, Doubt{ // the revision may be a tag or a branch that was pushed earlier
			Kind:    Elsewhere,
			Commit:  own,
			Day:     t.Periods[t.PeriodOf(own.At)].Day,
			Instead: []Option{{Commit: graded.Commit, At: own.At}},
		})
	}
	if erased := t.Graded.Erased; erased.ID != "" && t.Rule.TakesNewest() {
		doubts = append(doubts, Doubt{
			Kind:    Erased,
			Commit:  erased,
			Instead: []Option{graded, {Commit: erased, At: erased.At}},
		})
	}
	return doubts
}

// workAfter returns the last commit that changed the lab's files, if it is newer than the work in another commit.
func (t timeline) workAfter(id string) Ref {
	graded, head := t.nodes[id], t.nodes[t.Head]
	if graded == nil || head == nil || head.Version == NoWork || head.Version == graded.Version {
		return Ref{}
	}
	if work := t.since(head); t.isNewer(work, t.since(graded)) {
		return work.Ref
	}
	return Ref{}
}

// newerWork returns a doubt for each version of the files that could count if the staff hadn't forced an older commit.
func (t timeline) newerWork(forced Option) (doubts []Doubt) {
	graded := t.nodes[forced.Commit.ID]
	known := map[string]bool{NoWork: true, graded.Version: true}
	add := func(p pick, claimed time.Time) {
		if known[p.Version] || t.Periods[p.period].IsClosed || !t.isNewer(p.Node, graded) {
			return
		}
		known[p.Version] = true
		doubts = append(doubts, Doubt{
			Kind:    Newer,
			Commit:  t.since(p.Node).Ref,
			Files:   p.Version,
			Instead: []Option{forced, t.option(p, claimed)},
		})
	}
	all := t.picks()
	for _, w := range t.otherWork(all) {
		if w.doubt.Kind != WrongBranch || !t.contains(t.Head, graded.ID) && t.contains(w.ID, graded.ID) {
			all = append(all, w.pick) // with fetches, the only other branch that matters is the forced commit's own
		}
	}
	slices.SortStableFunc(all, func(a, b pick) int { return a.period - b.period })
	for _, p := range all {
		add(p, t.writtenAt(t.since(p.Node)))
	}
	return doubts
}

// isNewer reports whether a commit is based on another one, or is unrelated and not older.
func (t timeline) isNewer(n, other *Node) bool {
	return !t.contains(other.ID, n.ID) && (t.contains(n.ID, other.ID) || !n.At.Before(other.At))
}
