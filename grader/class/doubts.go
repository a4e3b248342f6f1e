package class

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"distlabs/grader/handin"
	"distlabs/grader/internal/choose"
	"distlabs/grader/internal/commits"
	"distlabs/grader/marks"
	"distlabs/grader/report"
)

// A repository can't show when a commit was pushed, and students can rewrite it. So the grader collects doubts, both
// from the history and by comparing it with the previous grade. A doubt never affects which commit counts; it can only
// keep the student out of the upload. See choose.OpenDoubts.

// isAboutOtherWork reports whether a doubt in a commit's history concerns a different commit's files.
func isAboutOtherWork(d commits.Doubt) bool {
	return d.Kind == commits.Elsewhere || d.Kind == commits.Unmerged
}

// doubtsAboutTime returns the doubts about when a version was submitted. A time in a list settles them.
func (r *repository) doubtsAboutTime(dated handin.HandIn) (doubts []commits.Doubt) {
	if dated.History == nil || !r.handIn.At.IsZero() {
		return nil
	}
	for _, d := range dated.History.Doubts {
		if !isAboutOtherWork(d) {
			doubts = append(doubts, r.withPenalties(d))
		}
	}
	// Even if it changes no graded file, a commit with a false date takes the place of the true on-time commit.
	commit, work := dated.History.Commit, dated.History.Since
	if r.Rule.FollowsDeadline() && r.daysLate(commit.At) == 0 && r.daysLate(work.At) > 0 {
		doubts = append(doubts, r.withPenalties(commits.Doubt{Kind: commits.Backdated, Commit: commit, Date: work.At}))
	}
	return doubts
}

// withPenalties returns d with the penalties for its two conflicting dates.
func (r *repository) withPenalties(d commits.Doubt) commits.Doubt {
	own, other := r.penaltyAt(d.Commit.At), r.penaltyAt(d.Date)
	d.MinPenalty = min(own, other)
	d.MaxPenalty = max(own, other)
	return d
}

// addDoubtsAboutOtherWork adds the doubts about work that a version lacks. Forcing a commit settles them.
func (r *repository) addDoubtsAboutOtherWork(dated handin.HandIn) {
	if dated.History == nil || r.Rule == commits.Forced {
		return
	}
	for _, d := range dated.History.Doubts {
		if isAboutOtherWork(d) {
			r.doubt(d)
		}
	}
	if erased := dated.History.Erased; erased.ID != "" && r.Rule == commits.Newest {
		r.doubt(commits.Doubt{Kind: commits.Erased, Commit: erased})
	}
}

// doubtRebasedDays adds a doubt if a late commit would have been a candidate, had a rebase not moved it to a later day.
// The search for work elsewhere already finds such commits if they were written on time.
func (r *repository) doubtRebasedDays(log commits.Log) {
	lastOfDay := make(map[int]commits.Ref)
	for _, commit := range slices.Backward(log.FirstParents) {
		lastOfDay[r.daysLate(log.Authored[commit.ID])] = commit
	}
	for _, day := range slices.Sorted(maps.Keys(lastOfDay)) {
		commit := lastOfDay[day]
		if day == 0 || day >= r.daysLate(commit.At) || r.isPenaltyAtLimit(day-1) {
			continue
		}
		files := r.read(r.at(commit)).Digest
		if !slices.ContainsFunc(r.Candidates, func(c marks.Candidate) bool { return c.Files == files }) {
			r.doubt(r.withPenalties(commits.Doubt{Kind: commits.Redated, Commit: commit, Date: log.Authored[commit.ID]}))
			return
		}
	}
}

// doubt adds a doubt about work that is in none of the candidates, unless there is already one of its kind.
func (r *repository) doubt(d commits.Doubt) {
	if !slices.ContainsFunc(r.Doubts, func(known commits.Doubt) bool { return known.Kind == d.Kind }) {
		r.Doubts = append(r.Doubts, d)
	}
}

// isCovered reports whether the work on another branch is already a candidate without a penalty.
func (r *repository) isCovered(d commits.Doubt) bool {
	if d.Kind != commits.Elsewhere {
		return false
	}
	other := r.handIn
	other.Revision = handin.Revision{Name: d.Commit.ID}
	files := r.read(other).Digest
	return slices.ContainsFunc(r.Candidates, func(c marks.Candidate) bool { return c.Files == files && c.Penalty == 0 })
}

