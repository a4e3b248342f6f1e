package class

import (
	"cmp"
	"slices"
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/intake"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/marks/choose"
)

// A Repository holds the commits that could count for one submission.
type Repository struct {
	marks.Choice

	entry     *Entry
	lastGrade *marks.Grade // from the last grading; may be nil

	// If documents take the place of the code, these are the decision's facts, and each period's commits.
	basis   commits.Facts
	options []commits.Option

	graph    commits.Graph
	isPacked bool // the graded files are in an archive
	isEmpty  bool // it had no commits when the evidence was read

	// versions and otherVersions hold what is graded: the commit, or its corrected copy.
	// Invariant: versions[i] belongs to Candidates[i], and otherVersions[i] to Others[i].
	versions, otherVersions []intake.Source

	newest  intake.Source     // the last candidate after it was read
	digests map[string]string // of the graded files, by commit

	unreadWork intake.UnreadWork // of the last candidate that has such work and could earn points
}

// findCandidates sets e.Repository, unless the graded files don't come from a commit. classFetches is the result of
// [Class.classFetches].
func (e *Entry) findCandidates(classFetches []commits.Span) {
	if e.clone == nil {
		return
	}
	c, last := e.class, e.class.previous.Grades[e.Source.ID]
	r := &Repository{entry: e, lastGrade: last, digests: make(map[string]string)}
	r.Rule = e.rule()
	if (r.Rule == commits.Best || r.Rule == commits.Better) && c.IsRegrade && (last == nil || last.Choice == nil) {
		r.Rule = commits.Newest // the report doesn't show which other commits there were
	}
	if c.Lab.Late.Closes() {
		r.ClosesAt = c.Lab.Late.Closing(e.Source.Deadline)
	}
	inspected := e.inspected()
	facts, ok := r.gatherFacts(inspected, classFetches)
	if !ok {
		return
	}
	d := commits.Decide(facts)
	if !c.Lab.HasTests() {
		r.basis, r.options = facts, d.Options
		d = d.ForDocument(facts)
	}
	r.apply(d, inspected)
	if e.ambiguousRow != "" {
		r.Doubts = append(r.Doubts, commits.Doubt{Kind: commits.Extension, Detail: e.ambiguousRow})
	}
	r.checkListedTime()
	e.Repository = r
}

// rule returns the rule that selects the submission's commit.
func (e *Entry) rule() commits.Rule {
	c, src := e.class, e.Source
	switch {
	case e.Facts.ByCommitFlag:
		return commits.Forced
	case c.Dates.BeforeDeadline && !src.Deadline.IsZero():
		return commits.OnTime
	case c.Dates.Revision != "":
		return commits.Forced
	case src.Deadline.IsZero() || !src.At.IsZero():
		return commits.Newest
	case c.Lab.Late.HasRule():
		return commits.Best
	}
	return commits.Better
}

// gatherFacts reads everything that the decision depends on, and sets r.Evidence. It returns false if the graded files
// don't come from a commit, and nothing suggests that they should.
func (r *Repository) gatherFacts(inspected intake.Source, classFetches []commits.Span) (f commits.Facts, ok bool) {
	c, now := r.entry.class, r.entry.clone
	e, head := r.storedEvidence(), now.head
	if !c.IsRegrade {
		e = r.withNewGrading(e, inspected, classFetches)
	} else {
		e, head = r.forRegrade(e, inspected)
	}
	if e.OnTime != nil && !e.OnTime.Deadline.Equal(r.entry.Source.Deadline) {
		e.OnTime = nil
	}
	r.Evidence = new(e.In(r.zone()))
	f = commits.Facts{Rule: r.Rule, IsPersonal: r.entry.Facts.ByCommitFlag, HandedIn: r.entry.Source.At, Finals: r.finals()}

	if r.isEmpty = c.IsRegrade && wasEmpty(r.lastGrade); !r.isEmpty {
		graded := head.History
		if r.Rule == commits.Forced || graded == nil {
			graded = inspected.History
		}
		hasOwnFiles := inspected.History == nil && head.Digest != "" && usesCheckout(r.entry.Source)
		if hasOwnFiles || graded == nil && r.Rule == commits.Forced && !inspected.Unread {
			return f, false // there are uncommitted changes, or the forced commit doesn't exist
		}
		if graded != nil {
			f.Graded = *graded
		}
		f.Unreadable = r.readHistory(f.Graded, head, now.recordErr)
		r.isEmpty = graded == nil && f.Unreadable == ""
		if graded == nil && r.Evidence.Fetches == nil && f.Finals == nil && (r.isEmpty || !r.Rule.NeedsPushTimes()) {
			return f, false // there is no evidence, or it doesn't matter
		}
	}
	f.Evidence = *r.Evidence
	f.Graph = r.graph
	f.Periods = r.periods(calendar.Or(r.Evidence.BranchesAt, e.ReadAt))
	return f, true
}

