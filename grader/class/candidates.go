package class

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"distlabs/grader/handin"
	"distlabs/grader/internal/choose"
	"distlabs/grader/internal/commits"
	"distlabs/grader/marks"
)

// A repository holds the commits that could count for one submission.
type repository struct {
	marks.Choice

	class  *Class
	handIn handin.HandIn // as it was found, before any commit was read
	newest handin.HandIn // the last candidate after it was read

	// versions holds what is graded for each candidate: the commit, or its corrected copy.
	// Invariant: versions[i] belongs to Candidates[i].
	versions []handin.HandIn

	earlierFiles []string // the digests of the previous grade's candidates
}

// noFiles is the digest of a commit that has none of the lab's files.
var noFiles = handin.Of("", nil).Digest()

// findCandidates sets c.repositories. dated holds the submissions after they were read, and is updated for the preview.
func (c *Class) findCandidates(dated []handin.HandIn) {
	if c.Out == "" || !slices.ContainsFunc(c.HandIns, handin.HandIn.IsRepository) {
		return
	}
	earlier := c.earlierGrades()
	found := make([]*repository, len(dated))
	var group errgroup.Group
	group.SetLimit(c.Jobs)
	for i, h := range dated {
		group.Go(func() error {
			found[i] = c.readRepository(i, h, earlier[h.ID])
			return nil
		})
	}
	group.Wait()
	c.repositories = make(map[string]*repository)
	for i, r := range found {
		if r != nil {
			c.repositories[r.handIn.ID] = r
			r.checkListedTime(earlier[r.handIn.ID])
			dated[i] = r.forPreview()
		}
	}
}

// readRepository finds the candidates of submission i. It returns nil if the graded files don't come from a commit.
// dated is the submission after it was read, and earlier is its previous grade, if there is one.
func (c *Class) readRepository(i int, dated handin.HandIn, earlier *marks.Grade) *repository {
	h := c.HandIns[i]
	if !h.IsRepository() || dated.History == nil && h.Revision.Before.IsZero() {
		return nil
	}
	r := &repository{class: c, handIn: h}
	r.Rule = c.ruleFor(i)
	if until := c.Lab.Late.Until; until > 0 && !h.Deadline.IsZero() {
		const day = 24 * time.Hour
		r.ClosesAt = h.Deadline.AddDate(0, 0, int(until/day)).Add(until % day)
	}
	if earlier != nil && earlier.Choice != nil {
		for _, candidate := range earlier.Choice.Candidates {
			r.earlierFiles = append(r.earlierFiles, candidate.Files)
		}
	}
	if c.Regrades != "" {
		r.restore(dated, earlier)
	} else {
		log := r.search(dated)
		r.compareWith(earlier, c.sightingOf(i, earlier), log)
		r.doubtNewLateWork(earlier, log)
	}
	if c.isForced(i) && (c.Regrades == "" || r.hasNewClosingTime(earlier)) {
		r.doubtNewerWork(dated)
	}
	r.doubtExtension(c.deadlines.Ambiguous[i])
	return r
}

// search adds the candidates and the doubts that the history shows. dated is r.handIn after it was read.
func (r *repository) search(dated handin.HandIn) (log commits.Log) {
	if r.Rule.FollowsDeadline() {
		var err error
		if log, err = r.handIn.Log(r.class.Box); err != nil && dated.History != nil {
			r.doubt(commits.Doubt{Kind: commits.Unsearched, Commit: dated.History.Commit, Detail: err.Error()})
		}
	}
	if r.Rule == commits.Best && log.FirstParents != nil {
		r.addDays(log, dated)
	} else {
		r.add(r.handIn, dated)
	}
	if r.Rule == commits.Forced || r.Rule == commits.OnTime {
		r.Newer = r.workAfter(dated)
	}
	r.Doubts = slices.DeleteFunc(r.Doubts, r.isCovered)
	if r.Rule == commits.Best {
		r.searchLateDays(log, dated)
	}
	return log
}

