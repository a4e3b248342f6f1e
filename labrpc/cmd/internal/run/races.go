package run

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/labrpc/cmd/internal/handout"
	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/tool/testprocess"
)

// racesIn returns the data races that a process reported. A race in the student's own tests is the student's too, but
// races in the program come first, because they cost points.
func racesIn(l lab.Lab, r *testprocess.Record) []testprocess.Race {
	code := l.Owners()
	code.Own = func(f stack.Frame) bool { return l.IsStudents(f) || isInOwnTest(f) }
	races := r.Races(code)
	slices.SortStableFunc(races, func(a, b testprocess.Race) int {
		return cmp.Compare(accessesInOwnTests(a), accessesInOwnTests(b))
	})
	return races
}

// isInOwnTest reports whether a frame is in own_test.go, or in a TestOwn function that the student keeps elsewhere.
func isInOwnTest(f stack.Frame) bool {
	return filepath.Base(f.File) == "own_test.go" || strings.HasPrefix(f.Name(), "TestOwn")
}

func accessesInOwnTests(r testprocess.Race) (n int) {
	for _, f := range r.At {
		if isInOwnTest(f) {
			n++
		}
	}
	if r.Lookup != nil && isInOwnTest(r.Lookup.Caller) { // the test may also have called the program
		n++
	}
	return n
}

// CostOfRaces returns a sentence about the points that the races in some runs would cost, or "". It says nothing about
// a race between the student's program and their own test, because either of the two may be at fault.
func CostOfRaces(l lab.Lab, runs []*Outcome) string {
	onlyInOwnTests := true
	for _, o := range runs {
		for _, r := range racesIn(l, &o.Record) {
			isInTest := accessesInOwnTests(r) > 0
			if r.Yours && !isInTest {
				return handout.RaceCosts(l)
			}
			if !isInTest || r.Lookup != nil || slices.ContainsFunc(r.At[:], l.IsStudents) {
				onlyInOwnTests = false
			}
		}
	}
	if onlyInOwnTests {
		return "A race in your own test code costs no points, because the grader doesn't run your tests."
	}
	return ""
}
