package grading

import (
	"context"

	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/review"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
)

// Term lets the random weeks and terms use package term. It imports this package, so only term_test.go can import it.
var Term struct {
	Neighbours func(*Options, record.Cohort) []Neighbour
	Standings  func(*runner.Course, *Stored) ([]review.Standing, error)

	// Totals returns the course grades of a course with only one report. A missing submission counts as 0.
	Totals func(*runner.Course, *Stored) ([]Total, error)

	Balances     func(*runner.Course, *Options, record.Cohort, []people.Person) []marks.Balance
	Refresh      func(context.Context, *runner.Course, string, func(string)) error
	CourseGrades func(ctx context.Context, course *runner.Course, reports []string) ([]Total, error)
}

// A Total is a row of the course grades.
type Total struct {
	Student, Note string
	Grade, Points *float64
}
