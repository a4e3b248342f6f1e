package commits

import (
	"cmp"
	"slices"
	"time"
)

// doubtsAboutClone returns the doubts that arise if the clone is out of date or can't be read.
func (t timeline) doubtsAboutClone() (doubts []Doubt) {
	if t.Unreadable != "" && (t.Rule.NeedsPushTimes() || t.IsPersonal) {
		doubts = append(doubts, Doubt{Kind: Unsearched, Commit: t.Graded.Commit, Detail: t.Unreadable})
	}
	if t.Rule == Forced {
		return doubts
	}
	if d, ok := t.stoppedFetches(); ok {
		doubts = append(doubts, d)
	}
	if t.Unmerged != "" {
		doubts = append(doubts, Doubt{Kind: Unmerged, Detail: t.Unmerged})
	}
	return doubts
}

// maxLag is how far a repository's fetches may fall behind the class's once there are no more cutoffs.
const maxLag = 24 * time.Hour

// stoppedFetches returns a doubt if work that could count may have been pushed since the last successful fetch.
func (t timeline) stoppedFetches() (d Doubt, ok bool) {
	if !exists(t.lastFetch) {
		return d, false
	}
	if deadline := t.Periods[0].End; deadline.Before(t.ReadAt) && !t.lastFetch.Last.After(deadline) {
		return Doubt{Kind: Unfetched, Date: t.lastFetch.Last, Missed: deadline}, true
	}
	updatedAt := later(t.lastFetch.Last, t.PulledAt)
	p := t.Periods[t.PeriodOf(updatedAt)]
	d = Doubt{Kind: Unfetched, Date: updatedAt, Day: p.Day}
	switch {
	case p.IsClosed, !t.HandedIn.IsZero():
		return d, false
	case p.End.Equal(Never):
		d.OthersAt = t.ClassFetchedAt
		return d, d.OthersAt.Sub(updatedAt) >= maxLag
	}
	d.Missed = p.End
	return d, p.End.Before(t.ReadAt)
}

// missingCommits returns a doubt if the clone lacks a commit that could count.
func (t timeline) missingCommits() (doubts []Doubt) {
	hasOnTimeCommit := t.commitsAtEndOf(0)[0] != nil
	for n := range t.firstParents(t.Head) {
		if n.IsCut && !hasOnTimeCommit {
			doubts = append(doubts, Doubt{Kind: Shallow, Commit: n.Ref})
		}
	}
	for _, lost := range t.lostFetches {
		if _, next := around(t.Fetches, lost.Last); !exists(next) || next.First.After(t.Periods[0].End) {
			const why = "a fetch found this commit, but it is no longer in the clone"
			doubts = append(doubts, Doubt{Kind: Unsearched, Commit: Ref{ID: lost.Commit}, Detail: why})
		}
	}
	return doubts
}

// earlierDoubts returns the stored doubts that still apply: a commit has appeared and stayed, or has left and not
// returned.
func (t timeline) earlierDoubts() []Doubt {
	return slices.DeleteFunc(slices.Clone(t.Earlier), func(d Doubt) bool {
		return t.isFirstParent(t.Head, d.Commit.ID) != (d.Kind == Appeared)
	})
}

// lastMove returns the index of the first fetch from the present URL and default branch, and which of them changed.
func lastMove(fetches []Span) (first int, what string) {
	branch := ""
	for i, s := range fetches {
		switch {
		case i == 0, s.Commit == fetches[i-1].Commit: // with the same commit on both sides, it was only renamed
		case s.URL != fetches[i-1].URL:
			first, what = i, "URL"
		case branch != "" && s.Branch != "" && s.Branch != branch:
			first, what = i, "default branch"
		}
		branch = cmp.Or(s.Branch, branch) // an empty repository has none
	}
	return first, what
}

