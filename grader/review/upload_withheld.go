package review

import (
	"fmt"
	"path/filepath"
	"slices"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
)

// If the reference solution fails a test, the test or the computer is at fault, and the grades may be wrong. The
// files for upload are then withheld until the staff accepts the grades.

// ReferenceFile stores the result of the reference solution in the grading of a class.
const ReferenceFile = "reference.json"

// FailedTests returns the tests that a result has failed, in the parts that are not stubs.
func FailedTests(g *marks.Grade) (tests []string) {
	for _, part := range g.Parts {
		for _, t := range part.Tests {
			if t.Verdict == marks.Fail && !g.Unwritten(part) {
				tests = append(tests, t.Test)
			}
		}
	}
	return tests
}

// referenceFailures returns the tests that the reference has failed, without those that count for nobody.
func (r *Review) referenceFailures() (tests []string) {
	if r.Reference == nil {
		return nil
	}
	failed := FailedTests(r.Reference)
	for test := range r.Lab.Tests() {
		if test.Points > 0 && slices.Contains(failed, test.Name) {
			tests = append(tests, test.Name)
		}
	}
	return tests
}

// referenceFailed returns a sentence about the failures of the reference, or "".
func (r *Review) referenceFailed() string {
	tests := r.referenceFailures()
	if tests == nil {
		return ""
	}
	return "the reference solution failed " + format.List(tests, 5) + ", so the grades may be wrong"
}

// Withheld returns an error that explains why the files for upload were not written, or nil if they were. The result is
// valid after [Review.Decide].
func (r *Review) Withheld() error {
	failed := r.referenceFailed()
	if failed == "" || r.DespiteReference {
		return nil
	}
	return fmt.Errorf("%s. The upload files were not written. "+
		"See %s; then fix the problem, or grade again with -despite-reference",
		failed, filepath.Join(r.Out, "instructor.html"))
}