// earlierGrades returns the grades of the report that is being continued or regraded, by submission ID.
func (c *Class) earlierGrades() map[string]*marks.Grade {
	from := cmp.Or(c.Regrades, c.Out)
	all, _ := report.ReadAll(from)        // this includes the students whom the last grading lacked
	current, _ := report.ReadGrades(from) // an unfinished report has none
	sameName := func(a marks.PartScore, b marks.Part) bool { return a.Name == b.Name }
	grades := make(map[string]*marks.Grade)
	for _, g := range slices.Concat(all, current) {
		if g.Lab == c.Lab.Dir && (c.Regrades != "" || slices.EqualFunc(g.Parts, c.Lab.Parts, sameName)) {
			grades[g.ID] = g
		}
	}
	return grades
}

// sightingOf returns the on-time work of submission i that the report saw after the deadline, or nil if it hasn't
// looked yet. earlier is the submission's previous grade, if there is one.
func (c *Class) sightingOf(i int, earlier *marks.Grade) *commits.Sighting {
	if earlier != nil && earlier.Choice != nil {
		return earlier.Choice.Seen
	}
	seen := &commits.Sighting{At: c.earlierTime}
	if earlier == nil {
		for _, s := range c.earlier.Students {
			if s.Submission == "" && s.Unclear == "" && slices.ContainsFunc(c.Members[i], s.Identity().Is) {
				seen.Deadline = s.Deadline.At
			}
		}
	} else {
		was := c.earlier.Submissions[earlier.ID]
		wasOnTime := earlier.Commit != "" && !was.ByCommitFlag && !was.At.IsZero() && !was.At.After(was.Deadline.At)
		wasEmpty := earlier.Commit == "" && earlier.Files == nil && earlier.Withheld == 0
		if wasOnTime || wasEmpty {
			seen.Deadline = was.Deadline.At
			seen.Files = was.Files
			seen.Points = earlier.Points
		}
	}
	if seen.Deadline.IsZero() || !seen.At.After(seen.Deadline.Add(c.Grace)) {
		return nil
	}
	return seen
}

// compareWith adds the doubts that arise if the history has changed since an earlier grade, and sets r.Seen. Both earlier
// and seen may be nil.
func (r *repository) compareWith(earlier *marks.Grade, seen *commits.Sighting, log commits.Log) {
	r.Seen = seen
	if !r.Rule.FollowsDeadline() {
		return
	}
	deadline, onTime := r.handIn.Deadline, r.onTime()
	if seen != nil && (deadline.Before(seen.Deadline) || onTime.Commit.At.After(seen.Deadline.Add(r.class.Grace))) {
		r.Seen = nil // the staff have moved the deadline, so that another commit is on time
	}
	isUnreadable := log.FirstParents == nil && r.Rule == commits.Best || onTime.Commit.ID != "" && onTime.Files == ""
	isIncomplete := isUnreadable || log.IsShallow || slices.ContainsFunc(r.Doubts, commits.Doubt.IsAboutClone)
	needsRenewal := seen != nil && deadline.After(seen.Deadline) && onTime.Files == seen.Files // after an unused extension
	if now := time.Now(); (r.Seen == nil || needsRenewal) && r.daysLate(now) > 0 && !isIncomplete {
		r.Seen = &commits.Sighting{At: now, Deadline: deadline, Files: onTime.Files}
	}
	r.doubtNewOnTimeWork()
	for _, d := range r.countedBefore(earlier) {
		isOnBranch := indexOfCommit(log.FirstParents, d.Commit) >= 0
		if !isOnBranch && !log.IsShallow {
			r.doubt(d)
		}
	}
}

// onTime returns the on-time candidate, which is zero if there is none.
func (r *repository) onTime() marks.Candidate {
	if r.daysLate(r.Candidates[0].Commit.At) > 0 {
		return marks.Candidate{}
	}
	return r.Candidates[0]
}

