package class

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/intake"
	"distlabs/grader/intake/fetch"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/marks/choose"
	"distlabs/grader/people"
)

// A clone holds the state of a repository at one moment, because a fetch may change it during the grading.
type clone struct {
	head      intake.Source // the checked-out commit after it was read
	readAt    time.Time
	fetches   []commits.Span
	pulledAt  time.Time // see lastPull
	recordErr error
}

// readClone reads a repository and its record of fetches. It also returns the submission after it was read.
func (c *Class) readClone(ctx context.Context, src intake.Source) (intake.Source, *clone) {
	if c.IsRegrade {
		return c.inspect(src), new(clone) // the report has the evidence
	}
	record, unlock, err := fetch.Open(ctx, src.Path)
	defer unlock()
	found := &clone{readAt: c.Dates.Now, fetches: record.Fetches, recordErr: err}
	if fetchedAt := lastOf(record.Fetches); fetchedAt.After(found.readAt) { // a fetch has run since the grading began
		found.readAt = fetchedAt
	}
	inspected := c.inspect(src)
	isCheckout := usesCheckout(src)
	if isCheckout && inspected.History == nil && !inspected.Unread && record.Fetches != nil {
		// The server has no uncommitted changes. Git can report some anyway, for example because of .gitattributes.
		src.Revision.Name = "HEAD"
		inspected = c.inspect(src)
	}
	found.head = inspected
	if !isCheckout || !src.At.IsZero() || inspected.History == nil {
		found.head = c.readCommit(src, "HEAD")
	}
	if inspected.Unread {
		found.head = inspected
	} else if found.head.Unread {
		inspected = found.head
	}
	if past := found.head.History; past != nil && record.Fetches != nil {
		found.pulledAt = lastPull(src.Path, past.Commit.ID)
	}
	return inspected, found
}

// usesCheckout reports whether neither a name nor a time selects a submission's commit.
func usesCheckout(src intake.Source) bool {
	return src.Revision.Name == "" && src.Revision.Before.IsZero()
}

// classFetches returns the value for [commits.Evidence.ClassFetches]. It includes the clones that aren't being graded, so
// that grading one student gives the same result as grading everyone.
func (c *Class) classFetches() (joined []commits.Span) {
	if !slices.ContainsFunc(c.Entries, func(e *Entry) bool { return e.clone != nil }) {
		return nil
	}
	var all []commits.Span
	for _, e := range c.Entries { // these may be links to another folder
		if e.clone != nil {
			all = append(all, e.clone.fetches...)
		}
	}
	for _, folder := range classFolders(c.Paths, c.Sources()) {
		for _, clone := range fetch.Clones(folder) {
			var record fetch.Record
			if disk.ReadJSON(fetchesFile(clone), &record) == nil { // a damaged record holds only its own student's grade
				all = append(all, record.Fetches...)
			}
		}
	}
	slices.SortFunc(all, func(a, b commits.Span) int { return a.First.Compare(b.First) })
	for _, s := range all {
		if joined == nil || s.First.Sub(lastOf(joined)) > commits.MaxGap {
			joined = append(joined, commits.Span{First: s.First, Last: s.Last})
		} else if s.Last.After(lastOf(joined)) {
			joined[len(joined)-1].Last = s.Last
		}
	}
	return joined
}

func fetchesFile(clone string) string {
	return filepath.Join(fetch.RecordFolder(clone), "fetches.json")
}

// lastOf returns the time of the last observation, or zero.
func lastOf(spans []commits.Span) time.Time {
	if len(spans) == 0 {
		return time.Time{}
	}
	return spans[len(spans)-1].Last
}

// readCommit reads a submission at a commit, and dates it by its history.
func (c *Class) readCommit(src intake.Source, name string) intake.Source {
	src.At = time.Time{}
	src.Revision = intake.Revision{Name: name}
	return c.inspect(src)
}

// storedEvidence returns the evidence that the previous grading had. Its ReadAt is zero if that grading didn't show what
// the clone had.
func (r *Repository) storedEvidence() commits.Evidence {
	e, last := r.entry, r.lastGrade
	isMember := func(p people.Person) bool { return slices.ContainsFunc(e.Members, p.Is) }
	switch {
	case last != nil && last.Choice != nil && last.Choice.Evidence != nil:
		return *last.Choice.Evidence
	case last != nil:
		return r.derivedEvidence()
	case e.clone.fetches != nil: // we hadn't reached the server yet, which says nothing about the student
	case slices.ContainsFunc(e.class.previous.Absent, isMember):
		return commits.Evidence{ReadAt: e.class.previous.GradedAt} // the student had no repository
	}
	return commits.Evidence{}
}

