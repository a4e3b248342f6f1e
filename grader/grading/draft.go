package grading

import (
	"path/filepath"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/journal"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/review"
	"distlabs/grader/review/record"
)

// Grading can take hours, and the old report must stay usable meanwhile. So the students' folders are first written to a
// draft, and one short transaction replaces the report at the end.

func (c *Class) draft() string { return filepath.Join(c.Out, Draft) }

// createDraft creates the draft's folders, which must be as private as the report's.
func (c *Class) createDraft() error {
	for _, name := range []string{"staff", "students"} {
		if err := disk.MkdirLike(filepath.Join(c.draft(), name), filepath.Join(c.Out, name)); err != nil {
			return err
		}
	}
	return nil
}

// publish replaces the report in one transaction.
func (c *Class) publish(r *newReport, grades []*marks.Grade) (briefing *review.Briefing, err error) {
	err = changeReport(c.Out, func(change *journal.Change) error {
		if err := c.moveDraft(change, grades); err != nil {
			return err
		}
		if r.reference != nil {
			if err := report.WriteReference(c.Out, r.reference); err != nil {
				return err
			}
		}
		state, now := c.keep(r), r.inputs.Update(r.past.Was, c.Lab, grades)
		past := review.Past{Was: r.past.Was, Uploads: r.past.Uploads.Carried(r.past.Was, now.Record)}
		facts, err := state.facts(c.Lab, past, now, grades)
		if err != nil {
			return err
		}
		if briefing, err = writeReport(change, r.Report, facts); err != nil {
			return err
		}
		if err := c.writeLists(); err != nil {
			return err
		}
		state.HidesSeeds = state.HidesSeeds || briefing.Outcome.IsOpen
		return state.Write()
	})
	return briefing, err
}

// moveDraft moves the students' folders from the draft into the report, and the files that the grading replaces aside.
func (c *Class) moveDraft(change *journal.Change, grades []*marks.Grade) error {
	if err := c.moveOther(change); err != nil {
		return err
	}
	if err := completeOverrides(change, c.Out); err != nil {
		return err
	}
	if c.Regrades == "" {
		change.Delete(RegradeClaim) // the folder no longer belongs to an interrupted regrade
	}
	var folders []string
	for _, g := range grades {
		folders = append(folders, foldersOf(g)...)
		if g.Corrected == nil {
			change.Delete(filepath.Join(record.BeforeFolder, g.Slug))
		}
	}
	if err := change.MoveAside(append([]string{StateFile, Lists, record.ReferenceFile}, folders...)...); err != nil {
		return err
	}
	for _, folder := range folders {
		if err := disk.Rename(filepath.Join(c.draft(), folder), filepath.Join(c.Out, folder)); err != nil {
			return err
		}
	}
	return nil
}
