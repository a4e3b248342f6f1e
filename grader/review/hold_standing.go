package review

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"distlabs/grader/internal/calendar"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/warning"
	"distlabs/grader/marks"
	"distlabs/grader/marks/choose"
	"distlabs/grader/people"
	"distlabs/grader/review/record"
)

// A Standing holds the points of one student in a report.
type Standing struct {
	Student  string
	Person   people.Person
	Points   int
	ByHand   *float64 // the grade that was entered on the platform, in points of the lab; it replaces Points
	Deducted int      // the deductions for lateness and a correction, already subtracted from Points
	Missing  bool     // the student has no submission, and the staff have given no points
	Excused  bool     // the gradebook shows that the lab does not count for the student
	Open     string   // why the points are not final, or ""
	Note     string   // a doubt that does not keep the points from counting, or ""

	Grade *marks.Grade // the result that Points comes from

	// OpenUntil is the student's closing time if they could still submit better work after the grading, or else zero.
	OpenUntil time.Time

	// NewExtension describes one of [Review.NewExtensions] that could change the points, or is "".
	NewExtension string

	Listed   bool // the student is on a roster that the report has read
	OnRoster bool // the student is on [Review.Roster]
	Added    bool // the student is on Review.Roster, but on no earlier roster
	HasNone  bool // the column hand_in confirms that the student has no submission
}

// Standings returns the points of each student, as grades.csv lists them. It writes nothing.
func (r *Review) Standings(grades []*marks.Grade) ([]Standing, error) {
	if err := r.prepare(grades); err != nil {
		return nil, err
	}
	all := make([]Standing, len(r.Results))
	for i, f := range r.finalities() {
		g := r.Results[i]
		recorded := r.Current.Students[i]
		all[i] = Standing{
			Student:  g.Student,
			Person:   recorded.Identity(),
			Points:   g.Points,
			Grade:    g,
			Missing:  record.Absent(g) && g.DecidedByHand() == 0,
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
		r.addFinality(&all[i], f)
		r.addLaterEvents(&all[i], r.factsAbout(recorded, f.home))
	}
	return all, nil
}

// addLaterEvents adds what could have changed a student's points since the grading.
func (r *Review) addLaterEvents(s *Standing, f gradeFacts) {
	if deadline := f.deadline().At; f.couldSubmitBetter(deadline) {
		s.OpenUntil = r.Lab.Late.Closing(deadline)
	}
	for _, e := range r.NewExtensions {
		// After a regrade, the row is one of the student's questions, which the staff may have settled.
		isAsked := slices.ContainsFunc(r.Current.Doubts.Extensions, func(was record.Extension) bool {
			return was.IsNew && was.Key() == e.Key()
		})
		if !isAsked && f.dependsOnRow(e) {
			s.NewExtension = format.Plain(e.String())
		}
	}
}

// couldSubmitBetter reports whether a student with a deadline could still submit when the grading read the submissions,
// and could have earned more despite the late penalty.
func (f gradeFacts) couldSubmitBetter(deadline time.Time) bool {
	g, readAt := f.grade, calendar.Or(f.today.submission.ReadAt, f.gradedAt)
	if !readAt.Before(f.lab.Late.Closing(deadline)) {
		return false
	}
	return g.Points < choose.Attainable(g)-f.lab.Late.Lateness(marks.Timing{At: readAt, Deadline: deadline}).Cost
}

// addFinality adds whether a student's points count for the course grade, and what the gradebook has in their place.
func (r *Review) addFinality(s *Standing, f finality) {
	row := uploadRow{f.home, decide(f.home, f.questions)}
	switch {
	case row.now.frozen && !r.Gradebook().IsLocked():
		s.Open = "the grade was overridden or locked in Moodle's gradebook, and the worksheet doesn't show that grade. " +
			`Clear "Override" or the lock in "Single view", enter the grade in the assignment itself, and pass a new ` +
			"worksheet with -roster"
		return
	case row.cause == byHand:
		r.addGradeByHand(s, row)
		return
	case row.cause == reopened:
		s.Note = r.describe(row.question, s.Person)
	}
	open := f.questions
	if !row.today.hasPoints() {
		open = slices.DeleteFunc(open, func(q question) bool { return q.cause.isLeftToTotal })
	}
	if open.isHeld() {
		s.Open = r.describe(open.next(), s.Person)
	}
}

// addGradeByHand replaces a student's points with the platform's grade or excuse.
func (r *Review) addGradeByHand(s *Standing, u uploadRow) {
	grade, err := strconv.ParseFloat(u.now.shown(), 64)
	switch {
	case u.now.isExcused():
		s.Excused = true
	case err != nil:
		u.reason = "the grade entered by hand is not a number"
		s.Open = r.describe(u.question, s.Person)
	default:
		most := float64(maximum(u.grade))
		s.ByHand = new(grade * most / cmp.Or(u.today.maxGrade, r.Gradebook().Points, most, 1))
		s.Note = fmt.Sprintf("graded by hand (%s), which takes precedence", u.detail)
		s.Deducted = 0
		s.Missing = false
	}
}

// describe returns a question about a student, and the way to settle it.
func (r *Review) describe(q question, student people.Person) string {
	return q.withDetail(q.reason) + ". " + r.advice(q, record.Identifier(student))
}

// Unseen returns a line if the platform's grades may have been changed by hand since the report last saw them, or "".
// It is valid after [Review.Standings].
func (r *Review) Unseen() string {
	if r.Gradebook().Choices != nil {
		return unknownColumn.reason + ", so excused students and grades entered by hand may be missing: " +
			"grade again with " + unknownColumn.flag
	}
	if !r.isUnseenSince(r.Uploads.lastWritten()) {
		return ""
	}
	return unseen + ": download the worksheet or gradebook again, then rerun the command and pass it with -roster"
}

const unseen = "the gradebook has not been read since the upload files were written, so the report may be missing " +
	"grades entered by hand"

// aboutOldGradebook returns lines if the upload files leave out grades because the gradebook is too old. Otherwise it is
// like Unseen, for a command that has written grades. Not every such command can be repeated, so it names one that only
// reads the gradebook.
func (r *Review) aboutOldGradebook() (lines []string) {
	command := r.overrideCommand(newRoster, "")
	for _, p := range r.platforms() {
		rows := r.rowsWith(p, oldGradebook)
		if len(rows) == 0 {
			continue
		}
		line := fmt.Sprintf("%s leaves out %s, because %s.", p.File, format.Counted(len(rows), "grade"), oldGradebook.reason)
		changed := slices.DeleteFunc(rows, func(u uploadRow) bool {
			return u.before.Rows != nil && u.before.lastRow().Grade == u.today.grade
		})
		if len(changed) > 0 {
			line += fmt.Sprintf(" The new points of %s are NOT UPLOADED.", someStudents(changed))
		}
		lines = append(lines, line+" Download the gradebook again, and run: "+command)
	}
	earlier := r.Uploads.all.Earlier
	if lines == nil && r.Uploads.lastWritten().After(earlier) && r.isUnseenSince(earlier) {
		return []string{warning.UnseenGradebook.Textf("%s. Download it, and run: %s", unseen, command).String()}
	}
	return lines
}

// isUnseenSince reports whether grades were written at a time, and the report has seen no gradebook since.
func (r *Review) isUnseenSince(written time.Time) bool {
	book := r.Gradebook()
	isUsed := r.Uses(InMoodle) || r.Uses(InCanvas)
	return isUsed && !written.IsZero() && (!book.ShowsGrades() || written.After(book.FirstSavedAt))
}
