package cli

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/intake/intaketest"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/report/reporttest"
	"distlabs/grader/runner/runnertest"
)

// The pages of a graded class: one student has submitted the stubs, and one the reference, late.
func TestPagesOfAGradedClass(t *testing.T) {
	course := runnertest.Toy(t)
	opened, err := toyProgram().courseIn(course.Root)
	require.NoError(t, err)
	course.Harness = opened.Harness
	lab := &course.Labs[0]
	lab.Late = marks.Late{PerDay: 3}
	stub := sourceOf(t, course, "testdata/verdicts/stub.txtar")
	intaketest.Write(t, stub.Path, map[string]string{"labrpc/simtest/version.txt": "0123456789ab\n"})
	late := sourceOf(t, course, referenceRecipe)
	late.Deadline = time.Date(2026, 11, 20, 23, 59, 0, 0, time.UTC)
	late.At = late.Deadline.Add(time.Hour)
	late.Notes = []string{"of several hand-ins of this student the newest was graded"}

	const runs = 3 // as in TestVerdicts, which shares the results
	pages := reportIn(t.TempDir(), lab)
	pages.Plan.Runs = runs
	pages.LeftOut = []string{"essay.pdf is neither a directory nor an archive"}
	grades, err := gradingFor(t, course, lab, runs).Grade(t.Context(), []intake.Source{late, stub}, pages.Student)
	require.NoError(t, err)
	require.NoError(t, writeClass(pages, grades))

	var text strings.Builder
	require.NoError(t, report.WriteText(&text, grades[0]))
	classPage := runnertest.ReadText(t, pages.Out, "index.html")
	studentPage := runnertest.ReadText(t, pages.Out, "students/reference/index.html")

	t.Run("links", func(t *testing.T) { requireLinksAndTraces(t, pages) })
	t.Run("lateness", func(t *testing.T) {
		require.Equal(t, 7.0, grades[0].Points)
		require.Equal(t, "  7 of 10 points, late (3 points lost)", report.OneLine(grades[0]))
		require.Contains(t, text.String(), "reference, lab0-toy: 7 of 10 points")
		require.Contains(t, text.String(), "You lost 3 points because your submission was late.")
		require.Contains(t, text.String(), "\nGraded: of several hand-ins")
		require.Contains(t, classPage, "late, 3 points lost")
		require.Contains(t, studentPage, "1 h late")
	})
	t.Run("files that were not graded", func(t *testing.T) {
		require.Contains(t, classPage, "essay.pdf is neither a directory nor an archive")
	})
	t.Run("the harness has the version of a release", func(t *testing.T) {
		source, err := courseNow(course)
		require.NoError(t, err)
		require.Contains(t, text.String(), "; test framework "+source.Version()+", go1.")
		require.Contains(t, studentPage, "Test framework "+source.Version()+", go1.")
		require.NotContains(t, studentPage, "may not repeat")
		for _, name := range []string{"index.html", "report.txt", "report.md"} {
			older := runnertest.ReadText(t, pages.Out, "students/stub", name)
			require.Regexp(t, source.Version()+`.*0123456789ab.*may not repeat`, older)
		}
	})
}

// requireLinksAndTraces checks that all links lead to existing files, and that only the staff gets the traces of
// the student stub.
func requireLinksAndTraces(t *testing.T, pages *report.Report) {
	reporttest.LinksLead(t, pages.Out)
	reporttest.MoodleTakes(t, runnertest.ReadText(t, pages.Out, "moodle.csv"))
	for _, tree := range []string{"staff", "students"} {
		traces, err := filepath.Glob(filepath.Join(pages.Out, tree, "stub", "traces", "*[0-9].html"))
		require.NoError(t, err)
		want := 2 // one for each test that failed
		if tree == "students" {
			want = 0 // students see only the rule
		}
		require.Len(t, traces, want, tree)
	}
}

// Students do not see the paths of submissions.
func TestStudentsAreNotToldTheirSubmissionsPath(t *testing.T) {
	lab := &runnertest.Toy(t).Labs[0]
	grade := gradeFor(lab, "ada", "handed/in/here")
	require.Equal(t, "handed/in/here", grade.HandIn)
	told, err := (&report.Disclosure{Lab: lab}).ForStudent(grade)
	require.NoError(t, err)
	require.Empty(t, told.HandIn)
}
