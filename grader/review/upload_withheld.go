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
func referenceFailures(reference *marks.Grade, lab *marks.Lab) (tests []string) {
	if reference == nil {
		return nil
	}
	failed := FailedTests(reference)
	for test := range lab.Tests() {
		if test.Points > 0 && slices.Contains(failed, test.Name) {
			tests = append(tests, test.Name)
		}
	}
	return tests
}

// describeFailures returns a sentence about the failures of the reference, or "".
func describeFailures(reference *marks.Grade, lab *marks.Lab) string {
	tests := referenceFailures(reference, lab)
	if tests == nil {
		return ""
	}
	return "the reference solution failed " + format.List(tests, 5) + ", so the grades may be wrong"
}

// Withheld returns an error that explains why no files for upload are written, or nil.
func (a *Assessment) Withheld() error {
	failed := describeFailures(a.Reference, a.Lab)
	if failed == "" || a.facts.DespiteReference {
		return nil
	}
	return fmt.Errorf("%s. The upload files were not written. "+
		"See %s; then fix the problem, or grade again with -despite-reference",
		failed, filepath.Join(a.adviser.Out, "instructor.html"))
}
