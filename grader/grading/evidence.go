package grading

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
	"distlabs/grader/review/record"
)

// A clone holds the state of a repository at one moment, because a fetch may change it during the grading.
type clone struct {
	head      intake.Source // the checked-out commit after it was read
	readAt    time.Time
	fetches   []commits.Span
	pulledAt  time.Time // see lastPull
	recordErr error

	classFetches []commits.Span // see Class.classFetches
}

// readClone reads a repository and its record of fetches. It also returns the submission after it was read.
func (c *Class) readClone(ctx context.Context, h intake.Source) (intake.Source, *clone) {
	if c.Regrades != "" {
		return c.read(h), new(clone) // the report has the evidence
	}
	record, unlock, err := fetch.Open(ctx, h.Path)
	defer unlock()
	found := &clone{readAt: time.Now(), fetches: record.Fetches, recordErr: err}
	dated := c.read(h)
	isCheckout := usesCheckout(h)
	if isCheckout && dated.History == nil && !dated.Unread && record.Fetches != nil {
		// The server has no uncommitted changes. Git can report some anyway, for example because of .gitattributes.
		h.Revision.Name = "HEAD"
		dated = c.read(h)
	}
	found.head = dated
	if !isCheckout || !h.At.IsZero() || dated.History == nil {
		found.head = c.readCommit(h, "HEAD")
	}
	if dated.Unread {
		found.head = dated
	} else if found.head.Unread {
		dated = found.head
	}
	if past := found.head.History; past != nil && record.Fetches != nil {
		found.pulledAt = lastPull(h.Path, past.Commit.ID)
	}
	return dated, found
}

// usesCheckout reports whether neither a name nor a time selects a submission's commit.
func usesCheckout(h intake.Source) bool { return h.Revision.Name == "" && h.Revision.Before.IsZero() }

