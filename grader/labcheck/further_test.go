package labcheck

import (
	"flag"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/grader/handin"
	"distlabs/grader/marks"
	"distlabs/grader/recipe"
	"distlabs/grader/trial"
	"distlabs/grader/trial/trialtest"
	"distlabs/labrpc/cmd/support/testrun"
	labcourse "distlabs/labrpc/course"
	"distlabs/labrpc/source"
)

var (
	furtherAll   = flag.Bool("further.all", false, "run the further tests on solutions that cover all variants")
	furtherSeeds = flag.Int("further.seeds", 0, "run the further tests also with the seeds 1 to `N`")
)

// omissions are mutants with mistakes that students make who skim the handout. "lab test" must find each of them.
var omissions = map[string][]string{
	"lab1-clocks": {"C17", "C61"},
	"lab2-election": {
		"E08-victory-to-the-lighter",
		"E60-coordinator-is-process-0",
		"E87-rounds-begin-again",
		"E96-ignores-a-lighter-victory",
	},
	"lab3-chord": {
		"B10-every-have-is-a-decision",
		"B14-forgets-who-restarts",
		"B16-dead-neighbour-counts",
		"B23-chunk-during-a-handshake",
		"B25-slots-for-those-that-send-nothing",
		"C15-stops-at-a-dead-finger",
		"C23-twins",
		"C31-begins-at-the-successor",
		"C43-old-value-replaces-a-new-one",
		"C78-predecessor-of-any-leaver",
		"P18-names-all",
		"P47-answers-itself",
		"P76-searches-twice",
		"P108-usual-slots",
		"P109-usual-period",
		"P113-draws-before-it-forgets",
	},
	"lab4-raft": {
		"F12-match-index-of-an-earlier-term",
		"R77-leaves-out-what-does-not-fit",
		"R172-short-values",
		"R183-index-of-a-conflict-as-a-position",
		"R187-late-refusal-goes-below-match",
		"X8-tries-again-at-once",
	},
	"lab5-kvraft": {
		"F05-nobody-is-server-0",
		"K01b-checks-only-when-asked",
		"K14-answers-by-index",
		"K26-counts-for-itself",
		"K51-executes-but-replies-not-leader",
		"K93-hint-is-a-position",
		"K104-deleted-keys-stay",
		"K106-request-gets-a-later-result",
		"K109-late-copy-gets-a-newer-result",
		"K130-applier-ignores-kill",
		"K131-expects-consecutive-indexes",
	},
}

// Each part has a further test, and the reserved names are in the reserved file and only there.
func TestFurtherTestsHaveReservedNames(t *testing.T) {
	course := theCourse(t)
	for i := range course.Labs {
		lab := &course.Labs[i]
		files, err := filepath.Glob(course.Path(lab.Dir + "/*_test.go"))
		require.NoError(t, err)
		var covered []string
		for _, file := range files {
			for _, name := range source.Declared([]byte(trialtest.ReadText(t, file))) {
				reserved := labcourse.IsFurther(name) || strings.HasPrefix(name, "further")
				require.Equal(t, filepath.Base(file) == labcourse.FurtherTests, reserved, "%s in %s", name, file)
				if labcourse.IsFurther(name) {
					covered = append(covered, labcourse.PartOf(lab.Dir, name))
				}
			}
		}
		for _, part := range lab.Parts {
			require.Contains(t, covered, part.Name, "%s has no further test", part.Name)
		}
	}
}

// The further tests are no tests of the grader, and a submission may contain their file in any state.
func TestGraderIgnoresFurtherTests(t *testing.T) {
	course := theCourse(t)
	lab := &course.Labs[0]
	public, err := course.PublicNames(lab)
	require.NoError(t, err)
	for test := range public {
		require.False(t, labcourse.IsFurther(test), test)
	}

	files, err := course.Reference(lab)
	require.NoError(t, err)
	overlay, err := course.Overlay(lab, files, nil, nil, t.TempDir())
	require.NoError(t, err)
	require.NotContains(t, trialtest.ReadText(t, overlay.File), labcourse.FurtherTests)

	sub := handin.Of("ada", files)
	sub.Excluded = map[string][]byte{lab.Dir + "/" + labcourse.FurtherTests: []byte("no Go")}
	changed, err := course.ChangedTests(sub, lab)
	require.NoError(t, err)
	require.Empty(t, changed)
}

