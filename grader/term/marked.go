package term

import (
	"cmp"
	"slices"

	"distlabs/grader/grading"
	"distlabs/grader/intake/marksheet"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/locate"
	"distlabs/grader/people"
	"distlabs/grader/review"
	"distlabs/grader/runner"
)

// A Marked holds the marks for work outside the labs, such as an exam.
type Marked struct {
	Name   string
	Points int
	Share  float64  // of the course grade, in percent
	Files  []string // the sheets that have its column

	marks map[*Student]marksheet.Mark
}

// Of returns a student's mark.
func (m *Marked) Of(s *Student) marksheet.Mark { return m.marks[s] }

// readMarked reads the marks for the work outside the labs. Unless the staff have named sheets, it reads the files that the
// reports were graded with, as they are now.
func (t *Term) readMarked(course *runner.Course, sheets marksheet.Sheets, counted []*grading.Stored, remark func(string)) (err error) {
	work := course.Settings.MarkedWork()
	if len(work) > 0 && sheets == nil {
		var files []string
		for _, s := range counted {
			for _, file := range s.Sheets() {
				if !slices.ContainsFunc(files, func(other string) bool { return disk.Same(file, other) }) {
					files = append(files, locate.Short(file))
				}
			}
		}
		if sheets, err = marksheet.Open(files); err != nil {
			return err
		}
	}
	var teams []people.Team
	for _, s := range t.Students {
		teams = append(teams, people.Team{Names: []string{s.Name}, People: []people.Person{s.Person}})
	}
	for _, w := range work {
		column, err := sheets.Column(w.Name, w.Points, teams)
		if err != nil {
			return err
		}
		m := Marked{Name: w.Name, Points: w.Points, Share: course.Settings.ShareOf(w.Weight), Files: column.Files}
		m.marks = make(map[*Student]marksheet.Mark)
		for i, s := range t.Students {
			m.marks[s] = column.Marks[i]
		}
		for _, line := range column.Unmatched {
			remark("no effect: " + line)
		}
		t.Marked = append(t.Marked, m)
	}
	return nil
}

// holdNewMarks holds the points that depend on some of [grading.Stored.NewMarks], and reports whether there are any.
func holdNewMarks(changed map[string]string, students []review.Standing) (hasHeld bool) {
	for i, student := range students {
		if why := changed[cmp.Or(student.Recorded.Submission, student.Recorded.Key)]; why != "" && countsOurPoints(student) {
			students[i].Open = why
			hasHeld = true
		}
	}
	return hasHeld
}

// gradeCommand returns the command that repeats a grading with the named sheets, if they have its marks.
func (r Rosters) gradeCommand(s *grading.Stored) string {
	o := s.Options
	var files []string
	for _, part := range s.Lab.Marked {
		if column, err := r.sheets.Column(part.Name, part.Worth, nil); err == nil && column.Files != nil {
			files = append(files, column.Files...)
		} else {
			files = append(files, s.Marks...)
		}
	}
	o.Marks = slices.Compact(slices.Sorted(slices.Values(files)))
	return o.GradeCommand()
}