// classFetches returns the value for [commits.Evidence.ClassFetches]. It includes the clones that aren't being graded, so
// that grading one student gives the same result as grading everyone.
func (c *Class) classFetches() (joined []commits.Span) {
	var all []commits.Span
	for _, found := range c.clones { // these may be links to another folder
		if found != nil {
			all = append(all, found.fetches...)
		}
	}
	for _, folder := range c.classFolders() {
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

func (c *Class) read(h intake.Source) intake.Source { return c.reader().Date(h, c.Lab) }

// readCommit reads a submission at a commit, and dates it by its history.
func (c *Class) readCommit(h intake.Source, name string) intake.Source {
	h.At = time.Time{}
	h.Revision = intake.Revision{Name: name}
	return c.read(h)
}

// earlierGrades returns the grades of the report that is being continued or regraded, by submission ID.
func (c *Class) earlierGrades() map[string]*marks.Grade {
	if c.succession == newTerm {
		return nil
	}
	from := cmp.Or(c.Regrades, c.Out)
	all, _ := record.ReadAll(from)        // this includes the students whom the last grading lacked
	current, _ := record.ReadGrades(from) // an unfinished report has none
	sameName := func(a marks.PartScore, b marks.Part) bool { return a.Name == b.Name }
	grades := make(map[string]*marks.Grade)
	for _, g := range slices.Concat(all, current) {
		if g.Lab == c.Lab.Dir && (c.Regrades != "" || slices.EqualFunc(g.Parts, c.Lab.Parts, sameName)) {
			grades[g.ID] = g
		}
	}
	return grades
}

// storedEvidence returns the evidence that the previous grading had for submission i. Its ReadAt is zero if that grading
// didn't show what the clone had.
func (r *repository) storedEvidence(i int) commits.Evidence {
	c, earlier := r.class, r.earlier
	if earlier == nil {
		if c.clones[i].fetches != nil {
			return commits.Evidence{} // we hadn't reached the server yet, which says nothing about the student
		}
		for _, s := range c.earlier.Students {
			if s.Submission == "" && s.Unclear == "" && slices.ContainsFunc(c.Members[i], s.Identity().Is) {
				return commits.Evidence{ReadAt: c.earlierTime} // the student had no repository
			}
		}
		return commits.Evidence{}
	}
	if earlier.Choice != nil && earlier.Choice.Evidence != nil {
		return *earlier.Choice.Evidence
	}
	return c.derivedEvidence(earlier)
}

// forRegrade returns the stored evidence with its gaps filled, and its head after it was read. dated is the commit that
// counted.
func (r *repository) forRegrade(e commits.Evidence, dated intake.Source) (_ commits.Evidence, head intake.Source) {
	e.ReadAt = calendar.Or(e.ReadAt, time.Now())
	if e.Head != "" {
		return e, r.class.readCommit(r.source, e.Head)
	}
	if dated.History != nil && !wasEmpty(r.earlier) {
		e.Head = dated.History.Commit.ID
	}
	return e, dated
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
func (r *repository) withNewGrading(was commits.Evidence, now *clone, dated intake.Source) commits.Evidence {
	e := commits.Evidence{
		ReadAt:   now.readAt,
		Fetches:  mergeFetches(was.Fetches, now.fetches),
		Gradings: r.gradingsUpTo(was),
		OnTime:   cmp.Or(r.acceptedWork(), was.OnTime),
		Earlier:  was.Earlier,

		ClassFetchedAt: slices.MaxFunc([]time.Time{was.ClassFetchedAt, lastOf(now.classFetches)}, time.Time.Compare),
		ClassFetches:   now.classFetches,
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
	if past := dated.History; past != nil {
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
func (r *repository) gradingsUpTo(was commits.Evidence) []commits.Span {
	all := slices.Clone(was.Gradings)
	showsGap := func(d commits.Doubt) bool { return d.IsAboutClone() || d.Kind == commits.Unsearched }
	wasIncomplete := r.earlier != nil && r.earlier.Choice != nil && slices.ContainsFunc(r.earlier.Choice.Doubts, showsGap)
	sawOnlyLastFetch := was.Fetches != nil && was.Fetches[len(was.Fetches)-1].Commit == was.Head
	wasUnfetched := r.class.earlier.Submissions[r.source.ID].Listing.IsUnfetched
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
func (r *repository) acceptedWork() *commits.Accepted {
	g := r.earlier
	if g == nil || g.Choice == nil || !g.Choice.Rule.FollowsDeadline() || len(choose.OpenDoubts(g)) > 0 {
		return nil
	}
	facts := r.class.earlier.Submissions[g.ID]
	if facts.Listing.IsUnfetched { // the missing fetches held the grade
		return nil
	}
	deadline := facts.Deadline.At
	for _, c := range slices.Backward(g.Choice.Candidates) {
		if at := calendar.Or(c.At, c.Commit.At); c.Commit.ID != "" && !at.After(deadline.Add(r.class.Grace)) {
			return &commits.Accepted{Commit: c.Commit.ID, Version: c.Version, At: at, Deadline: deadline}
		}
	}
	return nil
}

// readGraph reads the commits that the evidence mentions, and all branches. It adds to the evidence what the graph shows.
// graded describes the forced commit or the head, and usually has the whole graph already.
func (r *repository) readGraph(graded commits.History, head intake.Source) error {
	c, e := r.class, r.Evidence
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
	isMissing := func(id string) bool { return id != "" && graded.Graph.Find(id) == nil }
	isComplete := graded.Graph != nil && !slices.ContainsFunc(graded.Others, isMissing)
	if past := head.History; past != nil && past.Commit.ID != graded.Commit.ID {
		graded.Paths = slices.Concat(graded.Paths, past.Paths)
		graded.IsPacked = graded.IsPacked || past.IsPacked
		isComplete = false
	}
	if !isComplete {
		stubs, err := c.reader().Stubs(c.Lab)
		if err != nil {
			return err
		}
		h := r.source.For(c.Lab.Dirs())
		h.History = &graded
		if graded.Graph, err = h.Graph(c.Box, stubs); err != nil {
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
func (r *repository) listBranches() {
	e, isRegrade := r.Evidence, r.class.Regrades != ""
	var was marks.Choice
	if r.earlier != nil && r.earlier.Choice != nil {
		was = *r.earlier.Choice
	}
	hasNewClosingTime := isRegrade && !was.ClosesAt.Equal(r.ClosesAt)
	if isRegrade && was.Evidence != nil && !hasNewClosingTime {
		e.Branches = slices.DeleteFunc(slices.Clone(e.Branches), func(b commits.Branch) bool { return r.versionAt(b.Commit) == "" })
		return
	}
	e.Branches = r.graph.BranchesOutside(e.Head)
	if isRegrade {
		e.BranchesAt = time.Now()
	}
	if (isRegrade || e.Fetches != nil) && !hasNewClosingTime { // the default branch may have moved since Head was read
		e.Branches = slices.DeleteFunc(e.Branches, func(b commits.Branch) bool { return b.IsDefault })
	}
}

// versionAt returns a commit's version, or "" if the commit isn't in the graph.
func (r *repository) versionAt(id string) string {
	if n := r.graph.Find(id); n != nil {
		return n.Version
	}
	return ""
}

// noteVanishedWork adds a doubt to the evidence if the commit that used to count can't be graded again.
func (r *repository) noteVanishedWork() {
	if r.earlier == nil || r.class.earlier.Submissions[r.earlier.ID].ByCommitFlag {
		return
	}
	counted := commits.Ref{ID: r.earlier.Commit}
	if was := r.earlier.Choice; was != nil {
		counted = was.Candidates[was.Counted].Commit
	}
	if counted.ID != "" && r.versionAt(counted.ID) == "" {
		vanished := commits.Doubt{Kind: commits.Rewritten, Commit: counted, Points: r.earlier.Points}
		r.Evidence.Earlier = append(slices.Clip(r.Evidence.Earlier), vanished)
	}
}