// forRegrade returns the stored evidence with its gaps filled, and its head after it was read. inspected is the commit that
// counted.
func (r *Repository) forRegrade(e commits.Evidence, inspected intake.Source) (_ commits.Evidence, head intake.Source) {
	e.ReadAt = calendar.Or(e.ReadAt, r.entry.class.Dates.Now)
	if e.Head != "" {
		return e, r.entry.class.readCommit(r.entry.Source, e.Head)
	}
	if inspected.History != nil && !wasEmpty(r.lastGrade) {
		e.Head = inspected.History.Commit.ID
	}
	return e, inspected
}

// wasEmpty reports whether a grade, which may be nil, has evidence that the repository had no commits.
func wasEmpty(g *marks.Grade) bool {
	if g == nil || g.Choice == nil || g.Choice.Evidence == nil {
		return false
	}
	isUnread := func(d commits.Doubt) bool { return d.Kind == commits.Unsearched }
	c := g.Choice
	return c.Evidence.Head == "" && c.Candidates[0].Files == "" && g.Withheld == 0 && !slices.ContainsFunc(c.Doubts, isUnread)
}

// withNewGrading returns the evidence for a new grading, given that of the previous one.
func (r *Repository) withNewGrading(was commits.Evidence, inspected intake.Source, classFetches []commits.Span) commits.Evidence {
	now := r.entry.clone
	e := commits.Evidence{
		ReadAt:   now.readAt,
		Fetches:  mergeFetches(was.Fetches, now.fetches),
		Gradings: r.gradingsUpTo(was),
		OnTime:   cmp.Or(r.acceptedWork(), was.OnTime),
		Earlier:  was.Earlier,

		ClassFetchedAt: slices.MaxFunc([]time.Time{was.ClassFetchedAt, lastOf(classFetches)}, time.Time.Compare),
		ClassFetches:   classFetches,
	}
	if e.ClassFetches == nil { // the clones were copied without their records
		e.ClassFetches = was.ClassFetches
	}
	if now.pulledAt.After(lastOf(e.Fetches)) {
		e.PulledAt = slices.MinFunc([]time.Time{now.pulledAt, now.readAt}, time.Time.Compare)
	}
	if past := now.head.History; past != nil {
		e.Head = past.Commit.ID
	}
	if past := inspected.History; past != nil {
		for _, d := range past.Doubts {
			if d.Kind == commits.Unmerged {
				e.Unmerged = d.Detail
			}
		}
	}
	return e
}

// gradingsUpTo returns what the gradings so far have seen, given the evidence of the last one. That grading is left out
// if its clone is known to have been incomplete, never fetched, or no newer than the last fetch.
func (r *Repository) gradingsUpTo(was commits.Evidence) []commits.Span {
	all := slices.Clone(was.Gradings)
	showsGap := func(d commits.Doubt) bool { return d.IsAboutClone() || d.Kind == commits.Unsearched }
	wasIncomplete := r.lastGrade != nil && r.lastGrade.Choice != nil && slices.ContainsFunc(r.lastGrade.Choice.Doubts, showsGap)
	sawOnlyLastFetch := was.Fetches != nil && was.Fetches[len(was.Fetches)-1].Commit == was.Head
	wasUnfetched := r.entry.was.Listing.IsUnfetched
	if was.ReadAt.IsZero() || wasIncomplete || wasUnfetched || sawOnlyLastFetch {
		return all
	}
	seenAt := calendar.Or(was.PulledAt, was.ReadAt) // the clone shows nothing about the time since it was pulled
	if last := len(all) - 1; last >= 0 && all[last].Commit == was.Head {
		all[last].Last = seenAt
		return all
	}
	return append(all, commits.Span{
		Commit:  was.Head,
		First:   seenAt,
		Last:    seenAt,
		Version: was.Version,
	})
}

// mergeFetches combines the fetches in a report with those in the clone's record, which may have been deleted, restarted
// or restored from a backup since.
func mergeFetches(stored, recorded []commits.Span) []commits.Span {
	all := slices.Clone(stored)
	for _, s := range recorded {
		i, found := slices.BinarySearchFunc(all, s, func(a, b commits.Span) int { return a.First.Compare(b.First) })
		if !found {
			all = slices.Insert(all, i, s)
		}
		all[i].URL = s.URL // the report's copy may contain a password
		if s.Last.After(all[i].Last) {
			all[i].Last = s.Last
		}
	}
	return all
}

// acceptedWork returns the work that the previous grading counted as on time without a hold, or nil.
func (r *Repository) acceptedWork() *commits.Accepted {
	g := r.lastGrade
	if g == nil || g.Choice == nil || !g.Choice.Rule.FollowsDeadline() || len(choose.OpenDoubts(g)) > 0 {
		return nil
	}
	facts := r.entry.was
	if facts.Listing.IsUnfetched { // the missing fetches held the grade
		return nil
	}
	deadline := facts.Deadline.At
	for _, c := range slices.Backward(g.Choice.Candidates) {
		if at := calendar.Or(c.At, c.Commit.At); c.Commit.ID != "" && !c.WasFinal && !at.After(deadline.Add(r.entry.class.Dates.Grace)) {
			return &commits.Accepted{Commit: c.Commit.ID, Version: c.Version, At: at, Deadline: deadline}
		}
	}
	return nil
}

