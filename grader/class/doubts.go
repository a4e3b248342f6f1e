package class

import (
	"cmp"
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
	checkOrder := func(commit commits.Ref, ancestorAt time.Time) {
		if r.periodOf(commit.At) < r.periodOf(ancestorAt) {
			d := commits.Doubt{Kind: commits.Backdated, Commit: commit, Date: ancestorAt, Day: r.daysLate(commit.At)}
			doubts = append(doubts, r.withPenalties(d))
		}
	}
	if history := dated.History; r.Rule.FollowsDeadline() {
		checkOrder(history.Since, history.BasedOn)
		// Even if it changes no graded file, a commit with a false date takes the place of its period's true last commit.
		checkOrder(history.Commit, history.Since.At)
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
	files := r.filesIn(d.Commit)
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
	r.Candidates[0].Doubts = append(onTime.Doubts, r.appeared(onTime.Commit, r.Seen.At, r.Seen.Points))
}

// doubtNewLateWork adds a doubt to each late candidate that was missing at an earlier grading, although the penalty had
// already risen or submissions had closed by then. The doubt stays with those files in later gradings.
func (r *repository) doubtNewLateWork(earlier *marks.Grade, log commits.Log) {
	was, readAt := r.previousReading(earlier)
	if r.Rule != commits.Best || was == nil {
		return
	}
	points := 0 // before any work appeared
	if earlier != nil {
		points = earlier.Points
	}
	missingAt := make(map[string]time.Time) // by digest
	newCommits := commitsAfter(log.FirstParents, was.Head)
	for _, c := range was.Candidates {
		for _, d := range c.Doubts {
			if d.Kind == commits.Appeared {
				missingAt[c.Files] = d.Date
				points = min(points, d.Points)
			}
		}
		newCommits = commitsAfter(newCommits, c.Commit.ID)
	}
	for i, c := range r.Candidates {
		wasSeen := slices.ContainsFunc(was.Candidates, func(old marks.Candidate) bool {
			return old.Files == c.Files && r.penaltyAt(old.Commit.At) <= r.penaltyAt(c.Commit.At)
		})
		at := missingAt[c.Files]
		if !wasSeen && indexOfCommit(newCommits, c.Commit) >= 0 {
			at = readAt
		}
		if r.wasOverdue(c.Commit, at) {
			r.Candidates[i].Doubts = append(c.Doubts, r.appeared(c.Commit, at, points))
		}
	}
	r.doubtDisplacedWork(was, newCommits, readAt, points)
}

// doubtDisplacedWork adds a doubt if an overdue commit has taken the place of the one that counted, without becoming a
// candidate itself. This happens if it restores an earlier candidate's files.
func (r *repository) doubtDisplacedWork(was *marks.Choice, newCommits []commits.Ref, readAt time.Time, points int) {
	for _, d := range was.Doubts {
		if d.Kind == commits.Appeared {
			r.doubt(d)
		}
	}
	if was.Candidates == nil {
		return
	}
	period := r.periodOf(was.Candidates[was.Counted].Commit.At)
	last := r.lastBy(period, newCommits)
	isCandidate := slices.ContainsFunc(r.Candidates, func(c marks.Candidate) bool { return c.Commit.ID == last.ID })
	if !isCandidate && r.wasOverdue(last, readAt) {
		r.doubt(r.appeared(last, readAt, points))
	}
}

// previousReading returns the choice that the previous grading made, and when. The choice is empty if the student had
// no commits, and nil if it can't show what was missing.
func (r *repository) previousReading(earlier *marks.Grade) (*marks.Choice, time.Time) {
	if earlier == nil || earlier.Choice == nil {
		// See sightingOf, which decides whether that grading looked for the student's work.
		if (earlier == nil || earlier.Commit == "") && r.Seen != nil && r.Seen.At.Equal(r.class.earlierTime) {
			return new(marks.Choice), r.Seen.At
		}
		return nil, time.Time{}
	}
	was := earlier.Choice
	if was.Rule != commits.Best || slices.ContainsFunc(choose.Doubts(was), commits.Doubt.IsAboutClone) {
		return nil, time.Time{}
	}
	return was, r.class.earlier.Submissions[earlier.ID].ReadAt
}

// wasOverdue reports whether a late commit that was still missing at a time deserves a higher penalty than its date.
func (r *repository) wasOverdue(commit commits.Ref, missingAt time.Time) bool {
	return r.daysLate(commit.At) > 0 && r.penaltyAt(missingAt) > r.penaltyAt(commit.At)
}

// appeared returns the doubt about an overdue commit. points is what the student had earned without it.
func (r *repository) appeared(commit commits.Ref, missingAt time.Time, points int) commits.Doubt {
	return commits.Doubt{
		Kind:       commits.Appeared,
		Commit:     commit,
		Date:       missingAt.In(r.handIn.Deadline.Location()),
		Day:        r.daysLate(commit.At),
		MinPenalty: r.penaltyAt(commit.At),
		MaxPenalty: r.penaltyAt(time.Now()), // it may have been pushed just now
		Points:     points,
	}
}

// commitsAfter returns a branch's commits after the one with a hash, or all of them if it isn't on the branch.
func commitsAfter(branch []commits.Ref, id string) []commits.Ref {
	if i := indexOfCommit(branch, commits.Ref{ID: id}); i >= 0 {
		return branch[:i]
	}
	return branch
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