// ruleFor returns the rule that selects the commit of submission i.
func (c *Class) ruleFor(i int) commits.Rule {
	h := c.HandIns[i]
	switch {
	case c.isForced(i):
		return commits.Forced
	case c.BeforeDeadline && !h.Deadline.IsZero():
		return commits.OnTime
	case c.Revision != "":
		return commits.Forced
	case (c.Lab.Late.PerDay > 0 || c.Lab.Late.Until > 0) && !h.Deadline.IsZero() && h.At.IsZero():
		return commits.Best
	}
	return commits.Newest
}

// addDays adds the last commit of each period before the closing time. head is the newest commit after it was read.
func (r *repository) addDays(log commits.Log, head handin.HandIn) {
	r.Head = log.FirstParents[0].ID
	lastOf := make(map[int]commits.Ref)
	for _, commit := range slices.Backward(log.FirstParents) {
		lastOf[r.periodOf(commit.At)] = commit
	}
	for _, period := range slices.Sorted(maps.Keys(lastOf)) {
		version := r.at(lastOf[period])
		switch {
		case period == afterClosing && r.Candidates != nil: // otherwise the report needs a commit to explain the 0
		case period == 0:
			fromHead := version
			fromHead.Revision.Name = r.handIn.Revision.Name // so that the search knows which branches were merged later
			r.add(version, r.read(fromHead))
		case version.Revision.Name == head.Revision.Name:
			r.add(version, head)
		default:
			r.add(version, r.read(version))
		}
	}
	r.addDoubtsAboutOtherWork(head)
	if _, hasOnTime := lastOf[0]; !hasOnTime && log.IsShallow {
		r.doubt(commits.Doubt{Kind: commits.Shallow, Commit: log.FirstParents[len(log.FirstParents)-1]})
	}
}

// restore adds the candidates of the grade that is being regraded, ignoring whatever has been pushed since. dated is
// the commit that counted, which is the only candidate if the report didn't store any.
func (r *repository) restore(dated handin.HandIn, earlier *marks.Grade) {
	if earlier == nil || earlier.Choice == nil {
		if r.Rule == commits.Best {
			r.Rule = commits.Newest
		}
		r.add(r.handIn, dated)
		return
	}
	was := earlier.Choice
	r.Rule = was.Rule
	if was.Rule == commits.Best && r.hasNewClosingTime(earlier) { // other commits in the same history may count now
		r.handIn.Revision = handin.Revision{Name: headOf(was)}
		r.search(r.read(r.handIn))
		for _, d := range was.Doubts {
			if d.Kind == commits.Rewritten || d.Kind == commits.Unmerged {
				r.doubt(d)
			}
		}
	} else {
		r.restoreCandidates(dated, was)
	}
	r.Seen = was.Seen
	r.doubtNewOnTimeWork()
	r.doubtNewLateWork(earlier, commits.Log{})
}

func (r *repository) restoreCandidates(dated handin.HandIn, was *marks.Choice) {
	for _, candidate := range was.Candidates {
		if was.Rule == commits.Best {
			version := r.at(candidate.Commit)
			r.add(version, r.read(version))
		} else {
			r.add(r.handIn, dated)
		}
	}
	r.Head = was.Head
	r.Newer = was.Newer
	r.Doubts = slices.Clone(was.Doubts)
	for i, d := range r.Doubts { // the deadline or the penalty may have changed
		switch d.Kind {
		case commits.Elsewhere, commits.Newer:
			r.Doubts[i].MinPenalty = r.penaltyAt(d.Commit.At)
		case commits.Redated:
			r.Doubts[i] = r.withPenalties(d)
		}
	}
}

// hasNewClosingTime reports whether the closing time has changed since an earlier grade, which may be nil.
func (r *repository) hasNewClosingTime(earlier *marks.Grade) bool {
	return earlier != nil && earlier.Choice != nil && !earlier.Choice.ClosesAt.Equal(r.ClosesAt)
}

// headOf returns the newest commit that a choice is known to have seen. Older reports store only the candidates.
func headOf(c *marks.Choice) string {
	return cmp.Or(c.Head, c.Candidates[len(c.Candidates)-1].Commit.ID)
}

