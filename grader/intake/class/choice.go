package class

import (
	"fmt"
	"slices"
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/intake"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks/choose"
)

// facts returns the entry's facts with the files that count.
func (r *Repository) facts() Facts {
	facts, was := r.entry.Facts, r.entry.was
	facts.ByDeadline = r.Rule.FollowsDeadline()
	facts.Files = r.Candidates[r.Counted].Files
	facts.WorkAt = r.firstWork()
	if newest := r.entry.Facts.Files; facts.Deadline.HandedIn && facts.Files != newest && len(r.Candidates) > 1 {
		if !facts.StaleList {
			facts.ListedFiles = newest // the next grading compares the newest files, and not those that count
		}
		facts.StaleList = facts.StaleList && facts.ListedFiles != facts.Files // the listed time was for the files that count
	}
	if r.Rule == commits.Best || r.Rule == commits.Better || len(r.Candidates) > 1 {
		facts.At = time.Time{} // each candidate has its own
		facts.ChangedAt = was.ChangedAt
		if was.Files != "" && facts.Files != was.Files && !r.hadCandidate(facts.Files) {
			facts.ChangedAt = r.entry.class.Dates.Now
		}
	}
	return facts
}

// firstWork returns the date of the earliest commit with work on any branch, or zero if it is unknown.
func (r *Repository) firstWork() (at time.Time) {
	for _, n := range r.graph {
		if n.HasWork && !r.isPacked && (at.IsZero() || n.WrittenAt.Before(at)) {
			at = n.WrittenAt
		}
	}
	return at
}

// forPreview returns the submission as the preview shows it. Only a dry run lists every doubt, because grading will
// reveal which ones matter.
func (r *Repository) forPreview() intake.Source {
	src := r.newest
	src.TimeRemarks = slices.Clone(r.entry.Source.TimeRemarks)
	if r.entry.class.DryRun {
		for _, d := range choose.Doubts(&r.Choice) {
			if !r.Evidence.IsClassUnfetched(d) { // the class gets one warning instead
				src.TimeRemarks = append(src.TimeRemarks, d.String())
			}
		}
	}
	if len(r.Candidates) > 1 { // it isn't known yet which commit counts
		src.Faulty = ""
		src.Warnings = nil
		src.Notes = slices.Clone(r.entry.Source.Notes)
		for _, c := range r.Candidates {
			penalty := fmt.Sprint("late penalty ", c.Penalty, c.Charge().AndFreeDays())
			if c.Charge().IsClosed() && c.At.Before(r.ClosesAt) && r.entry.class.Lab.Late.TakesAll {
				penalty = "with work that the free days don't cover"
			} else if c.Charge().IsClosed() {
				penalty = "with work from after the closing time"
			}
			src.Notes = append(src.Notes, fmt.Sprintf("candidate %s, %s", c.Commit, penalty))
		}
	}
	return src
}

// aboutCandidates returns the preview's lines about the repositories.
func (c *Class) aboutCandidates() (lines []string) {
	n := 0
	for _, e := range c.Entries {
		if e.Repository != nil && len(e.Repository.Candidates) > 1 {
			n++
		}
	}
	if n > 0 {
		score := "best score"
		if c.Lab.Late.HasRule() {
			score += " after the late penalty"
		}
		lines = append(lines, fmt.Sprintf("%s changed after the deadline. The commit with the %s will count.",
			format.Counted(n, "submission"), score))
	}
	if c.DryRun {
		lines = append(lines, c.IgnoredWork()...)
	}
	return lines
}

// IgnoredWork returns a line for each student whose newest work doesn't count.
func (c *Class) IgnoredWork() (lines []string) {
	for _, e := range c.Entries {
		if r := e.Repository; r != nil && choose.IgnoredWork(&r.Choice) != "" {
			lines = append(lines, format.Plain(e.Source.Student)+": "+choose.IgnoredWork(&r.Choice))
		}
	}
	return lines
}
