package grading

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"slices"

	"distlabs/grader/intake/marksheet"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// readMarks gives the submissions their marks, and notes the marks of students without one.
func (gr *Grading) readMarks() error {
	if err := gr.findOwnSheet(); err != nil {
		return err
	}
	gradebook, err := gr.Class.ReadMarks(gr.Marks)
	if err == nil && gradebook != "" {
		err = gr.checkCanvasColumn(gradebook)
	}
	if err != nil {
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

// checkCanvasColumn returns an error unless the lab's assignment in Canvas is worth exactly the points that remain without
// the marks from other assignments. gradebook is the file with those marks.
func (gr *Grading) checkCanvasColumn(gradebook string) (err error) {
	roster := gr.roster
	if !roster.List().Gradebook {
		if roster, err = record.ReadRoster(gradebook); err != nil {
			return err
		}
	}
	book, rest := record.GradebookOf(roster, gr.Lab, gr.Column), gr.Lab.ForCanvas()
	if book.Points == 0 || book.Points == float64(rest.Points()) || rest.Points() == 0 {
		return nil
	}
	isElsewhere := func(name string) bool { return !slices.Contains(rest.PartNames(), name) }
	part := gr.Lab.PartNames()[slices.IndexFunc(gr.Lab.PartNames(), isElsewhere)]
	return fmt.Errorf("-marks: %s has its own assignment in Canvas, so the column %q must not count it again. That column is "+
		"worth %g points, but the lab has %d without %[1]s. Make it worth %[4]d in Canvas and download the gradebook again, or "+
		"delete the other assignment and keep its marks in a sheet", part, format.Plain(book.Heading), book.Points, rest.Points())
}

// Sheets returns the report's -marks files that can still be opened.
func (k *State) Sheets() []string {
	return slices.DeleteFunc(slices.Clone(k.Marks), func(file string) bool {
		f, err := os.Open(file) // a colleague's own file shows as little as a missing one
		return err != nil || f.Close() != nil
	})
}

// NewMarks holds the marks that differ from those in a report.
type NewMarks struct {
	// Changed describes each difference, by the submission's key or, without a submission, by the student's.
	Changed map[string]string

	Files []string // the sheets for a grading with the new marks

	// IsFromOthers is true if the report's own sheets are unchanged, so that the other sheet may simply be older.
	IsFromOthers bool
}

// NewMarks compares the report with each part's column in the given sheets. If they lack it, it reads the report's own
// files as they are now, and then the other sheets of the term. An empty cell changes nothing.
func (s *Stored) NewMarks(rec *record.Record, given, others marksheet.Sheets) (NewMarks, error) {
	n := NewMarks{Changed: make(map[string]string)}
	if s.Lab.Marked == nil {
		return n, nil
	}
	own, err := marksheet.Open(s.Sheets())
	if err != nil {
		return n, err
	}
	teams, students := s.teamsIn(rec)
	for i, part := range s.Lab.Marked {
		files := s.Marks
		for source, sheets := range slices.Concat([]marksheet.Sheets{given, own}, slices.Collect(slices.Chunk(others, 1))) {
			column, err := sheets.Column(part.Name, part.Worth, teams)
			if err != nil {
				return n, err
			}
			changed := s.changedMarks(rec, i, column, students)
			maps.Copy(n.Changed, changed)
			if isGiven := source == 0 && column.Files != nil; isGiven || len(changed) > 0 {
				if source != 1 {
					files = column.Files
				}
				n.IsFromOthers = n.IsFromOthers || source > 1
				break
			}
		}
		n.Files = append(n.Files, files...)
	}
	n.Files = slices.Compact(slices.Sorted(slices.Values(n.Files)))
	return n, nil
}

// changedMarks returns [NewMarks.Changed] for the marked part with an index. The column has a mark for each student.
func (s *Stored) changedMarks(rec *record.Record, i int, column *marksheet.Column, students []*record.Student) map[string]string {
	grades := make(map[string]*marks.Grade)
	for _, g := range s.Grades {
		grades[record.Key(g)] = g
	}
	part, changed := s.Lab.Marked[i], make(map[string]string)
	for j, m := range column.Marks {
		student, now := students[j], m.For(part)
		switch g := grades[student.Submission]; {
		case g == nil && m.ExpectsWork() && !slices.ContainsFunc(rec.Unsettled.MarkedAbsent, student.Identity().Is):
			changed[student.Key] = fmt.Sprintf("%s has a mark for %s, but no submission was found", m.Where, part.Name)
		case g == nil, now.Problem != "" && g.Marks[i].IsPending:
		case now.Problem != "":
			changed[student.Submission] = fmt.Sprintf("the mark for %s is now unclear (%s)", part.Name, now.Problem)
		case !now.IsPending && now.Points != g.Marks[i].Given():
			changed[student.Submission] = fmt.Sprintf("%s gives %g for %s, but the report has %g",
				m.Where, now.Points, part.Name, g.Marks[i].Given())
		}
	}
	return changed
}
