package labcheck

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/recipe"
	"distlabs/grader/trial/trialtest"
	"distlabs/labrpc/cmd/support/testrun"
	labcourse "distlabs/labrpc/course"
)

// otherSeeds are the first seeds that "lab test" tries after each test's default seed.
var otherSeeds = []uint64{1, 2, 3, 4, 5}

// Each mutant of a required part fails a test that students have, or explains in a line "hidden-only:" why it doesn't.
// A mutant that names a public test under "caught-by:" isn't run, because make check verifies that line.
//
// The subtests are named LAB/MUTANT.
func TestCostlyStudentsFindMutants(t *testing.T) {
	trialtest.Costly(t)
	t.Parallel()
	course := theCourse(t)
	for i := range course.Labs {
		lab := &course.Labs[i]
		t.Run(lab.Dir, func(t *testing.T) {
			public, err := course.PublicNames(lab)
			require.NoError(t, err)
			reference, err := course.Reference(lab)
			require.NoError(t, err)
			paths, err := recipe.MutantFiles(lab).Find(course)
			require.NoError(t, err)
			mutants := requiredMutants(t, lab, paths)
			programs := make(map[string]map[string][]byte)
			listed := 0
			for _, m := range mutants {
				if isHiddenOnly(m) {
					listed++
				}
				if !slices.ContainsFunc(m.CaughtBy, func(test string) bool { return public[test] }) {
					programs[m.Name], err = m.Apply(reference)
					require.NoError(t, err)
				}
			}
			t.Logf("%d of %d mutants of required parts are hidden-only", listed, len(mutants))
			binaryOf := buildForStudents(t, course, lab, reference, programs)

			for _, m := range mutants {
				t.Run(m.Name, func(t *testing.T) {
					found := `a public test under "caught-by:"`
					if programs[m.Name] != nil {
						found = foundBy(t, lab, binaryOf(t, m.Name), public, m)
					}
					switch {
					case found == "" && !isHiddenOnly(m):
						t.Error(`the students' tests pass; extend one of them, or add a line "hidden-only: REASON"`)
					case found != "" && isHiddenOnly(m):
						t.Errorf(`remove the line "hidden-only:", because the mutant fails %s`, found)
					case found != "":
						t.Logf("fails %s", found)
					}
				})
			}
		})
	}
}

func isHiddenOnly(m recipe.Mutant) bool { return m.Head["hidden-only"] != "" }

// requiredMutants reads the mutants that name a test of a required part in labs.go.
func requiredMutants(t *testing.T, lab *marks.Lab, paths []string) (mutants []recipe.Mutant) {
	for _, path := range paths {
		m, err := recipe.ReadMutant(path, lab)
		require.NotEmpty(t, m.CaughtBy, "%v", err) // any other error means that it names an instructor's own test
		if len(requiredParts(lab, m)) > 0 {
			mutants = append(mutants, m)
		}
	}
	return mutants
}

// requiredParts returns the required parts whose tests a mutant names.
func requiredParts(lab *marks.Lab, m recipe.Mutant) (parts []string) {
	isNamed := func(test marks.Test) bool { return slices.Contains(m.CaughtBy, test.Name) }
	for _, part := range lab.Parts {
		if !part.Bonus && slices.ContainsFunc(part.Tests, isNamed) {
			parts = append(parts, part.Name)
		}
	}
	return parts
}

// foundBy runs the public and further tests of a mutant's parts, and describes the first failure. It returns "" if
// all of them pass. A hidden-only mutant gets only the default seeds, which is enough to notice an outdated line.
func foundBy(t *testing.T, lab *marks.Lab, bin testrun.Binary, public map[string]bool, m recipe.Mutant) string {
	tests, err := bin.List(t.Context())
	require.NoError(t, err)
	parts := requiredParts(lab, m)
	tests = slices.DeleteFunc(tests, func(test string) bool {
		isOurs := public[test] || labcourse.IsFurther(test)
		return !isOurs || !slices.Contains(parts, labcourse.PartOf(lab.Dir, test))
	})
	found := firstFailure(t, bin, tests, nil)
	if found == "" && !isHiddenOnly(m) {
		found = firstFailure(t, bin, tests, otherSeeds)
	}
	return found
}

// firstFailure runs tests until one fails, and describes that run. It returns "" if all of them pass.
func firstFailure(t *testing.T, bin testrun.Binary, tests []string, seeds []uint64) string {
	record, err := bin.Test(t.Context(), testrun.Tests{Tests: tests, Seeds: seeds, Limit: time.Hour, First: true})
	require.NoError(t, err)
	for _, result := range record.Results { // a test may have several runs, and continue after one has failed
		if f := result.Failure; f != nil {
			require.False(t, f.Cause.Ours(), "%s: %v", result.Test, f)
			return fmt.Sprintf("%s with seed %d (%s)", result.Test, result.Seed, f.Rule)
		}
	}
	if record.Exit != 0 { // a panic leaves no result
		require.Contains(t, record.Output, "=== RUN", record.Printed())
		return "a test with " + record.State
	}
	require.NotEmpty(t, record.Results, record.Printed())
	return ""
}
