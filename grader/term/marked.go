package term

import (
	"cmp"
	"fmt"
	"slices"
	"time"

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

// sheetsOf reads the files that some reports were graded with, as they are now.
func sheetsOf(course *runner.Course, counted []*grading.Stored) (marksheet.Sheets, error) {
	hasMarks := func(s *grading.Stored) bool { return s.Lab.Marked != nil }
	if len(course.Settings.MarkedWork()) == 0 && !slices.ContainsFunc(counted, hasMarks) {
		return nil, nil
	}
	var files []string
	for _, s := range counted {
		for _, file := range s.Sheets() {
			if !slices.ContainsFunc(files, func(other string) bool { return disk.Same(file, other) }) {
				files = append(files, locate.Short(file))
			}
		}
	}
	return marksheet.Open(files)
}

// readMarked reads the marks for the work outside the labs that is due.
func (t *Term) readMarked(course *runner.Course, sheets marksheet.Sheets, now time.Time, remark func(string)) error {
	var teams []people.Team
	for _, s := range t.Students {
		teams = append(teams, people.Team{Names: []string{s.Name}, People: []people.Person{s.Person}})
	}
	for _, w := range course.Settings.MarkedWork() {
		if w.Deadline.After(now) {
			remark(fmt.Sprintf("left out: %s, because it isn't due yet", w.Name))
			continue
		}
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

// renewalForMarks says how to update a report whose marks have changed.
func renewalForMarks(s *grading.Stored, n grading.NewMarks) string {
	o := s.Options
	o.Marks = n.Files
	if n.IsFromOthers {
		return "Its sheet disagrees with another report's. If its own marks are current, pass the current sheets to total " +
			"with -marks. Otherwise, grade again: " + o.GradeCommand()
	}
	return "Grade again with the current marks: " + o.GradeCommand()
}
