package timeline

import (
	"slices"
	"time"

	"distlabs/grader/internal/commits"
	"distlabs/grader/internal/instant"
)

// forOneCommit dates the graded commit, which counts whatever its time because the staff named it or it is the newest.
func (t timeline) forOneCommit() Decision {
	d := Decision{Ignored: t.workAfter(t.Graded.Commit.ID)}
	if t.HandedIn.IsZero() {
		d.Options = t.submittedAt(t.Graded.Since.At)
		d.Doubts = t.doubtsAboutDate(d.Options[0])
	} else {
		d.Options = []commits.Option{{Commit: t.Graded.Commit, At: t.HandedIn}}
	}
	if t.IsPersonal && t.Unreadable == "" {
		d.Doubts = append(d.Doubts, t.newerWork(d.Options[0])...)
	}
	if t.Rule == commits.Newest {
		d.Unmerged = t.unmergedBranches()
		d.Doubts = append(d.Doubts, t.misplacedWork(d.Options[0], d.Unmerged)...)
	}
	return d
}

// misplacedWork returns a doubt for each version of the files that the student may have meant to submit instead of the
// newest commit: the work on an unmerged branch, and on-time work that a forced push has replaced with the stubs.
func (t timeline) misplacedWork(graded commits.Option, unmerged []commits.Branch) (doubts []commits.Doubt) {
	add := func(d commits.Doubt, n *commits.Node) {
		d.Files = n.Version
		d.Instead = []commits.Option{graded, {Commit: n.Ref, At: t.writtenAt(n)}}
		doubts = append(doubts, d)
	}
	for _, b := range unmerged {
		tip := t.nodes[b.Commit]
		add(commits.Doubt{Kind: commits.WrongBranch, Commit: tip.Ref, Detail: b.Name}, tip)
	}
	last, _ := around(t.Fetches, t.Periods[0].End)
	onTime, head := t.nodes[last.Commit], t.nodes[t.Head]
	if onTime != nil && head != nil && head.Version == commits.NoWork && !t.containsVersion(t.Head, onTime.Version) {
		add(commits.Doubt{Kind: commits.Rewritten, Commit: onTime.Ref, Date: earlier(last.Last, t.Periods[0].End)}, onTime)
	}
	return doubts
}

// submittedAt returns the graded commit with its submission time. That is the claimed time, as far as the fetches allow.
// The claimed time is zero if it is unknown.
func (t timeline) submittedAt(claimed time.Time) []commits.Option {
	since := t.Graded.Since
	lacked, had := t.arrivalOfGraded()
	at := notBefore(instant.Or(claimed, earlier(since.At, t.Periods[0].End)), lacked, had)
	at = earlier(at, instant.Or(t.existedBy[since.ID], t.ReadAt))
	if areClose(lacked, had) { // the first fetch after a period's end decides
		at = earlier(at, t.Periods[t.periodOf(lacked.Last)].End)
	}
	return []commits.Option{{Commit: t.Graded.Commit, At: at.Truncate(time.Second), SeenAt: had.First}}
}

// arrivalOfGraded returns the fetches between which the graded files became the default branch's. Both are zero if the
// files were only merged into it or never reached it, because the fetches don't show when other branches were pushed.
func (t timeline) arrivalOfGraded() (lacked, had commits.Span) {
	since := t.Graded.Since.ID
	lacked, had = t.arrival(t.Fetches, since)
	switch {
	case t.isFirstParent(had.Commit, since):
		return lacked, had
	case !exists(had) && t.isFirstParent(t.Head, since): // the clone was updated by hand
		return t.lastFetch, commits.Span{}
	}
	return commits.Span{}, commits.Span{}
}

// doubtsAboutDate returns a doubt for each other time at which the graded files may have been submitted.
func (t timeline) doubtsAboutDate(graded commits.Option) (doubts []commits.Doubt) {
	for _, d := range t.Graded.Doubts {
		switch d.Kind {
		case commits.Unmerged:
			continue
		case commits.Reset:
			d.Instead = []commits.Option{{Commit: graded.Commit, At: d.Commit.At}}
		default:
			d.Instead = t.submittedAt(d.Date)
		}
		doubts = append(doubts, d)
	}
	if since := t.nodes[t.Graded.Since.ID]; since != nil && t.isFromFuture(since) {
		doubts = append(doubts, commits.Doubt{
			Kind:    commits.Future,
			Commit:  since.Ref,
			Date:    t.existedBy[since.ID],
			Instead: t.submittedAt(time.Time{}),
		})
	}
	if own := t.Graded.Since; t.Rule == commits.Forced && !t.IsPersonal && t.periodOf(own.At) < t.periodOf(graded.At) {
		doubts = append(doubts, commits.Doubt{ // the revision may be a tag or a branch that was pushed earlier
			Kind:    commits.Elsewhere,
			Commit:  own,
			Day:     t.Periods[t.periodOf(own.At)].Day,
			Instead: []commits.Option{{Commit: graded.Commit, At: own.At}},
		})
	}
	if erased := t.Graded.Erased; erased.ID != "" && t.Rule == commits.Newest {
		doubts = append(doubts, commits.Doubt{
			Kind:    commits.Erased,
			Commit:  erased,
			Instead: []commits.Option{graded, {Commit: erased, At: erased.At}},
		})
	}
	return doubts
}

// workAfter returns the last commit that changed the lab's files, if it is newer than the work in another commit.
func (t timeline) workAfter(id string) commits.Ref {
	graded, head := t.nodes[id], t.nodes[t.Head]
	if graded == nil || head == nil || head.Version == commits.NoWork || head.Version == graded.Version {
		return commits.Ref{}
	}
	if work := t.since(head); t.isNewer(work, t.since(graded)) {
		return work.Ref
	}
	return commits.Ref{}
}

// newerWork returns a doubt for each version of the files that could count if the staff hadn't forced an older commit.
func (t timeline) newerWork(forced commits.Option) (doubts []commits.Doubt) {
	graded := t.nodes[forced.Commit.ID]
	known := map[string]bool{commits.NoWork: true, graded.Version: true}
	add := func(p pick, claimed time.Time) {
		if known[p.Version] || t.Periods[p.period].IsClosed || !t.isNewer(p.Node, graded) {
			return
		}
		known[p.Version] = true
		doubts = append(doubts, commits.Doubt{
			Kind:    commits.Newer,
			Commit:  t.since(p.Node).Ref,
			Files:   p.Version,
			Instead: []commits.Option{forced, t.option(p, claimed)},
		})
	}
	all := t.picks()
	for _, w := range t.otherWork(all) {
		if w.doubt.Kind != commits.WrongBranch || !t.contains(t.Head, graded.ID) && t.contains(w.ID, graded.ID) {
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
func (t timeline) isNewer(n, other *commits.Node) bool {
	return !t.contains(other.ID, n.ID) && (t.contains(n.ID, other.ID) || !n.At.Before(other.At))
}
