package term

import (
	"fmt"
	"slices"
	"time"

	"distlabs/grader/grading"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/locate"
	"distlabs/grader/marks/settings"
	"distlabs/grader/review"
	"distlabs/grader/runner"
)

// midtermAge is how old a grading may be if a midterm total is to use it for a lab that is still open.
const midtermAge = 24 * time.Hour

// holdStale holds the points that newer work or a new extension may have changed since the grading. If there are any, it
// says how to update the report. A midterm total can't wait for every closing time, so it takes the points of a recent
// grading with a note.
func holdStale(isMidterm bool, s *grading.State, students []review.Standing, now time.Time) (renewal string) {
	allowsOpen := isMidterm && now.Sub(s.ReadAt()) < midtermAge
	hasNewExtension := false
	var openUntil time.Time // the last closing time of the students who are held because they could submit
	for i := range students {
		switch student := &students[i]; {
		case !countsOurPoints(*student):
		case student.NewExtension != "":
			hasNewExtension = true
			student.Open = student.NewExtension
		case student.OpenUntil.IsZero():
		case allowsOpen && now.Before(student.OpenUntil):
			if student.Note == "" {
				student.Note = "the student can still submit better work until " + format.Time(student.OpenUntil)
			}
		default:
			openUntil = slices.MaxFunc([]time.Time{openUntil, student.OpenUntil}, time.Time.Compare)
			student.Open = "it was last graded while the student could still submit better work, until " +
				format.Time(student.OpenUntil)
		}
	}
	switch {
	case hasNewExtension:
		return fmt.Sprintf("If %s now belongs to another assignment, rename it. Otherwise, grade again: %s",
			format.Plain(locate.Short(s.Extensions)), s.GradeCommand())
	case openUntil.After(now) && !isMidterm:
		return fmt.Sprintf("After %s, get the latest submissions and grade again: %s", format.Time(openUntil), s.GradeCommand())
	case !openUntil.IsZero():
		return "Get the latest submissions and grade again: " + s.GradeCommand()
	}
	return ""
}

// isMidterm reports whether the total leaves out any required work whose deadline hasn't passed.
func isMidterm(course *runner.Course, now time.Time) bool {
	if course.Settings == nil {
		return false
	}
	isUnweighted := func(lab settings.Lab) bool {
		due := lab.LastDeadline()
		return lab.Weight == 0 && (due.IsZero() || due.After(now))
	}
	isAhead := func(a settings.Assignment) bool { return a.Points > 0 && a.Deadline.After(now) }
	return slices.ContainsFunc(course.Settings.Labs, isUnweighted) ||
		slices.ContainsFunc(course.Settings.Schedule(course.Settings.Graded(course.Labs, nil)...), isAhead) ||
		slices.ContainsFunc(course.Settings.MarkedWork(), func(m settings.Marked) bool { return m.Deadline.After(now) })
}