// add adds a candidate, unless an earlier one has the same files. dated is the version after it was read.
func (r *repository) add(version, dated handin.HandIn) {
	isSame := func(c marks.Candidate) bool { return c.Files == dated.Digest }
	if dated.Digest != "" && slices.ContainsFunc(r.Candidates, isSame) {
		return
	}
	if r.Rule == commits.Best && dated.History != nil && !dated.History.ResetAt.IsZero() {
		// The earlier files are a candidate too, so restoring a stub can be dated like any other late change.
		version.At = dated.History.ResetAt
		dated = r.read(version)
	}
	candidate := marks.Candidate{
		Commit: commits.Ref{ID: version.Revision.Name},
		Files:  dated.Digest,
		Doubts: r.doubtsAboutTime(dated),
	}
	if dated.History != nil {
		candidate.Commit = dated.History.Commit
	}
	if lateness := r.class.Lab.Late.Lateness(dated); lateness != nil {
		candidate.Penalty = lateness.Cost
	}
	r.Candidates = append(r.Candidates, candidate)
	r.versions = append(r.versions, version)
	r.newest = dated
	r.addDoubtsAboutOtherWork(dated)
}

// workAfter returns the last commit that changed the graded files, if it is newer than the work in dated.
func (r *repository) workAfter(dated handin.HandIn) commits.Ref {
	head := r.handIn
	head.At = time.Time{} // a time in a list belongs to the graded commit
	head.Revision = handin.Revision{Name: "HEAD"}
	head = r.read(head)
	if head.Digest == noFiles || head.Digest == dated.Digest {
		return commits.Ref{}
	}
	var work commits.Ref
	if head.Digest != "" && head.History != nil {
		work = head.History.Since
	} else if log, _ := head.Log(r.class.Box); log.FirstParents != nil { // the files were refused
		work = log.FirstParents[0]
	}
	if graded := dated.History; graded != nil && (work.ID == graded.Since.ID || work.At.Before(graded.Since.At)) {
		return commits.Ref{}
	}
	return work
}

// at returns the submission at a commit. Reading an on-time commit also searches the other branches for on-time work.
func (r *repository) at(commit commits.Ref) handin.HandIn {
	h := r.handIn
	h.Revision = handin.Revision{Name: commit.ID}
	if !h.Deadline.IsZero() && r.daysLate(commit.At) == 0 {
		h.Revision.Before = h.Deadline.Add(r.class.Grace)
	}
	return h
}

func (r *repository) read(version handin.HandIn) handin.HandIn {
	return r.class.reader().Date(version, r.class.Lab)
}

// daysLate returns the late day that a time falls on, or 0 if it is on time.
func (r *repository) daysLate(at time.Time) int {
	if !at.After(r.handIn.Deadline.Add(r.class.Grace)) {
		return 0
	}
	return handin.HandIn{At: at, Deadline: r.handIn.Deadline}.DaysLate()
}

// Each period has one candidate. Period 0 ends at the deadline, and each late day is a period until the penalty reaches
// its limit. These two periods follow.
const (
	afterLimit   = math.MaxInt - 1
	afterClosing = math.MaxInt
)

// periodOf returns the period that a time falls in.
func (r *repository) periodOf(at time.Time) int {
	switch day := r.daysLate(at); {
	case day == 0:
		return 0
	case r.penaltyAt(at) == choose.Unlimited:
		return afterClosing
	case day > 1 && r.isPenaltyAtLimit(day-1):
		return afterLimit
	default:
		return day
	}
}

// penaltyAt returns the late penalty for work that was submitted at a time.
func (r *repository) penaltyAt(at time.Time) int {
	lateness := r.class.Lab.Late.Lateness(handin.HandIn{At: at, Deadline: r.handIn.Deadline})
	switch {
	case lateness == nil:
		return 0
	case lateness.Closed, lateness.Late && r.Rule == commits.OnTime:
		return choose.Unlimited
	}
	return lateness.Cost
}

// isPenaltyAtLimit reports whether being more than this many days late costs nothing extra.
func (r *repository) isPenaltyAtLimit(days int) bool {
	lab := r.class.Lab
	if lab.Late.Most > 0 && days*lab.Late.PerDay >= lab.Late.Most {
		return true
	}
	points := 0
	for _, part := range lab.Parts {
		points += part.Points()
	}
	return r.penaltyAt(r.handIn.Deadline.AddDate(0, 0, days)) >= points
}
