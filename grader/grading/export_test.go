package grading

import (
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
}

// A Total is a row of the course grades.
type Total struct {
	Student, Note string
	Grade, Points *float64
}
