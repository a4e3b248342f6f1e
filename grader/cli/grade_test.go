package cli

import (
	"context"
	"database/sql"
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
	"distlabs/grader/report"
	"distlabs/grader/runner"
	"distlabs/grader/runner/batch"
	"distlabs/grader/runner/runnertest"
	"distlabs/grader/runner/store"
)

var update = flag.Bool("update", false, "write the golden reports anew; review them as prose")

// These recipes describe submissions of the toy lab.
const (
	referenceRecipe = "testdata/verdicts/reference.txtar"
	panicRecipe     = "testdata/verdicts/panics.txtar"
)

// sourceOf writes the files of a recipe into a folder with its name.
func sourceOf(t *testing.T, c *runner.Course, recipe string) intake.Source {
	t.Helper()
	return sourceFor(t, c, &c.Labs[0], recipe)
}

func sourceFor(t *testing.T, c *runner.Course, lab *marks.Lab, recipe string) intake.Source {
	t.Helper()
	runnertest.Slow(t) // what a test hands in is graded
	return writeSource(t, c, lab, recipe)
}

func writeSource(t *testing.T, c *runner.Course, lab *marks.Lab, path string) intake.Source {
	t.Helper()
	r, files, err := recipe.Submission(c, lab, path)
	require.NoError(t, err)
	dir := filepath.Join(t.TempDir(), r.Name)
	require.NoError(t, disk.ReplaceAll(dir, files))
	return intake.Source{Student: r.Name, Path: dir}
}

func gradingOf(t *testing.T, c *runner.Course, runs int) *batch.Grading {
	return gradingFor(t, c, c.Labs[0].Plain(), runs)
}

func gradingFor(t *testing.T, c *runner.Course, lab *marks.Lab, runs int) *batch.Grading {
	g := &batch.Grading{
		Course:   c,
		Lab:      lab,
		Plan:     marks.Plan{Runs: runs, Salt: "test"},
		Jobs:     2,
		Scratch:  t.TempDir(),
		Progress: format.Silent{},
	}
	if c.Root == runnertest.Toy(t).Root {
		var err error
		g.Store, err = toyResults()
		require.NoError(t, err)
	}
	return g
}

// gradeAll grades submissions without writing a report.
func gradeAll(t *testing.T, g *batch.Grading, sources ...intake.Source) []*marks.Grade {
	t.Helper()
	grades, err := g.Grade(t.Context(), sources, discard)
	require.NoError(t, err)
	return grades
}

// discard is the callback of a grading without a report.
func discard(*marks.Grade) error { return nil }

// toyResults returns the store for the results of the toy course. Tests that grade the same submission share them,
// except on a copy of the course.
var toyResults = sync.OnceValues(func() (*store.Store, error) {
	db, err := store.Open(context.Background(), filepath.Join(toyFolder, "grader.db"), store.Work)
	closeToyResults = func() { db.Close() }
	return db, err
})

var closeToyResults = func() {}

// toyFolder is the folder for this store, and for that of the tests of commands, which open it themselves.
var toyFolder string

func commandResults() string { return filepath.Join(toyFolder, "commands.db") }

// lintText matches the messages of the lint, which has its own tests.
var lintText = regexp.MustCompile(`(\w+\.go:\d+: [A-Z]\w+: ).*`)

// The reports on the submissions in testdata/verdicts are the same as the golden files.
func TestVerdicts(t *testing.T) {
	course := runnertest.Toy(t)
	reportsOn(t, course, &course.Labs[0], "testdata/verdicts/*.txtar", 3)
}

// A program that never returns is killed, and the report shows where it was. The lab has one test and a short limit,
// because each run takes several times as long.
func TestReportOnAHangingProgram(t *testing.T) {
	course := runnertest.Toy(t)
	lab := markstest.Only(course.Labs[0], "TestCountsUp0A")
	lab.Limits.Real = time.Second
	reportsOn(t, course, lab, "testdata/hangs/*.txtar", 3)
}

