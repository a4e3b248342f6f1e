package cli

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
	"distlabs/grader/report"
	"distlabs/grader/runner/runnertest"
)

// mixed returns a lab of the toy course with some runs under the race detector, as in other labs.
func mixed(lab *marks.Lab) *marks.Lab {
	some := *lab
	some.Mix = marks.Mix{}
	return &some
}

// The report on a data race is the same as the golden file.
func TestReportOnARace(t *testing.T) {
	course := runnertest.Toy(t)
	reportsOn(t, course, mixed(&course.Labs[0]), "testdata/races/*.txtar", 3)
}

// A program with a data race that passes otherwise has all of its runs made, and loses a share of the
// part once. That is so even if all runs are under the race detector.
func TestADataRaceCostsOnce(t *testing.T) {
	course := runnertest.Toy(t)
	h := sourceOf(t, course, "testdata/races/race.txtar")
	const runs = 12 // a single run under the race detector can miss the race
	for name, lab := range map[string]marks.Lab{
		"mixed":                       *mixed(&course.Labs[0]),
		"all under the race detector": *course.Labs[0].UnderRace(),
	} {
		lab.RaceCost = 20
		grades := gradeAll(t, gradingFor(t, course, &lab, runs), h)
		g := grades[0]
		require.Equal(t, 8.0, g.Points, "%s: 10 points without 20 %% of 8", name)
		require.Contains(t, g.Parts[0].Races(), "loses 2 of its 8 points", name)
		g.EachTest(func(ts marks.TestScore) { require.Equal(t, runs, ts.Runs, "%s: %s %s", name, ts.Test, ts.Remark) })
		require.Positive(t, g.Parts[1].Points, "%s: the next part is run", name)
	}
}

// A failure that happens only under the race detector costs nothing. The student's page links its trace.
func TestAFailureUnderTheDetectorIsANote(t *testing.T) {
	course := runnertest.Toy(t)
	lab := markstest.Only(course.Labs[0], "TestFailsUnderTheDetector").UnderRace()
	lab.Tells = marks.TellAll
	h := sourceOf(t, course, referenceRecipe)
	pages := &report.Report{Out: t.TempDir(), Lab: lab, Plan: marks.Plan{Runs: 1}}
	write := func(g *marks.Grade) error {
		g.AddCommands()
		return pages.Student(g)
	}
	grades, err := gradingFor(t, course, lab, 1).Grade(t.Context(), []intake.Source{h}, write)
	require.NoError(t, err)
	ts := grades[0].Parts[0].Tests[0]
	require.Equal(t, marks.Pass, ts.Verdict)
	require.Len(t, ts.Notes, 1)
	e := ts.Notes[0].Ignored
	require.Contains(t, e.Again, " -race ")
	for _, dir := range []string{"staff/reference", "students/reference"} {
		require.FileExists(t, filepath.Join(pages.Out, dir, e.Trace))
		require.Contains(t, runnertest.ReadText(t, pages.Out, dir, "index.html"), `<a href="`+e.Trace+`">`)
	}
}
