package grading

import (
	"cmp"
	"fmt"
	"os"
	"slices"

	"distlabs/grader/intake/marksheet"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// readMarks gives the submissions their marks, and notes the marks of students without one.
func (gr *Grading) readMarks() error {
	if err := gr.Class.ReadMarks(gr.Marks); err != nil {
		return err
	}
	for _, a := range gr.Class.Absent {
		if a.HasMark {
			p := a.Team.People[0]
			p.Name = cmp.Or(p.Name, a.Team.Rows[0].String())
			gr.unsettled.MarkedAbsent = append(gr.unsettled.MarkedAbsent, p)
		}
	}
	return nil
}

// Sheets returns the report's -marks files that can still be opened.
func (k *State) Sheets() []string {
	return slices.DeleteFunc(slices.Clone(k.Marks), func(file string) bool {
		f, err := os.Open(file) // a colleague's own file shows as little as a missing one
		return err != nil || f.Close() != nil
	})
}

// NewMarks describes the marks that differ from those in the report, by the submission's key or, without a submission, by
// the student's. It reads each part from the given sheets, or else from the report's own files as they are now. An empty
// cell changes nothing.
func (s *Stored) NewMarks(rec *record.Record, given marksheet.Sheets) (map[string]string, error) {
	if s.Lab.Marked == nil {
		return nil, nil
	}
	own, err := marksheet.Open(s.Sheets())
	if err != nil {
		return nil, err
	}
	grades := make(map[string]*marks.Grade)
	for _, g := range s.Grades {
		grades[record.Key(g)] = g
	}
	teams, students := s.teamsIn(rec)
	changed := make(map[string]string)
	for i, part := range s.Lab.Marked {
		column, err := given.Column(part.Name, part.Worth, teams)
		if err == nil && column.Files == nil {
			column, err = own.Column(part.Name, part.Worth, teams)
		}
		if err != nil {
			return nil, err
		}
		for j, m := range column.Marks {
			student, now := students[j], m.For(part)
			switch g := grades[student.Submission]; {
			case g == nil && m.ExpectsWork() && !slices.ContainsFunc(rec.Unsettled.MarkedAbsent, student.Identity().Is):
				changed[student.Key] = fmt.Sprintf("%s has a mark for %s, but no submission was found", m.Where, part.Name)
			case g == nil:
			case now.Problem != "":
				changed[student.Submission] = fmt.Sprintf("the mark for %s is now unclear (%s)", part.Name, now.Problem)
			case !now.IsPending && now.Points != g.Marks[i].Points:
				changed[student.Submission] = fmt.Sprintf("%s gives %d for %s, but the report has %d",
					m.Where, now.Points, part.Name, g.Marks[i].Points)
			}
		}
	}
	return changed, nil
}
