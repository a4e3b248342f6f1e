package class

import (
	"cmp"
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/marks"
	"distlabs/grader/marks/choose"
)

// derivedEvidence returns the evidence behind the last grade, if its report doesn't store any.
func (r *Repository) derivedEvidence() commits.Evidence {
	c, was, last := r.entry.class, r.entry.was, r.lastGrade
	e := commits.Evidence{Head: last.Commit, ReadAt: calendar.Or(was.ReadAt, c.previous.GradedAt)}
	if choice := last.Choice; choice != nil {
		e.Head = cmp.Or(choice.Head, choice.Newer.ID, choice.Candidates[len(choice.Candidates)-1].Commit.ID)
		for _, d := range choose.OpenDoubts(last) {
			if d.Kind == commits.Appeared || d.Kind == commits.Rewritten {
				e.Earlier = append(e.Earlier, d)
			} else if d.Kind == commits.Unmerged {
				e.Unmerged = d.Detail
			}
		}
	}
	wasEmpty := last.Files == nil && last.Withheld == 0
	wasForced := was.ByCommitFlag || last.Choice != nil && last.Choice.Rule == commits.Forced
	deadline := was.Deadline.At.Add(c.Dates.Grace)
	if c.previous.BeforeDeadline && e.ReadAt.After(deadline) && e.Head == last.Commit {
		e.ReadAt = deadline.Add(time.Second) // that grading showed only the last on-time commit
	}
	if wasForced || e.Head == "" && !wasEmpty {
		e.ReadAt = time.Time{}
	}
	return e
}

// KeepKeys makes an earlier confirmation cover the same doubts, although an older grader described them differently. It
// doesn't if the points have changed, because the staff confirmed other points.
func (r *Repository) KeepKeys(g *marks.Grade) {
	if r.lastGrade == nil || r.lastGrade.Choice == nil || r.lastGrade.Points != g.Points {
		return
	}
	was := r.lastGrade.Choice
	for _, old := range choose.OpenDoubts(r.lastGrade) {
		key := old.Key()
		old.KnownAs = ""
		if n := len(old.Instead); old.Files != "" && n > 0 { // that grader may have counted line endings as changes
			old.Files = cmp.Or(r.versionAt(old.Instead[n-1].Commit.ID), old.Files)
		}
		known := r.graph.Ancestors(old.Commit.ID)
		for i, d := range r.Doubts {
			wasAsked := d.Key() == old.Key()
			if was.Evidence == nil {
				hasSameFiles := r.versionAt(d.Commit.ID) == r.versionAt(old.Commit.ID)
				wasAsked = d.Instead != nil && d.Commit.ID != "" && (known[d.Commit.ID] || hasSameFiles)
			}
			if wasAsked && d.Key() != key && d.KnownAs == "" {
				r.Doubts[i].KnownAs = key
			}
		}
	}
}
