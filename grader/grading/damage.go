package grading

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/intake"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// noteLostEvidence marks the repositories whose stored grade is missing or damaged, so that their grades are held. It
// recorded what earlier gradings saw in the clone. Without it, a backdated commit could pass as on time.
func (c *Class) noteLostEvidence() {
	if c.startsAfresh() {
		return
	}
	for id, facts := range c.submissions {
		facts.EvidenceLostAt = c.earlier.Submissions[id].EvidenceLostAt
		c.submissions[id] = facts
	}
	for _, id := range c.repositoriesWithoutGrades() {
		facts, isGraded := c.submissions[id]
		if !isGraded {
			facts = c.earlier.Submissions[id] // the student may return in a later grading
		}
		if r := c.repositories[id]; r == nil || !r.hasCompleteFetches() {
			facts.EvidenceLostAt = time.Now()
			c.submissions[id] = facts
		}
	}
}

// repositoriesWithoutGrades returns the IDs of the repositories in the earlier report whose grades can't be read.
func (c *Class) repositoriesWithoutGrades() (ids []string) {
	if c.succession == newTerm || c.Regrades != "" { // regrade refuses a damaged report
		return nil
	}
	for _, s := range c.earlier.Students {
		if !c.earlier.Submissions[s.Submission].ReadAt.IsZero() || c.repositories[s.Submission] != nil {
			ids = append(ids, s.Submission)
		}
	}
	if c.earlier.WrittenAt.IsZero() { // without a stored record, any repository may have had a grade
		ids = slices.Collect(maps.Keys(c.repositories))
	}
	if ids == nil {
		return nil
	}
	if _, err := record.ReadGrades(c.Out); !disk.IsDamaged(err) {
		return nil
	}
	readable, _ := record.ReadAll(c.Out)
	return slices.DeleteFunc(ids, func(id string) bool {
		return slices.ContainsFunc(readable, func(g *marks.Grade) bool { return record.Key(g) == id })
	})
}

// hasCompleteFetches reports whether the record of fetches shows everything that earlier gradings could have seen. That is
// the case if the fetches ran without a gap from before the deadline until the last grading.
func (r *repository) hasCompleteFetches() bool {
	gradedAt := r.class.earlier.Submissions[r.source.ID].ReadAt
	coveredUntil := calendar.Or(r.source.Deadline, gradedAt)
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

// checkCopy returns an error if a file in a corrected copy is missing, or is empty although the student's own file isn't.
// Grading that copy would cost the student points.
func (c *Class) checkCopy(own intake.Source, by record.Correction) error {
	sub, err := c.readOwn(own)
	if err != nil {
		return err
	}
	for _, name := range slices.Concat(by.Files, slices.Sorted(maps.Keys(sub.Files))) {
		place, err := c.Lab.Place(name)
		if err != nil {
			return err
		}
		file := filepath.Join(c.Out, filepath.FromSlash(by.Copy), filepath.FromSlash(place))
		info, err := os.Stat(file)
		isCorrected := slices.Contains(by.Files, name)
		if disk.Missing(err) && isCorrected || err == nil && info.Size() == 0 && (isCorrected || len(sub.Files[name]) > 0) {
			return fmt.Errorf("the corrected copy for %s cannot be read, because %s is empty or missing. Restore it from a "+
				"backup, repeat the correction, or discard it with correct -undo", format.Plain(by.Student), file)
		}
	}
	return nil
}
