package labcheck

import (
	"flag"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/labcheck/mutate"
	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
)

var (
	repeatedLab   = flag.String("repeats", "", "measure what the later runs of some tests find in this `lab`")
	repeatedTests = flag.String("tests", ".", "with -repeats: the tests, as a `regexp`")
	changedFiles  = flag.String("files", ".", "with -repeats: the files to change, as a `regexp`")
	drawnChanges  = flag.Int("changes", 40, "with -repeats: draw `N` changes of the reference")
)

// Of allRuns runs, a test with Cases: 5 has the first fewRuns.
const (
	fewRuns = 4
	allRuns = 20
)

// TestLaterRuns measures whether tests need all of their runs. It runs each of them on the mutants that name any of
// them, and on drawn changes of the reference, until it fails. Start it with make later-runs.
func TestLaterRuns(t *testing.T) {
	if *repeatedLab == "" {
		t.Skip("make later-runs runs it")
	}
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, *repeatedLab)
	require.NoError(t, err)
	chosen := regexp.MustCompile(*repeatedTests)
	reference, err := course.Reference(lab)
	require.NoError(t, err)

	programs := make(map[string]map[string][]byte)
	mutants, err := recipe.Mutants(course, lab)
	require.NoError(t, err)
	for _, m := range mutants {
		if slices.ContainsFunc(m.CaughtBy, chosen.MatchString) {
			programs[m.Name], err = m.Apply(reference)
			require.NoError(t, err)
		}
	}
	program, changes, err := changesOf(t.Context(), course, lab, reference)
	require.NoError(t, err)
	used := regexp.MustCompile(*changedFiles)
	changes = slices.DeleteFunc(changes, func(c mutate.Change) bool { return !used.MatchString(c.File) })
	for _, c := range program.Draw(changes, *drawnChanges, 1) {
		changed, _ := program.Apply(c)
		programs[c.String()] = maps.Clone(reference)
		maps.Copy(programs[c.String()], changed)
	}
	suite, shared, err := course.BuildShared(lab, reference, programs, lab.Hidden(), t.TempDir())
	require.NoError(t, err)

	e := experiment{t: t, course: course, suite: suite}
	for test := range lab.Tests() {
		if chosen.MatchString(test.Name) {
			e.compareRuns(test, shared)
		}
	}
}

// compareRuns prints how many programs fail a test in its first runs. It ends with the first program that fails only a
// later run, which shows that the test needs them.
func (e experiment) compareRuns(test marks.Test, programs []string) {
	test.Cases = 0
	var runs []marks.Run
	for number := range allRuns {
		runs = append(runs, runOf(e.suite.Lab.Plain(), test, number))
	}
	early := 0
	for i, program := range programs {
		switch failed := e.first(program, runs, hasFailed); {
		case failed == nil:
		case failed.Number < fewRuns:
			early++
		default:
			fmt.Printf("%s needs its runs: program %d of %d first fails run %d (%s)\n",
				test.Name, i+1, len(programs), failed.Number+1, program)
			return
		}
	}
	fmt.Printf("%s: %d of %d programs fail one of the first %d runs, and no other one fails a later run\n",
		test.Name, early, len(programs), fewRuns)
}
