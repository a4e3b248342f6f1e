package grading

import (
	"fmt"
	"slices"
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/intake"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/marks/choose"
	"distlabs/grader/review/record"
)

// A chooser tells a batch which commits to grade. Different submissions may be graded concurrently.
type chooser struct {
	class     *Class
	overrides []record.Override
}

// Versions returns everything that may have to be graded for a submission.
func (ch chooser) Versions(h intake.Source) []intake.Source {
	if r := ch.class.repositories[h.ID]; r != nil {
		return slices.Concat(r.versions, r.otherVersions)
	}
	return []intake.Source{h}
}

// Choose grades the versions of a submission that could win, and returns the grade that counts.
func (ch chooser) Choose(h intake.Source, grade func(intake.Source) *marks.Grade) *marks.Grade {
	r := ch.class.repositories[h.ID]
	if r == nil {
		return grade(h)
	}
	grades := make(map[*marks.Candidate]*marks.Grade)
	for next := choose.Next(&r.Choice); next != nil; next = choose.Next(&r.Choice) {
		g := grade(r.versionOf(next))
		ch.class.describe(g)
		record.ApplyOverrides(g, ch.overrides)
		grades[next] = g
		next.Scores = choose.ScoresOf(g)
		if g.Unfinished(ch.class.Lab) {
			break // grading was stopped, and the report must show that
		}
	}
	r.Counted = choose.Best(r.Candidates)
	if grades[&r.Candidates[r.Counted]] == nil { // grading was stopped
		r.Counted = slices.IndexFunc(r.Candidates, func(c marks.Candidate) bool { return c.Scores != nil })
	}
	g := grades[&r.Candidates[r.Counted]]
	if last := len(r.Candidates) - 1; r.Rule == commits.Better && isMoreComplete(grades[&r.Candidates[last]], g) {
		r.Counted, g = last, grades[&r.Candidates[last]]
	}
	r.keepKeys(g)
	g.Choice = &r.Choice
	g.TimeRemarks = r.source.TimeRemarks // the choice holds the doubts about the history
	return g
}

// isMoreComplete reports whether a grade, which may be nil, earns the same as another one with fewer parts left blank. It
// then makes the better feedback, and the better basis for a correction.
func isMoreComplete(g, other *marks.Grade) bool {
	return g != nil && g.Points == other.Points && g.Withheld == other.Withheld && record.BlankParts(g) < record.BlankParts(other)
}

// recordChoices notes for the record which files counted.
func (c *Class) recordChoices() {
	for id, r := range c.repositories {
		facts, earlier := c.submissions[id], c.earlier.Submissions[id]
		facts.ByDeadline = r.Rule.FollowsDeadline()
		facts.Files = r.Candidates[r.Counted].Files
		facts.WorkAt = r.firstWork()
		if r.Rule == commits.Best || r.Rule == commits.Better {
			facts.At = time.Time{} // each candidate has its own
			facts.ChangedAt = earlier.ChangedAt
			if earlier.Files != "" && facts.Files != earlier.Files && !r.hadCandidate(facts.Files) {
				facts.ChangedAt = time.Now()
			}
		}
		c.submissions[id] = facts
	}
}

// firstWork returns the date of the earliest commit with work on any branch, or zero if it is unknown.
func (r *repository) firstWork() (at time.Time) {
	for _, n := range r.graph {
		if n.HasWork && !r.isPacked && (at.IsZero() || n.WrittenAt.Before(at)) {
			at = n.WrittenAt
		}
	}
	return at
}

// withNewScores returns a choice after the counted commit was graded again, with or without a correction.
func withNewScores(was marks.Choice, again *marks.Grade) *marks.Choice {
	was.Candidates = slices.Clone(was.Candidates)
	for i, c := range was.Candidates {
		if c.Scores != nil && c.Scores.Corrected != nil {
			was.Candidates[i].Scores = nil // a student has only one correction, so this one is gone
		}
	}
	was.Candidates[was.Counted].Scores = choose.ScoresOf(again)
	return &was
}

// forPreview returns the submission as the preview shows it. Only a dry run lists every doubt, because grading will
// reveal which ones matter.
func (r *repository) forPreview() intake.Source {
	h := r.newest
	h.TimeRemarks = slices.Clone(r.source.TimeRemarks)
	if r.class.DryRun {
		for _, d := range choose.Doubts(&r.Choice) {
			if !r.Evidence.IsClassUnfetched(d) { // the class gets one warning instead
				h.TimeRemarks = append(h.TimeRemarks, d.String())
			}
		}
	}
	if len(r.Candidates) > 1 { // it isn't known yet which commit counts
		h.Faulty = ""
		h.Warnings = nil
		h.Notes = slices.Clone(r.source.Notes)
		for _, c := range r.Candidates {
			penalty := fmt.Sprint("late penalty ", c.Penalty)
			if c.Charge().IsClosed() {
				penalty = "with work from after the closing time"
			}
			h.Notes = append(h.Notes, fmt.Sprintf("candidate %s, %s", c.Commit, penalty))
		}
	}
	return h
}

// aboutCandidates returns the preview's lines about the repositories.
func (c *Class) aboutCandidates() (lines []string) {
	n := 0
	for _, r := range c.repositories {
		if len(r.Candidates) > 1 {
			n++
		}
	}
	if n > 0 {
		score := "best score"
		if c.hasLateRule() {
			score += " after the late penalty"
		}
		lines = append(lines, fmt.Sprintf("%s changed after the deadline. The commit with the %s will count.",
			format.Counted(n, "submission"), score))
	}
	if c.DryRun {
		lines = append(lines, c.ignoredWork()...)
	}
	return lines
}

// ignoredWork returns a line for each student whose newest work doesn't count.
func (c *Class) ignoredWork() (lines []string) {
	for _, h := range c.Sources {
		if r := c.repositories[h.ID]; r != nil && choose.IgnoredWork(&r.Choice) != "" {
			lines = append(lines, format.Plain(h.Student)+": "+choose.IgnoredWork(&r.Choice))
		}
	}
	return lines
}
