package grading_test

import (
	"context"

	"distlabs/grader/grading"
	"distlabs/grader/review"
	"distlabs/grader/runner"
	"distlabs/grader/term"
	"distlabs/grader/term/total"
)

func init() {
	grading.Term.Neighbours = term.Neighbours
	grading.Term.Standings = standings
	grading.Term.Totals = totals
	grading.Term.Balances = term.Balances
	grading.Term.Refresh = term.Refresh
	grading.Term.CourseGrades = courseGrades
}

func standings(course *runner.Course, s *grading.Stored) ([]review.Standing, error) {
	r, err := term.Assess(course, s, term.Rosters{})
	if err != nil {
		return nil, err
	}
	return r.Students, nil
}

func totals(course *runner.Course, s *grading.Stored) (all []grading.Total, err error) {
	r, err := term.Assess(course, s, term.Rosters{})
	if err != nil {
		return nil, err
	}
	labs := []term.Lab{{Share: 100, Reports: []*term.Report{r}}}
	for _, row := range total.Rows(&term.Term{Labs: labs, Students: term.Students(labs)}, total.Options{MissingIsZero: true}) {
		all = append(all, grading.Total{Student: row.Name, Note: row.Note(), Grade: row.Grade, Points: row.Points[0]})
	}
	return all, nil
}

func courseGrades(ctx context.Context, course *runner.Course, reports []string) (all []grading.Total, err error) {
	t, err := term.Open(ctx, course, term.Options{Folders: reports, Remark: func(string) {}})
	if err != nil {
		return nil, err
	}
	defer t.Close()
	for _, row := range total.Rows(t, total.Options{MissingIsZero: true}) {
		all = append(all, grading.Total{Student: row.Name, Note: row.Note(), Grade: row.Grade})
	}
	return all, nil
}