// otherAssumptions repeats the decision under each other assumption, and returns a doubt if the commits or their periods
// differ. Only the first assumption can affect a period whose end has close fetches.
func (t timeline) otherAssumptions(picks []pick) (doubts []Doubt) {
	add := func(other timeline, explain func(lost, gained pick) Doubt) {
		otherPicks := other.picks()
		lost, gained := firstMissing(picks, otherPicks), firstMissing(otherPicks, picks)
		if lost.Node != nil || gained.Node != nil {
			d := explain(lost, gained)
			d.Instead = other.options(otherPicks)
			doubts = append(doubts, d)
		}
	}

	// The earlier fetches may have been from the wrong repository or branch.
	if first, what := lastMove(t.Fetches); first > 0 {
		f := t.Facts
		f.Fetches = f.Fetches[first:]
		f.OnTime = nil
		add(newTimeline(f), func(_, _ pick) Doubt {
			return Doubt{Kind: Moved, Date: f.Fetches[0].First, Detail: what}
		})
	}

	// A commit can't be older than its parents, or than its author date.
	inOrder := t.withDates(func(n *Node, ofParents time.Time) time.Time {
		return later(later(n.At, n.AuthoredAt), ofParents)
	})
	add(inOrder, func(lost, gained pick) Doubt {
		p := cmp.Or(lost, gained)
		d := Doubt{Kind: Backdated, Commit: p.Ref, Date: inOrder.date(p.Node), Day: t.Periods[p.period].Day}
		if d.Date.Equal(p.AuthoredAt) {
			d.Kind = Redated
		}
		return d
	})

	// A commit with an impossible date may have been pushed right after its parents.
	early := t.withDates(func(n *Node, ofParents time.Time) time.Time {
		if t.isFromFuture(n) {
			return ofParents
		}
		return n.At
	})
	add(early, func(lost, gained pick) Doubt {
		p := cmp.Or(gained, lost)
		return Doubt{Kind: Future, Commit: p.Ref, Date: t.existedBy[p.ID]}
	})

	// A student can block the fetches of their own repository, so its commit dates prove nothing about that time.
	resumedAt := make(map[int64]bool)
	for _, gap := range Gaps(t.Evidence, t.Periods) {
		resumedAt[gap.To.Unix()] = resumedAt[gap.To.Unix()] || areClose(around(t.ClassFetches, gap.Period.End))
	}
	asFetched := t.withDates(func(n *Node, _ time.Time) time.Time {
		if seenAt := t.existedBy[n.ID]; resumedAt[seenAt.Unix()] {
			return seenAt
		}
		return n.At
	})
	add(asFetched, func(lost, gained pick) Doubt {
		p := cmp.Or(lost, gained)
		return Doubt{Kind: Unreached, Commit: p.Ref, Date: t.existedBy[p.ID]}
	})

	// The clone may have been up to date at each earlier grading.
	upToDate := t
	upToDate.observations = merged(t.Fetches, t.Gradings)
	add(upToDate, func(lost, gained pick) Doubt {
		if lost.Node == nil || gained.Node != nil && !t.contains(t.Head, gained.ID) {
			return t.rewritten(gained)
		}
		missingAt := t.lastLacking(lost.ID)
		if missingAt.IsZero() {
			return t.rewritten(cmp.Or(gained, lost))
		}
		return Doubt{Kind: Appeared, Commit: lost.Ref, Date: missingAt, Day: t.Periods[lost.period].Day}
	})
	return doubts
}

// firstMissing returns the first pick that another list lacks, ignoring commits with the same files. It may be zero.
func firstMissing(picks, others []pick) pick {
	for _, p := range picks {
		if !slices.ContainsFunc(others, func(o pick) bool { return o.period == p.period && o.Version == p.Version }) {
			return p
		}
	}
	return pick{}
}

// withDates returns a timeline with other dates. dateOf receives the latest of the new dates of the commit's parents.
func (t timeline) withDates(dateOf func(n *Node, ofParents time.Time) time.Time) timeline {
	dates := make(map[string]time.Time)
	for _, n := range slices.Backward(t.Graph) {
		var ofParents time.Time
		for _, parent := range n.Parents {
			ofParents = later(ofParents, dates[parent])
		}
		dates[n.ID] = earlier(dateOf(&n, ofParents), t.existedBy[n.ID])
	}
	t.date = func(n *Node) time.Time { return dates[n.ID] }
	return t
}

func (t timeline) isFromFuture(n *Node) bool {
	return n.At.After(t.existedBy[n.ID].Add(clockSkew))
}

// lastLacking returns the time of the last earlier grading that lacked a commit, or zero.
func (t timeline) lastLacking(id string) (at time.Time) {
	for _, s := range t.Gradings {
		if !t.contains(s.Commit, id) {
			at = s.Last
		}
	}
	return at
}

func (t timeline) rewritten(p pick) Doubt {
	return Doubt{Kind: Rewritten, Commit: p.Ref, Date: earlier(t.Periods[p.period].End, t.ReadAt)}
}
