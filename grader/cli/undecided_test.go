package cli

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
	"distlabs/grader/report"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
	"distlabs/grader/runner/store"
)

// undecided is a copy of the toy course with one submission, for tests that count runs. The gradings share their
// results.
type undecided struct {
	*runner.Course
	hand  intake.Source
	store *store.Store
}

func newUndecided(t *testing.T) *undecided {
	course := runnertest.CopyOfToy(t)
	db, err := store.Open(t.Context(), filepath.Join(t.TempDir(), "grader.db"), store.Work)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, db.Close()) })
	return &undecided{Course: course, hand: sourceOf(t, course, referenceRecipe), store: db}
}

// grade grades the submission with one test, and passes the result to done.
func (u *undecided) grade(
	t *testing.T, test string, runs int, again bool, done func(*marks.Grade) error,
) (grade *marks.Grade, before int) {
	t.Helper()
	g := gradingFor(t, u.Course, markstest.Only(u.Labs[0], test).Plain(), runs)
	g.Store = u.store
	g.BrokenAgain = again
	grades, err := g.Grade(t.Context(), []intake.Source{u.hand}, done)
	require.NoError(t, err)
	return grades[0], g.AlreadyMade()
}

// runs returns how often a test was run.
func (u *undecided) runs(t *testing.T, test string) int {
	text, err := os.ReadFile(u.Path("grader/hidden/lab0-toy/" + test + ".runs"))
	require.NoError(t, err)
	return len(text)
}

// A run without a verdict is made again, at most twice. Its points are then withheld, and the parts
// that need it are run. A failed run is not made again.
func TestUndecidedRunsAreMadeAgain(t *testing.T) {
	u := newUndecided(t)
	for _, tc := range []struct {
		test     string
		runs     int // planned
		want     marks.Verdict
		made     int // in fact, with the search for a short run
		points   int
		withheld int
		remark   string
	}{
		{
			test: "TestCannotTell", runs: 5, want: marks.Broken, made: 6, points: 2, withheld: 4,
			remark: "stopped after 2 of 5 runs because 2 runs were inconclusive; " +
				"4 points withheld for the staff to review",
		},
		{test: "TestTellsInTheEnd", runs: 1, want: marks.Pass, made: 3, points: 6},
		{test: "TestFailsInTheEnd", runs: 1, want: marks.Fail, made: 3},
	} {
		t.Run(tc.test, func(t *testing.T) {
			grade, _ := u.grade(t, tc.test, tc.runs, false, discard)
			test := grade.Parts[0].Tests[0]
			require.Equal(t, tc.want, test.Verdict, "%+v", test.Evidence)
			require.Equal(t, tc.want, grade.Verdict())
			require.Equal(t, tc.remark, test.Remark)
			require.Equal(t, float64(tc.points), grade.Points)
			require.Equal(t, tc.withheld, grade.Withheld)
			require.Equal(t, tc.made, u.runs(t, tc.test))
		})
	}
}

// A recorded run is not made again. With BrokenAgain, runs without a verdict are. The reports show withheld
// points and the files of such a run.
func TestNothingIsRunTwice(t *testing.T) {
	u := newUndecided(t)
	lab := markstest.Only(u.Labs[0], "TestCannotTell")
	pages := &report.Report{Out: t.TempDir(), Lab: lab, Plan: marks.Plan{Runs: 1}}
	for _, tc := range []struct {
		again  bool
		made   int // of the undecided test, in all
		before int
	}{
		{made: 3},
		{made: 3, before: 2},
		{again: true, made: 6, before: 1},
	} {
		grade, before := u.grade(t, "TestCannotTell", 1, tc.again, pages.Student)
		require.Equal(t, "4 points withheld for the staff to review", grade.Parts[0].Tests[0].Remark)
		require.Equal(t, "  2 of 6 points; 4 points withheld: it cannot be told", report.OneLine(grade))
		require.Equal(t, tc.made, u.runs(t, "TestCannotTell"))
		require.Equal(t, tc.before, before)
		require.NoError(t, writeClass(pages, []*marks.Grade{grade}))
	}
	require.Contains(t, runnertest.ReadText(t, pages.Out, "index.html"), "4 withheld")
	student := filepath.Join(pages.Out, "staff", "reference")
	require.Contains(t, runnertest.ReadText(t, student, "index.html"), `<div class="evidence ours">`)
	require.Contains(t, runnertest.ReadText(t, student, "index.html"), `>history.html</a>`)
	require.Contains(t, runnertest.ReadText(t, student, "report.txt"), "4 points withheld")
	require.Contains(t, runnertest.ReadText(t, student, "card.json"), `"withheld": 4`)
}

// A report has the files of a failure that people can read.
func TestFilesOfAFailureAreTaken(t *testing.T) {
	course := runnertest.Toy(t)
	lab := markstest.Only(course.Labs[0], "TestLeavesFiles")
	h := sourceOf(t, course, referenceRecipe)
	pages := &report.Report{Out: t.TempDir(), Lab: lab, Plan: marks.Plan{Runs: 1}}
	grades, err := gradingFor(t, course, lab, 1).Grade(t.Context(), []intake.Source{h}, pages.Student)
	require.NoError(t, err)
	e := grades[0].Parts[0].Tests[0].Evidence[0]
	require.Len(t, e.Files, 2)
	require.Regexp(t, `^traces/TestLeavesFiles-\d+/history\.html$`, e.Files[0])
	require.Regexp(t, `^traces/TestLeavesFiles-\d+/short\.html$`, e.Files[1], "the diagram of the short run")
	dir := filepath.Join(pages.Out, "staff/reference")
	require.FileExists(t, filepath.Join(dir, e.Files[0]))
	require.FileExists(t, filepath.Join(dir, e.Files[1]))
	page, err := os.ReadFile(filepath.Join(dir, "index.html"))
	require.NoError(t, err)
	require.Contains(t, string(page), `<a href="`+e.Files[0]+`">history.html</a>`)
	require.NotContains(t, string(page), "source.go")
}