// reportsOn grades the submissions of recipes together, and compares the reports with golden files. With
// -short it uses only a few.
func reportsOn(t *testing.T, course *runner.Course, lab *marks.Lab, pattern string, runs int) {
	recipes, err := filepath.Glob(pattern)
	require.NoError(t, err)
	require.NotEmpty(t, recipes)
	if testing.Short() {
		few := []string{"reference.txtar", "panics.txtar", "counts-by-one.txtar"}
		recipes = slices.DeleteFunc(recipes, func(recipe string) bool {
			return !slices.Contains(few, filepath.Base(recipe))
		})
	}
	if _, err := os.Stat("/proc/self/stat"); err != nil {
		t.Log("skipping memory.txtar, because memory limits need Linux's /proc")
		recipes = slices.DeleteFunc(recipes, func(recipe string) bool { return filepath.Base(recipe) == "memory.txtar" })
	}
	var sources []intake.Source
	for _, recipe := range recipes {
		sources = append(sources, writeSource(t, course, lab, recipe))
	}
	grades := gradeAll(t, gradingFor(t, course, lab, runs), sources...)
	for i, recipe := range recipes {
		t.Run(sources[i].Student, func(t *testing.T) {
			grades[i].AddCommands()
			// The stacks do not always include a running goroutine; TestCheck has such a line.
			for _, e := range grades[i].Failures() {
				e.Detail = slices.DeleteFunc(e.Detail, func(line string) bool { return strings.Contains(line, "(running)") })
			}
			var b strings.Builder
			require.NoError(t, report.WriteText(&b, grades[i]))
			got := strings.ReplaceAll(b.String(), filepath.Dir(sources[i].Path)+"/", "")
			got = lintText.ReplaceAllString(got, "$1…")
			golden(t, strings.TrimSuffix(recipe, ".txtar")+".golden", got)
		})
	}
}

// golden compares a text with a file, or writes the file with -update.
func golden(t *testing.T, path, got string) {
	t.Helper()
	if *update {
		require.NoError(t, os.WriteFile(path, []byte(got), 0o644))
		return
	}
	want, err := os.ReadFile(path)
	require.NoError(t, err, "run the test with -update to make it")
	if diff := cmp.Diff(strings.Split(string(want), "\n"), strings.Split(got, "\n")); diff != "" {
		t.Errorf("%s (-want +got):\n%s", path, diff)
	}
}

// If a grading is stopped, the missing tests are skipped.
func TestStoppedGradingSkips(t *testing.T) {
	course := runnertest.Toy(t)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	h := sourceOf(t, course, referenceRecipe)
	grading := gradingOf(t, course, 3)
	grading.Store = nil // without earlier results
	grades, err := grading.Grade(ctx, []intake.Source{h, h}, discard)
	require.NoError(t, err)
	require.Len(t, grades, 2)
	for _, c := range grades {
		require.Equal(t, marks.Skipped, c.Verdict())
		require.Zero(t, c.Points)
		require.Empty(t, c.Broken)
	}
}

// A grading ends with an error if the database is full, and reports no results.
func TestAFullStoreEndsTheGrading(t *testing.T) {
	course := runnertest.Toy(t)
	grading := gradingOf(t, course, 1)
	file := filepath.Join(t.TempDir(), "grader.db")
	db, err := store.Open(t.Context(), file, store.Work)
	require.NoError(t, err)
	defer db.Close()
	raw, err := sql.Open("sqlite", file)
	require.NoError(t, err)
	defer raw.Close()
	_, err = raw.ExecContext(t.Context(),
		"CREATE TRIGGER full BEFORE INSERT ON grader_results BEGIN SELECT RAISE(ABORT, 'the disk is full'); END")
	require.NoError(t, err)
	grading.Store = db
	h := sourceOf(t, course, referenceRecipe)
	_, err = grading.Grade(t.Context(), []intake.Source{h}, func(c *marks.Grade) error {
		require.Fail(t, "somebody was told", c.Student)
		return nil
	})
	require.ErrorContains(t, err, "the disk is full")
}

// An error of the course is never the student's fault.
func TestOurOwnFaultsAreBroken(t *testing.T) {
	course := runnertest.Toy(t)
	h := sourceOf(t, course, referenceRecipe)
	ours := func(change func(*marks.Lab)) *marks.Grade {
		change(&course.Labs[0])
		grades := gradeAll(t, gradingOf(t, course, 1), h)
		return grades[0]
	}
	says := map[string]string{
		"TestLeavesNoRecord": "did not record a result",
		"TestHarnessPanics":  "panicked outside the student's code",
		"TestIsNotThere":     "no test with this name",
	}
	grade := ours(func(l *marks.Lab) {
		l.Parts = nil
		for test := range says {
			l.Parts = append(l.Parts, marks.Part{Name: test, Tests: []marks.Test{{Name: test, Points: 1}}})
		}
	})
	for _, part := range grade.Parts {
		test := part.Tests[0]
		require.Equal(t, marks.Broken, test.Verdict, test.Test)
		require.Contains(t, test.Evidence[0].Text, says[test.Test])
	}
	grade = ours(func(l *marks.Lab) { l.Dir = "lab9-none" })
	require.Equal(t, marks.Broken, grade.Verdict(), "a lab whose folder is not there")
}