// doubtNewOnTimeWork adds a doubt if the on-time files aren't the ones that were seen after the deadline.
func (r *repository) doubtNewOnTimeWork() {
	onTime := r.onTime()
	isNew := r.Seen != nil && onTime.Files != "" && onTime.Files != r.Seen.Files
	if !isNew || !r.Rule.FollowsDeadline() || !r.handIn.At.IsZero() {
		return
	}
	d := commits.Doubt{
		Kind:   commits.Appeared,
		Commit: onTime.Commit,
		Date:   r.Seen.At.In(r.handIn.Deadline.Location()),
		Points: r.Seen.Points,
	}
	d.MaxPenalty = r.penaltyAt(time.Now()) // it may have been pushed just now
	r.Candidates[0].Doubts = append(onTime.Doubts, d)
}

// doubtNewLateWork adds a doubt to each late candidate that was missing at an earlier grading, although the penalty had
// already risen by then. The doubt stays with those files in later gradings.
func (r *repository) doubtNewLateWork(earlier *marks.Grade, log commits.Log) {
	if r.Rule != commits.Best || earlier == nil || earlier.Choice == nil || earlier.Choice.Rule != commits.Best ||
		slices.ContainsFunc(choose.Doubts(earlier.Choice), commits.Doubt.IsAboutClone) {
		return
	}
	points := earlier.Points                // before any work appeared
	missingAt := make(map[string]time.Time) // by digest; zero if the files were never missing
	newCommits := log.FirstParents
	for _, c := range earlier.Choice.Candidates {
		missingAt[c.Files] = time.Time{}
		for _, d := range c.Doubts {
			if d.Kind == commits.Appeared {
				missingAt[c.Files] = d.Date
				points = min(points, d.Points)
			}
		}
		if i := indexOfCommit(newCommits, c.Commit); i >= 0 {
			newCommits = newCommits[:i]
		}
	}
	for i, c := range r.Candidates {
		at, isKnown := missingAt[c.Files]
		if !isKnown && indexOfCommit(newCommits, c.Commit) >= 0 {
			at = r.class.earlier.Submissions[earlier.ID].ReadAt
		}
		if !at.IsZero() && c.Penalty > 0 && r.penaltyAt(at) > c.Penalty {
			r.Candidates[i].Doubts = append(c.Doubts, commits.Doubt{
				Kind:       commits.Appeared,
				Commit:     c.Commit,
				Date:       at.In(r.handIn.Deadline.Location()),
				MinPenalty: c.Penalty,
				MaxPenalty: r.penaltyAt(time.Now()),
				Points:     points,
			})
		}
	}
}

func indexOfCommit(all []commits.Ref, commit commits.Ref) int {
	return slices.IndexFunc(all, func(ref commits.Ref) bool { return ref.ID == commit.ID })
}

// doubtExtension replaces any stored doubt about the student's extension. row is the ambiguous row, or "".
func (r *repository) doubtExtension(row string) {
	r.Doubts = slices.DeleteFunc(slices.Clone(r.Doubts), func(d commits.Doubt) bool { return d.Kind == commits.Extension })
	if row != "" {
		r.doubt(commits.Doubt{Kind: commits.Extension, Detail: row})
	}
}

// countedBefore returns a doubt for each commit that used to count and may have left the branch, the best one first.
func (r *repository) countedBefore(earlier *marks.Grade) (doubts []commits.Doubt) {
	if earlier == nil {
		return nil
	}
	counted := commits.Ref{ID: earlier.Commit}
	wasForced := r.class.earlier.Submissions[earlier.ID].ByCommitFlag
	if was := earlier.Choice; was != nil {
		counted = was.Candidates[was.Counted].Commit
		wasForced = was.Rule == commits.Forced
		doubts = slices.DeleteFunc(slices.Clone(was.Doubts), func(d commits.Doubt) bool { return d.Kind != commits.Rewritten })
	}
	if counted.ID != "" && !wasForced {
		doubts = append(doubts, commits.Doubt{Kind: commits.Rewritten, Commit: counted, Points: earlier.Points})
	}
	slices.SortStableFunc(doubts, func(a, b commits.Doubt) int { return b.Points - a.Points })
	return doubts
}
