package report

import (
	"slices"
	"time"

	"distlabs/grader/intake/deadline"
	"distlabs/grader/review"
	"distlabs/grader/review/record"
)

// A laterDeadline is a student's deadline that is later than the class's.
type laterDeadline struct {
	deadline.Deadline
	Student string
	Slug    string // "" without a page

	of *review.Student
}

// extensions returns the students' extensions, sorted by name. If only the platform knows the class's deadline, that is
// the earliest deadline of any student.
func (r *classReport) extensions() (all []laterDeadline) {
	var deadlines []time.Time
	for _, s := range r.Students {
		e := laterDeadline{Deadline: s.Recorded.Deadline, Student: review.NameOfAbsent(s.Result), of: s}
		if record.Submitted(s.Result) {
			e.Deadline = r.Record.Submissions[s.Recorded.Submission].Deadline
			e.Student, e.Slug = s.Recorded.Identity().Name, s.Result.Slug
		}
		if !e.At.IsZero() {
			all = append(all, e)
			deadlines = append(deadlines, e.At)
		}
	}
	usual := r.Deadline
	if usual.IsZero() && all != nil {
		usual = slices.MinFunc(deadlines, time.Time.Compare)
	}
	// A platform's deadline at 23:59:59 is no extension of ours at 23:59.
	all = slices.DeleteFunc(all, func(e laterDeadline) bool { return e.At.Sub(usual) < time.Minute })
	slices.SortStableFunc(all, func(a, b laterDeadline) int { return review.CompareNames(a.Student, b.Student) })
	return all
}

// hasExtension reports whether any of some students has an extension.
func (v *classView) hasExtension(students ...*review.Student) bool {
	return slices.ContainsFunc(v.Extensions, func(e laterDeadline) bool { return slices.Contains(students, e.of) })
}
