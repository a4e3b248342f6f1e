package grading

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/intake/class"
	"distlabs/grader/intake/matching"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/journal"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/review/record"
)

// asideFolder returns a new folder to which the existing report in gr.Out must be moved, or "" if it can be replaced. It
// must be moved if it is about another lab, about parts that are not graded now, or possibly about other students.
func (gr *Grading) asideFolder() string {
	grades, err := record.ReadGrades(gr.Out) // the grading replaces damaged grades
	if err != nil && len(grades) == 0 {
		grades, _ = record.ReadAll(gr.Out)
	}
	state, err := read(gr.Out)
	if disk.IsDamaged(err) && len(grades) > 0 {
		state.Lab, state.When = grades[0].Lab, gr.Now
	} else if err != nil {
		return "" // there is no finished report
	}
	switch {
	case gr.previous.succession == newTerm:
	case isOther(state, grades, gr.Lab, slices.Concat(gr.Class.Entries, gr.Class.Discarded)):
		gr.Continues = gr.isPartOf(state, grades)
	case gr.previous.succession == possiblyNewTerm:
		gr.Continues = true
	default:
		return ""
	}
	return disk.Unused(filepath.Join(gr.Out, state.asideName()))
}

// asideName returns the name of the folder to which a later grading moves the report.
func (k *State) asideName() string { return k.Lab + "-" + k.When.Format("2006-01-02-1504") }

// WasMovedAside reports whether a later grading into the same folder has moved the report to where it is.
func (k *State) WasMovedAside() bool { return strings.HasPrefix(filepath.Base(k.Out), k.asideName()) }

// IsBackupOf reports whether a grading has moved the report aside, and a later report on the same class covers all of
// its parts and submissions.
func (s *Stored) IsBackupOf(later *Stored) bool {
	isMissing := func(g *marks.Grade) bool {
		return !slices.ContainsFunc(later.Grades, func(o *marks.Grade) bool { return record.Key(o) == record.Key(g) })
	}
	return s.WasMovedAside() && later.When.After(s.When) &&
		!isOtherLab(s.State, s.Grades, later.Lab) && !slices.ContainsFunc(s.Grades, isMissing) &&
		!record.CohortIn(s.Out, s.Dates).IsOtherThan(record.CohortIn(later.Out, later.Dates))
}

// startsAfresh reports whether the folder holds a report whose decisions don't apply to this grading.
func (gr *Grading) startsAfresh() bool { return gr.Aside != "" && !gr.Continues }

// moveOther moves the report of another class to its new folder. If it may be the same class, the new
// report gets a copy of its decisions.
func (gr *Grading) moveOther(change *journal.Change) error {
	if gr.Aside == "" {
		return nil
	}
	if err := change.MoveAside(append(report.Files(), StateFile, DiffFile, Lists)...); err != nil {
		return fmt.Errorf("cannot move aside the report on a different class or lab in %s: %w", gr.Out, err)
	}
	change.KeepOld(".", filepath.Base(gr.Aside))
	if !gr.Continues {
		return nil
	}
	return CopyRecord(gr.course, change.Old("."), gr.Out)
}

// isPartOf reports whether a report is about the same class, although the export lacks most of its submissions. That is
// the case if the roster still lists their students.
func (gr *Grading) isPartOf(state *State, grades []*marks.Grade) bool {
	if isOtherLab(state, grades, gr.Lab) || len(gr.roster.List().Rows) == 0 {
		return false
	}
	m := matching.New(gr.roster.List().Rows, gr.matches.decisions, record.TeamsOf(grades))
	left := m.Unmatched()
	for _, s := range gr.previous.record.Join(gr.roster.List().Rows) { // their names may have changed
		left = slices.DeleteFunc(left, func(i int) bool { return s != nil && s.Submission == record.Key(grades[i]) })
	}
	return 2*len(left) < len(grades) && !m.IsOtherAssignment()
}

// isOther reports whether a new grading would lose results of a report. A class stays the same if some
// students leave it, but not if most of them are missing.
func isOther(state *State, grades []*marks.Grade, lab *marks.Lab, found []*class.Entry) bool {
	missing := 0
	for _, g := range grades {
		if !slices.ContainsFunc(found, func(e *class.Entry) bool { return e.Source.ID == g.ID || e.Source.Student == g.Student }) {
			missing++
		}
	}
	return isOtherLab(state, grades, lab) || 2*missing > len(grades)
}

// isOtherLab reports whether a report is about another lab, or contains parts that are not graded now.
func isOtherLab(state *State, grades []*marks.Grade, lab *marks.Lab) bool {
	names := lab.PartNames()
	notGraded := func(old marks.PartScore) bool { return !slices.Contains(names, old.Name) }
	return state.Lab != lab.Dir || slices.ContainsFunc(grades, func(g *marks.Grade) bool {
		return slices.ContainsFunc(g.AllParts(), notGraded)
	})
}