// readHistory reads the graph. It returns why the history or the record of fetches can't be read, or "".
func (r *Repository) readHistory(graded commits.History, head intake.Source, recordErr error) string {
	if err := cmp.Or(recordErr, r.readGraph(graded, head)); err != nil {
		return err.Error()
	}
	if head.Unread || head.History == nil && r.graph != nil && r.Rule != commits.Forced {
		return head.Faulty
	}
	r.listBranches()
	if !r.entry.class.IsRegrade {
		r.noteVanishedWork()
	}
	return ""
}

// zone returns the course's time zone.
func (r *Repository) zone() *time.Location {
	if !r.entry.Source.Deadline.IsZero() {
		return r.entry.Source.Deadline.Location()
	}
	return r.entry.class.zone()
}

// apply reads the commits of a decision, and stores it in r.Choice. inspected is the submission after it was read.
func (r *Repository) apply(d commits.Decision, inspected intake.Source) {
	isTooLate := r.Rule == commits.OnTime && d.Options != nil && r.isIgnored(d.Options[0])
	var earlierWork []commits.Option
	addEarlierWork := func(until time.Time) {
		for ; len(d.Earlier) > 0 && !d.Earlier[0].At.After(until); d.Earlier = d.Earlier[1:] {
			if r.addEarlierWork(d.Earlier[0]) {
				earlierWork = append(earlierWork, d.Earlier[0])
			}
		}
	}
	if r.Rule.TakesNewest() {
		addEarlierWork(commits.Never)
	}
	switch {
	case r.isEmpty: // a fetch may have changed that since
		r.refuse("the repository has no commit yet")
	case isTooLate && inspected.History != nil: // the commit's date is on time, but the fetches show otherwise
		r.refuse("the repository had no commit at the deadline, " + format.Time(r.entry.Source.Deadline))
	case isTooLate, d.Options == nil, r.isDatedByItself(inspected):
		r.addCandidate(r.entry.Source, inspected, commits.Option{})
	default:
		for _, option := range d.Options {
			addEarlierWork(option.At)
			version := r.at(option)
			r.addCandidate(version, r.readVersion(version, inspected), option)
		}
	}
	addEarlierWork(commits.Never) // a forced push may have gone back to older work
	for _, doubt := range d.Doubts {
		if doubt.Instead != nil {
			doubt.Instead = slices.Concat(earlierWork, doubt.Instead)
		}
		r.addDoubt(doubt)
	}
	r.noteLostFinals()
	r.Branches = d.Unmerged
	if r.Rule == commits.Best {
		r.Head = r.Evidence.Head
	}
	if id := d.Ignored.ID; id != "" && !r.hasCandidate(r.digestAt(id)) {
		r.Newer = d.Ignored
	}
}

// addEarlierWork adds one of [commits.Decision.Earlier], and reports whether it can be read. It is there only to protect
// points, so unread work in it holds no grade.
func (r *Repository) addEarlierWork(option commits.Option) bool {
	version := r.at(option)
	inspected := r.entry.class.inspect(version)
	if inspected.Digest == "" || inspected.Unread {
		return false
	}
	inspected.UnreadWork = intake.UnreadWork{}
	r.addCandidate(version, inspected, option)
	return true
}

// readVersion reads one of the submission's commits. It starts no git processes if inspected, which was read already, has the
// same commit and no messages that could depend on the version's time.
func (r *Repository) readVersion(version, inspected intake.Source) intake.Source {
	isSameCommit := inspected.History != nil && inspected.History.Commit.ID == version.Revision.Name
	if !isSameCommit || inspected.Faulty != "" || inspected.Warnings != nil {
		return r.entry.class.inspect(version)
	}
	inspected.At = version.At.In(r.zone())
	inspected.Earliest = version.Earliest
	inspected.Unsure = version.Unsure
	return inspected
}

// refuse adds a candidate without any files.
func (r *Repository) refuse(reason string) {
	refused := r.entry.Source.Refused(reason)
	r.addCandidate(refused, r.entry.class.inspect(refused), commits.Option{})
}

// isDatedByItself reports whether the files that were read are the ones that count, and no fetch can correct their date.
// They are then graded as they were found, because a checkout may have files that only Git LFS can provide.
func (r *Repository) isDatedByItself(inspected intake.Source) bool {
	return r.entry.class.Lab.HasTests() && r.Rule.TakesNewest() && r.Evidence.Fetches == nil && inspected.Revision.Name == r.Evidence.Head
}