// The further tests pass on correct solutions, and the first two steps of "lab test" find the omissions.
// After a change of a further test, also run this with -further.all -further.seeds=20.
func TestCostlyFurtherTests(t *testing.T) {
	trialtest.Costly(t)
	t.Parallel()
	course := theCourse(t)
	for i := range course.Labs {
		lab := &course.Labs[i]
		t.Run(lab.Dir, func(t *testing.T) {
			t.Parallel()
			variety, err := readVariants(course, lab)
			require.NoError(t, err)
			correct := correctSolutions(t, variety)
			programs := make(map[string]map[string][]byte)
			for _, c := range correct {
				programs[c.Name()] = c.Files
			}
			mutants := make(map[string]recipe.Mutant)
			for _, name := range omissions[lab.Dir] {
				mutants[name], err = recipe.ReadMutant(filepath.Join(course.Path(lab.Mutants()), name+".mutant"), lab)
				require.NoError(t, err)
				programs[name], err = mutants[name].Apply(variety.reference)
				require.NoError(t, err)
			}
			binaryOf := buildForStudents(t, course, lab, variety.reference, programs)

			for _, c := range correct {
				t.Run(c.Name(), func(t *testing.T) { furtherTestsPass(t, lab, binaryOf(t, c.Name()), c.Parts) })
			}
			for name, m := range mutants {
				t.Run(name, func(t *testing.T) { isFound(t, lab, binaryOf(t, name), m) })
			}
		})
	}
}

// correctSolutions returns the reference, and a program that was written independently of it.
func correctSolutions(t *testing.T, variety *Variety) []Combination {
	correct, err := variety.matching(regexp.MustCompile("^follows-the-steps$"))
	require.NoError(t, err)
	if *furtherAll {
		all := combine(variety.choices(), false)
		for _, variant := range variety.all {
			if variant.Choice == "" {
				all = append(all, []*Variant{variant})
			}
		}
		correct, err = variety.combinations(all)
		require.NoError(t, err)
	}
	return append(correct, Combination{Files: variety.reference})
}

// buildForStudents returns a function that returns the tests in the folder of a lab, with one of some
// programs. Those that differ little from the reference share a binary.
func buildForStudents(t *testing.T, course *trial.Course, lab *marks.Lab, reference map[string][]byte,
	programs map[string]map[string][]byte) func(t *testing.T, name string) testrun.Binary {
	shared, names, err := course.BuildShared(lab, reference, programs, lab.Dir, t.TempDir())
	require.NoError(t, err)
	return func(t *testing.T, name string) testrun.Binary {
		suite := shared.Solution(name, t.TempDir())
		if !slices.Contains(names, name) {
			sub := handin.Of(name, programs[name])
			own, err := course.Build(lab, sub, lab.Dir, t.TempDir())
			require.NoError(t, err)
			suite = own
		}
		bin, err := suite.Binary(t.Context(), false)
		require.NoError(t, err)
		return testrun.Binary{Path: bin.Path, Dir: bin.Dir, Env: bin.Env}
	}
}

// furtherTestsPass runs the further tests of some parts, or of all if parts is empty.
func furtherTestsPass(t *testing.T, lab *marks.Lab, bin testrun.Binary, parts []string) {
	tests, err := bin.List(t.Context())
	require.NoError(t, err)
	tests = slices.DeleteFunc(tests, func(test string) bool {
		return !labcourse.IsFurther(test) || len(parts) > 0 && !slices.Contains(parts, labcourse.PartOf(lab.Dir, test))
	})
	require.NotEmpty(t, tests)
	var runs []testrun.Tests // a process for each, because a correct program may leave goroutines
	for _, test := range tests {
		runs = append(runs, testrun.Tests{Tests: []string{test}, Limit: time.Hour})
		for seed := range uint64(*furtherSeeds) {
			runs = append(runs, testrun.Tests{Tests: []string{test}, Limit: time.Hour, Seeds: []uint64{seed + 1}})
		}
	}
	for _, run := range runs {
		record, err := bin.Test(t.Context(), run)
		require.NoError(t, err)
		require.NotEmpty(t, record.Results, record.Printed())
		for _, result := range record.Results {
			assert.True(t, result.Passed, "%s: %v", result.Test, result.Failure)
		}
		assert.Zero(t, record.Exit, record.Printed())
	}
}

// isFound runs the public and the further tests of a mutant's part with their usual seeds, as "lab test" does. One of
// them must violate a rule.
func isFound(t *testing.T, lab *marks.Lab, bin testrun.Binary, m recipe.Mutant) {
	tests, err := bin.List(t.Context())
	require.NoError(t, err)
	tests = slices.DeleteFunc(tests, func(test string) bool {
		return labcourse.PartOf(lab.Dir, test) != labcourse.PartOf(lab.Dir, m.CaughtBy[0])
	})
	record, err := bin.Test(t.Context(), testrun.Tests{Tests: tests, Limit: time.Hour, First: true})
	require.NoError(t, err)
	require.NotEmpty(t, record.Results, record.Printed())
	last := record.Results[len(record.Results)-1]
	require.False(t, last.Passed, "all tests pass")
	require.False(t, last.Failure.Cause.Ours(), "%s: %v", last.Test, last.Failure)
	t.Logf("%s: %s", last.Test, last.Failure.Rule)
}
