package labcheck

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/ci"
	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
	labcourse "distlabs/labrpc/course"
	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/testprocess"
)

// otherSeeds are the first seeds that "lab test" tries after each test's default seed.
var otherSeeds = []uint64{1, 2, 3, 4, 5}

// Each mutant fails a test that students have, with a seed that they try, or explains in a line "hidden-only:" why it
// doesn't.
//
// The subtests are named LAB/MUTANT.
func TestCostlyStudentsFindMutants(t *testing.T) {
	runnertest.Costly(t)
	t.Parallel()
	course := theCourse(t)
	for i := range course.Labs {
		lab := &course.Labs[i]
		t.Run(lab.Dir, func(t *testing.T) {
			public, err := course.PublicNames(lab)
			require.NoError(t, err)
			mutants, ungraded, binaryOf := mutantsForStudents(t, course, lab)
			logHiddenOnly(t, lab, mutants)

			for _, r := range ungraded {
				t.Run(r.Name, func(t *testing.T) {
					failure := firstFailure(t, binaryOf(t, r.Name, false), r.List("caught-by"), nil)
					require.Contains(t, failure.text, "("+r.Head["breaks"]+")")
				})
			}
			for _, m := range inSample(mutants) {
				t.Run(m.Name, func(t *testing.T) {
					// Without the detector, a data race shows only if two processors happen to be free.
					bin := binaryOf(t, m.Name, m.Breaks == result.DataRace)
					switch found := foundBy(t, lab, bin, public, m).text; {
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

// mutantsForStudents returns a lab's mutants, and a function that returns the students' tests with one of them.
func mutantsForStudents(t *testing.T, course *runner.Course, lab *marks.Lab) (mutants []recipe.Mutant,
	ungraded []*recipe.Recipe, binaryOf func(t *testing.T, name string, race bool) testprocess.Binary) {
	reference, err := course.Reference(lab)
	require.NoError(t, err)
	paths, err := recipe.MutantFiles(lab).Find(course)
	require.NoError(t, err)
	mutants, ungraded = gradedMutants(t, lab, paths), ungradedMutants(t, lab)
	recipes := slices.Clone(ungraded)
	for _, m := range mutants {
		recipes = append(recipes, m.Recipe)
	}
	builders := make(map[string]func(*testing.T, string, bool) testprocess.Binary) // by recipe
	for _, related := range recipe.ByBase(recipes) {
		programs := make(map[string]map[string][]byte)
		for _, r := range related {
			programs[r.Name], err = r.Apply(reference)
			require.NoError(t, err)
		}
		base, err := related[0].ApplyBase(reference)
		require.NoError(t, err)
		build := buildForStudents(t, course, lab, base, programs)
		for name := range programs {
			builders[name] = build
		}
	}
	return mutants, ungraded, func(t *testing.T, name string, race bool) testprocess.Binary { return builders[name](t, name, race) }
}

// inSample returns the mutants that this commit's sweeps check.
func inSample(mutants []recipe.Mutant) []recipe.Mutant {
	return slices.DeleteFunc(slices.Clone(mutants), func(m recipe.Mutant) bool { return !ci.InSample(m.Name) })
}

func isHiddenOnly(m recipe.Mutant) bool { return m.Head["hidden-only"] != "" }

// logHiddenOnly logs how many of each part's mutants are hidden-only.
func logHiddenOnly(t *testing.T, lab *marks.Lab, mutants []recipe.Mutant) {
	all, hidden := make(map[string]int), make(map[string]int)
	for _, m := range mutants {
		for _, part := range partsNamedBy(lab, m) {
			all[part]++
			if isHiddenOnly(m) {
				hidden[part]++
			}
		}
	}
	for _, part := range lab.Parts {
		t.Logf("%s: %d of %d mutants are hidden-only", part.Name, hidden[part.Name], all[part.Name])
	}
}

// gradedMutants reads the mutants that name a test in labs.go.
func gradedMutants(t *testing.T, lab *marks.Lab, paths []string) (mutants []recipe.Mutant) {
	for _, path := range paths {
		m, err := recipe.ReadMutant(path, lab)
		require.NotEmpty(t, m.CaughtBy, "%v", err) // any other error means that it names an instructor's own test
		if len(partsNamedBy(lab, m)) > 0 {
			mutants = append(mutants, m)
		}
	}
	return mutants
}

// ungradedMutants reads the mutants that only a further test catches reliably.
func ungradedMutants(t *testing.T, lab *marks.Lab) (mutants []*recipe.Recipe) {
	paths, err := filepath.Glob(filepath.Join("testdata", "further", lab.Dir, "*.txtar"))
	require.NoError(t, err)
	for _, path := range paths {
		r, err := recipe.Read(path, "caught-by", "breaks")
		require.NoError(t, err)
		mutants = append(mutants, r)
	}
	return mutants
}

// partsNamedBy returns the parts whose tests a mutant names.
func partsNamedBy(lab *marks.Lab, m recipe.Mutant) (parts []string) {
	isNamed := func(test marks.Test) bool { return slices.Contains(m.CaughtBy, test.Name) }
	for _, part := range lab.Parts {
		if slices.ContainsFunc(part.Tests, isNamed) {
			parts = append(parts, part.Name)
		}
	}
	return parts
}

// findings holds the results of [foundBy] by binary and mutant, because two sweeps over the mutants need them.
var findings sync.Map

// foundBy is [searchAsStudent], unless an earlier call has the result.
func foundBy(t *testing.T, lab *marks.Lab, bin testprocess.Binary, public map[string]bool, m recipe.Mutant) finding {
	key := [2]string{bin.Path, m.Name}
	if found, ok := findings.Load(key); ok {
		return found.(finding)
	}
	found := searchAsStudent(t, lab, bin, public, m)
	findings.Store(key, found)
	return found
}

// searchAsStudent runs the public and further tests of a mutant's parts, and returns the first failure. The public
// tests that the mutant names and its entry in knownFailures run first, because they usually fail at once. A hidden-only
// mutant gets only the default seeds in the other tests, which is enough to notice an outdated line.
func searchAsStudent(t *testing.T, lab *marks.Lab, bin testprocess.Binary, public map[string]bool, m recipe.Mutant) finding {
	named := slices.DeleteFunc(slices.Clone(m.CaughtBy), func(test string) bool { return !public[test] })
	if len(named) > 0 {
		if found := failureForStudents(t, lab, bin, named); found.text != "" {
			return found
		}
	}
	tests, err := bin.List(t.Context())
	require.NoError(t, err)
	parts := partsNamedBy(lab, m)
	tests = slices.DeleteFunc(tests, func(test string) bool {
		isOurs := public[test] || labcourse.IsFurther(test)
		return !isOurs || slices.Contains(named, test) || !slices.Contains(parts, labcourse.PartOf(lab.Dir, test))
	})
	if known := knownFailures[m.Name]; slices.Contains(tests, known.test) {
		var seeds []uint64
		if known.seed != 0 {
			require.Contains(t, otherSeeds, known.seed, "students don't try the seed in knownFailures")
			seeds = []uint64{known.seed}
		}
		if found := firstFailure(t, bin, []string{known.test}, seeds); found.text != "" {
			return found
		}
	}
	if isHiddenOnly(m) {
		return firstFailure(t, bin, tests, nil)
	}
	return failureForStudents(t, lab, bin, tests)
}

// failureForStudents is like firstFailure, with each test's default seed and then with otherSeeds. As in "lab test", the
// slowest tests get no other seeds.
func failureForStudents(t *testing.T, lab *marks.Lab, bin testprocess.Binary, tests []string) finding {
	found := firstFailure(t, bin, tests, nil)
	repeated := slices.DeleteFunc(slices.Clone(tests), func(test string) bool { return isTooSlowToRepeat(lab, test) })
	if found.text != "" || len(repeated) == 0 {
		return found
	}
	return firstFailure(t, bin, repeated, otherSeeds)
}

// isTooSlowToRepeat reports whether "lab test" and the grader spare a test the race detector and most seeds.
func isTooSlowToRepeat(lab *marks.Lab, test string) bool {
	return !labcourse.Find(lab.Dir).SeeksRaces(test)
}

// A finding is a run that has failed. It is the zero value if all tests have passed.
type finding struct {
	text  string
	test  string   // "" if the failure has ended the process
	seeds []uint64 // the run's seed, or nil if it is the test's default
}

// firstFailure runs tests until one fails, and returns that run.
func firstFailure(t *testing.T, bin testprocess.Binary, tests []string, seeds []uint64) finding {
	run := testprocess.Tests{Tests: tests, Seeds: seeds, Limit: time.Hour, First: true, Long: true}
	record, err := bin.Test(t.Context(), run)
	require.NoError(t, err)
	for _, result := range record.Results { // a test may have several runs, and continue after one has failed
		if f := result.Failure; f != nil {
			require.False(t, f.Cause.Ours(), "%s: %v", result.Test, f)
			found := finding{text: fmt.Sprintf("%s with seed %d (%s)", result.Test, result.Seed, f.Rule)}
			found.test, _, _ = strings.Cut(result.Test, "/")
			if seeds != nil {
				found.seeds = []uint64{result.Seed}
			}
			return found
		}
	}
	if record.Exit != 0 { // a panic leaves no result
		require.Contains(t, record.Output, "=== RUN", record.Printed())
		return finding{text: "a test with " + record.State}
	}
	require.NotEmpty(t, record.Results, record.Printed())

	// If a mutant leaves many goroutines behind, the process skips its remaining tests.
	skipped := slices.DeleteFunc(slices.Clone(tests), func(test string) bool {
		return !strings.Contains(record.Output, "--- SKIP: "+test+" ")
	})
	if 0 < len(skipped) && len(skipped) < len(tests) {
		return firstFailure(t, bin, skipped, seeds)
	}
	return finding{}
}
