package grading

import (
	"context"
	"path"
	"slices"

	"distlabs/grader/intake"
	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/review"
	"distlabs/grader/runner"
	"distlabs/grader/runner/batch"
)

// Reference is the name of the reference solution among the submissions of a class.
const Reference = "the reference solution"

// gradesReference reports whether the reference solution is graded along with the submissions, which shows whether it
// passes on this computer and with these seeds. For a single submission, that would double the time: see
// [ReferenceAfter]. Workers may end when the queue is empty, so they get all runs at once.
func (gr *Grading) gradesReference() bool {
	return gr.Lab.HasTests() && (len(gr.Class.Entries) > 1 || gr.Elsewhere) && hasReference(gr.course, gr.Lab)
}

// hasReference reports whether the course contains the reference solution. An autograder's copy of the course does not.
func hasReference(course *runner.Course, lab *marks.Lab) bool {
	return disk.Exists(course.Path(lab.Solution()))
}

// withReference returns the submissions, with the reference solution if it is graded along with them. It comes first,
// so that its result is also known if the grading is stopped.
func (gr *Grading) withReference() []intake.Source {
	if !gr.gradesReference() {
		return gr.Class.Sources()
	}
	return append([]intake.Source{SolutionOf(gr.course, gr.Lab)}, gr.Class.Sources()...)
}

// ReferenceAfter runs the tests that a submission has failed on the reference solution, with the same seeds. It returns
// nil if no test has failed, or if the course lacks the reference solution. The grading must have ended, and cannot be
// used afterwards.
func ReferenceAfter(ctx context.Context, grading *batch.Grading, submission *marks.Grade) (*marks.Grade, error) {
	failed := review.FailedTests(submission)
	failedTests := submission.Rejection == nil && failed != nil
	if !failedTests || !hasReference(grading.Course, grading.Lab) || ctx.Err() != nil {
		return nil, nil
	}
	grading.Lab = withTests(grading.Lab, failed)
	grading.SoFar = nil
	reference := []intake.Source{SolutionOf(grading.Course, grading.Lab)}
	grades, err := grading.Grade(ctx, reference, func(*marks.Grade) error { return nil })
	if err != nil {
		return nil, err
	}
	return grades[0], nil
}

// withTests returns a lab with only some of its tests.
func withTests(lab *marks.Lab, names []string) *marks.Lab {
	some := *lab
	some.Parts = nil
	for _, part := range lab.Parts {
		part.Needs = nil
		part.Tests = slices.DeleteFunc(slices.Clone(part.Tests), func(t marks.Test) bool {
			return !slices.Contains(names, t.Name)
		})
		if len(part.Tests) > 0 {
			some.Parts = append(some.Parts, part)
		}
	}
	return &some
}

// SolutionOf returns the reference solution as a submission. Its folder also contains the solutions of the labs that
// the lab builds on.
func SolutionOf(course *runner.Course, lab *marks.Lab) intake.Source {
	all := course.Path(path.Dir(lab.Solution()))
	return intake.Source{Student: Reference, ID: all, Path: all}
}

// isReference reports whether a result belongs to the reference solution.
func (gr *Grading) isReference(g *marks.Grade) bool { return g.ID == SolutionOf(gr.course, gr.Lab).ID }