// isIgnored reports whether -before-deadline keeps a commit from counting.
func (r *Repository) isIgnored(option commits.Option) bool {
	return r.Rule == commits.OnTime && option.At.After(r.entry.Source.Deadline.Add(r.entry.class.Dates.Grace))
}

// at returns the submission at a commit and a time.
func (r *Repository) at(option commits.Option) intake.Source {
	src := r.entry.Source
	src.Revision = intake.Revision{Name: option.Commit.ID}
	src.At = calendar.Or(src.At, option.At.In(r.zone()))
	due := src.Deadline.Add(r.entry.class.Dates.Grace)
	if r.Rule.FollowsDeadline() && !option.At.After(due) && !option.Commit.At.After(due) {
		src.Revision.Before = due // so that a warning about stubs can say which work came later
	}
	return src
}

// addCandidate adds a candidate, unless an earlier one has the same files. inspected is the version after it was read.
func (r *Repository) addCandidate(version, inspected intake.Source, option commits.Option) {
	if inspected.History != nil {
		option.Commit = inspected.History.Commit
		r.digests[option.Commit.ID] = inspected.Digest
	}
	charge := r.entry.class.Lab.Late.Charge(inspected.Timing())
	if !charge.IsClosed() {
		r.unreadWork = cmp.Or(inspected.UnreadWork, r.unreadWork)
	}
	if r.hasCandidate(inspected.Digest) {
		return
	}
	r.Candidates = append(r.Candidates, marks.Candidate{
		Commit:  option.Commit,
		Files:   inspected.Digest,
		Version: r.versionAt(option.Commit.ID),
		Penalty: charge.Cost,
		Free:    charge.Free,
		At:      inspected.At,
		SeenAt:  option.SeenAt,

		WasFinal: option.WasFinal,
	})
	r.versions = append(r.versions, version)
	r.newest = inspected
}

func (r *Repository) hasCandidate(files string) bool { return hasFiles(&r.Choice, files) }

// hadCandidate reports whether the previous grading considered some files.
func (r *Repository) hadCandidate(files string) bool {
	return r.lastGrade != nil && r.lastGrade.Choice != nil && hasFiles(r.lastGrade.Choice, files)
}

func hasFiles(c *marks.Choice, files string) bool {
	return files != "" && slices.ContainsFunc(c.Candidates, func(c marks.Candidate) bool { return c.Files == files })
}

// addDoubt adds a doubt with the files and the penalty of each commit that it mentions.
func (r *Repository) addDoubt(d commits.Doubt) {
	if d.Kind == commits.Unfetched {
		d.MinPenalty = r.chargeAt(d.Date).Cost
	}
	d.Instead = slices.Clone(d.Instead)
	for i, option := range d.Instead {
		version := r.at(option)
		if d.Kind == commits.Newer && i > 0 {
			version.At = option.At.In(r.zone()) // a listed time belongs to the forced commit
			version.Unsure = ""
		}
		option.At = version.At
		option.Files = r.digestAt(option.Commit.ID)
		charge := r.entry.class.Lab.Late.Charge(version.Timing())
		if r.isIgnored(d.Instead[i]) {
			charge = marks.Charge{Cost: marks.Unlimited}
		}
		option.Penalty, option.Free = charge.Cost, charge.Free
		d.Instead[i] = option
		if d.Files != "" {
			d.MinPenalty = option.Penalty
		}
		hasSameFiles := func(c marks.Candidate) bool { return choose.HasFilesOf(c, option) }
		if !slices.ContainsFunc(slices.Concat(r.Candidates, r.Others), hasSameFiles) {
			r.Others = append(r.Others, marks.Candidate{Commit: option.Commit, Files: option.Files})
			r.otherVersions = append(r.otherVersions, version)
		}
	}
	r.Doubts = append(r.Doubts, d)
}

// digestAt returns the digest of a commit's graded files, or "" if they can't be read.
func (r *Repository) digestAt(id string) string {
	digest, ok := r.digests[id]
	if !ok {
		src := r.entry.Source
		src.Revision = intake.Revision{Name: id}
		src.At = r.Evidence.ReadAt // with a time, the history isn't searched
		digest = r.entry.class.inspect(src).Digest
		r.digests[id] = digest
	}
	return digest
}

// VersionOf returns what is graded for one of r.Candidates or r.Others.
func (r *Repository) VersionOf(c *marks.Candidate) intake.Source {
	for i := range r.Others {
		if c == &r.Others[i] {
			return r.otherVersions[i]
		}
	}
	return r.versions[slices.IndexFunc(r.Candidates, func(other marks.Candidate) bool { return other.Commit.ID == c.Commit.ID })]
}

// Versions returns everything that may have to be graded: the candidates, and the commits that the doubts mention.
func (r *Repository) Versions() []intake.Source { return slices.Concat(r.versions, r.otherVersions) }
