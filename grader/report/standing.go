package report

import (
	"cmp"
	"fmt"

	"distlabs/grader/decision"
	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// A Standing holds the points of one student in a report.
type Standing struct {
	Student  string
	Person   people.Person
	Points   int
	Deducted int    // the deductions for lateness and a correction, already subtracted from Points
	Missing  bool   // the student has no submission, and the staff have given no points
	Excused  bool   // the gradebook shows that the lab does not count for the student
	Open     string // why the points are not final, or ""
	Note     string // a doubt that does not keep the points from counting, or ""

	Listed   bool // the student is on a roster that the report has read
	OnRoster bool // the student is on [Report.Roster]
	Added    bool // the student is on Report.Roster, but on no earlier roster
	HasNone  bool // the column hand_in confirms that the student has no submission
}

// Standings returns the points of each student, as grades.csv lists them. It writes nothing.
func (r *Report) Standings(grades []*marks.Grade) ([]Standing, error) {
	students, err := r.prepare(grades)
	if err != nil {
		return nil, err
	}
	all := make([]Standing, len(students))
	for i, g := range students {
		recorded := r.studentByResult[g]
		all[i] = Standing{
			Student:  g.Student,
			Person:   recorded.Identity(),
			Points:   g.Points,
			Missing:  decision.Absent(g) && g.DecidedByHand() == 0,
			Listed:   recorded.Listed,
			OnRoster: recorded.OnRoster,
			Added:    recorded.Added,
			HasNone:  people.Row{HandIn: recorded.HandIn}.HasNone(),
		}
		if g.Lateness != nil {
			all[i].Deducted += g.Lateness.Points
		}
		if g.Corrected != nil {
			all[i].Deducted += g.Corrected.Points
		}
	}
	for _, p := range r.platforms(students) {
		for i, u := range r.rowsFor(p, students) {
			r.addDoubts(&all[i], p, u)
		}
	}
	return all, nil
}

// addDoubts adds the reasons to leave a student out of an upload that also concern the course grade.
func (r *Report) addDoubts(s *Standing, p *platform, u uploadRow) {
	// Obstacles to the upload itself do not matter here.
	u.today.obstacle = r.obstacleIn(nil, u.grade)
	u.now.frozen = false
	if u.now.usesScale {
		u.now.usesScale = false
		u.now.entry = entry{}
	}
	u.cause = decide(u.now, u.before, u.today)
	if u.today.graded && (u.cause == reopened || u.cause == newTime) {
		s.Note = r.describe(p, u)
		u.before.Accepted = u.now.attemptKey(u.today)
		u.cause = decide(u.now, u.before, u.today)
	}
	if u.cause == commentByHand { // the grade is ours
		u.before.Replace = u.now.key()
		u.cause = decide(u.now, u.before, u.today)
	}
	switch u.cause {
	case excused:
		s.Excused = true
	case noCause, unchanged, absenceUnconfirmed, extensionUnknown:
		if u.today.graded && r.Withheld() != nil {
			s.Open = cmp.Or(s.Open, r.referenceFailed())
		}
	default:
		s.Open = r.describe(p, u)
	}
}

// describe returns the reason why a student is left out, and the way to settle it.
func (r *Report) describe(p *platform, u uploadRow) string {
	o := r.omissionOf(p, u)
	text := o.Reason
	if u.cause == gradeByHand || u.cause == hasGrade {
		text = "graded by hand"
	}
	if o.Detail != "" {
		text += fmt.Sprintf(" (%s)", o.Detail)
	}
	return text + ". " + o.adviceWith(o.Command)
}
