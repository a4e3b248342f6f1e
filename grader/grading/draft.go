package grading

import (
	"maps"
	"path/filepath"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/journal"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/report"
	"distlabs/grader/review"
	"distlabs/grader/review/record"
)

// Grading can take hours, and the old report must stay usable meanwhile. So the students' folders are first written to a
// draft, and one short transaction replaces the report at the end.

func (gr *Grading) draft() string { return filepath.Join(gr.Out, Draft) }

// createDraft creates the draft's folders, which must be as private as the report's.
func (gr *Grading) createDraft() error {
	for _, name := range []string{"staff", "students"} {
		if err := disk.MkdirLike(filepath.Join(gr.draft(), name), filepath.Join(gr.Out, name)); err != nil {
			return err
		}
	}
	return nil
}

// publish replaces the report in one transaction.
func (gr *Grading) publish(r *newReport, grades []*marks.Grade) (briefing *review.Briefing, err error) {
	maps.Copy(r.inputs.Submissions, gr.Class.Facts())
	state, now := gr.keep(r), r.inputs.Update(r.past.Was, gr.Lab, grades)
	// Reading the reports would undo an unfinished change, so this must come before the transaction.
	now.Record.SetBalances(gr.balancesOf(func() []people.Person { return record.Identities(now.Record.Students) }))

	err = changeReport(gr.Out, func(change *journal.Change) error {
		if err := gr.moveDraft(change, grades); err != nil {
			return err
		}
		if r.reference != nil {
			if err := report.WriteReference(gr.Out, r.reference); err != nil {
				return err
			}
		}
		past := review.Past{Was: r.past.Was, Uploads: r.past.Uploads.Carried(r.past.Was, now.Record)}
		facts, err := state.facts(gr.Lab, past, now, grades)
		if err != nil {
			return err
		}
		if briefing, err = writeReport(change, r.Report, facts); err != nil {
			return err
		}
		if err := gr.writeLists(); err != nil {
			return err
		}
		state.HidesSeeds = state.HidesSeeds || briefing.Outcome.IsOpen
		return state.Write()
	})
	return briefing, err
}

// moveDraft moves the students' folders from the draft into the report, and the files that the grading replaces aside.
func (gr *Grading) moveDraft(change *journal.Change, grades []*marks.Grade) error {
	if err := gr.moveOther(change); err != nil {
		return err
	}
	if err := completeOverrides(change, gr.Out); err != nil {
		return err
	}
	if gr.Regrades == "" {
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
		if err := disk.Rename(filepath.Join(gr.draft(), folder), filepath.Join(gr.Out, folder)); err != nil {
			return err
		}
	}
	return nil
}
