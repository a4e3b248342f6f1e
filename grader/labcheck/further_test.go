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

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
	labcourse "distlabs/labrpc/course"
	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/testprocess"
)

var (
	furtherAll   = flag.Bool("further.all", false, "run the further tests on solutions that cover all variants")
	furtherSeeds = flag.Int("further.seeds", 0, "run the further tests also with the seeds 1 to `N`")
)

// The reserved names are in the reserved file and only there.
func TestFurtherTestsHaveReservedNames(t *testing.T) {
	course := theCourse(t)
	for i := range course.Labs {
		lab := &course.Labs[i]
		files, err := filepath.Glob(course.Path(lab.Dir + "/*_test.go"))
		require.NoError(t, err)
		for _, file := range files {
			for _, name := range source.Declared([]byte(runnertest.ReadText(t, file))) {
				reserved := labcourse.IsFurther(name) || strings.HasPrefix(name, "further")
				require.Equal(t, filepath.Base(file) == labcourse.FurtherTests, reserved, "%s in %s", name, file)
			}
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
	require.NotContains(t, runnertest.ReadText(t, overlay.File), labcourse.FurtherTests)

	sub := intake.Of("ada", files)
	sub.Excluded = map[string][]byte{lab.Dir + "/" + labcourse.FurtherTests: []byte("no Go")}
	changed, err := course.ChangedTests(sub, lab)
	require.NoError(t, err)
	require.Empty(t, changed)
}

// The further tests pass on correct solutions.
// After a change of a further test, also run this with -further.all -further.seeds=20.
func TestCostlyFurtherTests(t *testing.T) {
	runnertest.Costly(t)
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
			binaryOf := buildForStudents(t, course, lab, variety.reference, programs)

			for _, c := range correct {
				t.Run(c.Name(), func(t *testing.T) { furtherTestsPass(t, lab, binaryOf(t, c.Name(), false), c.Parts) })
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

// furtherTestsPass runs the further tests of some parts, or of all if parts is empty.
func furtherTestsPass(t *testing.T, lab *marks.Lab, bin testprocess.Binary, parts []string) {
	tests, err := bin.List(t.Context())
	require.NoError(t, err)
	tests = slices.DeleteFunc(tests, func(test string) bool {
		return !labcourse.IsFurther(test) || len(parts) > 0 && !slices.Contains(parts, labcourse.PartOf(lab.Dir, test))
	})
	require.NotEmpty(t, tests)
	var runs []testprocess.Tests // a process for each, because a correct program may leave goroutines
	for _, test := range tests {
		runs = append(runs, testprocess.Tests{Tests: []string{test}, Limit: time.Hour})
		for seed := range uint64(*furtherSeeds) {
			runs = append(runs, testprocess.Tests{Tests: []string{test}, Limit: time.Hour, Seeds: []uint64{seed + 1}})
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