// readGraph reads the commits that the evidence mentions, and all branches. It adds to the evidence what the graph shows.
// graded describes the forced commit or the head, and usually has the whole graph already.
func (r *Repository) readGraph(graded commits.History, head intake.Source) error {
	c, e := r.entry.class, r.Evidence
	graded.Others = []string{e.Head}
	for _, s := range slices.Concat(e.Fetches, e.Gradings) {
		graded.Others = append(graded.Others, s.Commit)
	}
	for _, b := range e.Branches {
		graded.Others = append(graded.Others, b.Commit)
	}
	if e.OnTime != nil {
		graded.Others = append(graded.Others, e.OnTime.Commit)
	}
	for _, f := range r.finals() {
		graded.Others = append(graded.Others, f.Commit)
	}
	isMissing := func(id string) bool { return id != "" && graded.Graph.Find(id) == nil }
	isComplete := graded.Graph != nil && !slices.ContainsFunc(graded.Others, isMissing)
	if past := head.History; past != nil && past.Commit.ID != graded.Commit.ID {
		graded.Paths = slices.Concat(graded.Paths, past.Paths)
		graded.IsPacked = graded.IsPacked || past.IsPacked
		isComplete = false
	}
	if !isComplete {
		stubs, err := c.access.Course.Stubs(c.Lab)
		if err != nil {
			return err
		}
		src := r.entry.Source.For(c.Lab.Dirs())
		src.History, src.Wanted = &graded, r.entry.contents.Wanted
		if graded.Graph, err = src.Graph(c.access.Box, stubs); err != nil {
			return err
		}
	}
	r.graph = graded.Graph
	r.isPacked = graded.IsPacked
	e.Version = r.versionAt(e.Head)
	for _, spans := range [][]commits.Span{e.Fetches, e.Gradings} {
		for i, s := range spans {
			spans[i].Version = cmp.Or(r.versionAt(s.Commit), s.Version)
		}
	}
	return nil
}

// listBranches sets the evidence's branches from the graph. A regrade keeps the stored ones, unless the closing time has
// moved, because work that was pushed since may then deserve to count.
func (r *Repository) listBranches() {
	e, isRegrade := r.Evidence, r.entry.class.IsRegrade
	var was marks.Choice
	if r.lastGrade != nil && r.lastGrade.Choice != nil {
		was = *r.lastGrade.Choice
	}
	hasNewClosingTime := isRegrade && !was.ClosesAt.Equal(r.ClosesAt)
	if isRegrade && was.Evidence != nil && !hasNewClosingTime {
		e.Branches = slices.DeleteFunc(slices.Clone(e.Branches), func(b commits.Branch) bool { return r.versionAt(b.Commit) == "" })
		return
	}
	e.Branches = r.graph.BranchesOutside(e.Head)
	if isRegrade {
		e.BranchesAt = r.entry.class.Dates.Now
	}
	if (isRegrade || e.Fetches != nil) && !hasNewClosingTime { // the default branch may have moved since Head was read
		e.Branches = slices.DeleteFunc(e.Branches, func(b commits.Branch) bool { return b.IsDefault })
	}
}

// versionAt returns a commit's version, or "" if the commit isn't in the graph.
func (r *Repository) versionAt(id string) string {
	if n := r.graph.Find(id); n != nil {
		return n.Version
	}
	return ""
}

// noteVanishedWork adds a doubt to the evidence if the commit that used to count can't be graded again.
func (r *Repository) noteVanishedWork() {
	if r.lastGrade == nil || r.entry.was.ByCommitFlag {
		return
	}
	counted := commits.Ref{ID: r.lastGrade.Commit}
	if was := r.lastGrade.Choice; was != nil {
		counted = was.Candidates[was.Counted].Commit
	}
	if counted.ID != "" && r.versionAt(counted.ID) == "" {
		vanished := commits.Doubt{Kind: commits.Rewritten, Commit: counted, Points: r.lastGrade.Points}
		r.Evidence.Earlier = append(slices.Clip(r.Evidence.Earlier), vanished)
	}
}

// HasCompleteFetches reports whether the record of fetches shows everything that earlier gradings could have seen. That is
// the case if the fetches ran without a gap from before the deadline until the last grading.
func (r *Repository) HasCompleteFetches() bool {
	gradedAt := r.entry.was.ReadAt
	coveredUntil := calendar.Or(r.entry.Source.Deadline, gradedAt)
	if gradedAt.IsZero() || r.Evidence == nil {
		return false
	}
	for _, s := range r.Evidence.Fetches {
		if s.First.After(coveredUntil) {
			break
		}
		if end := s.Last.Add(commits.MaxGap); end.After(coveredUntil) {
			coveredUntil = end
		}
		if !coveredUntil.Before(gradedAt) {
			return true
		}
	}
	return false
}
