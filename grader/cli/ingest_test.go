package cli

import (
	"archive/tar"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/intake/intaketest"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/runner/runnertest"
)

// A damaged archive, alone or in an export, does not affect the other submissions. replay finds a submission in an
// export by the student's name or number.
func TestExportsAreGraded(t *testing.T) {
	course := runnertest.Toy(t)
	lab := &course.Labs[0]
	good := sourceOf(t, course, referenceRecipe)
	var entries []intaketest.Entry
	for _, name := range []string{"counter.go", "greet.go"} {
		text, err := os.ReadFile(filepath.Join(good.Path, name))
		require.NoError(t, err)
		entries = append(entries, intaketest.Entry{Name: name, Text: string(text), Kind: tar.TypeReg})
	}
	nested, err := os.ReadFile(intaketest.Tar(t, filepath.Join(t.TempDir(), "x.tar.zst"), entries...))
	require.NoError(t, err)
	export := intaketest.Zip(t, filepath.Join(t.TempDir(), "export.zip"),
		intaketest.Entry{Name: "ada_LATE_1_10_lab.tar.zst", Text: string(nested)},
		intaketest.Entry{Name: "mallory_2_11_lab.zip", Text: "no zip"})
	sources, leftOut, err := intake.Discover([]string{export}, lab.Dirs())
	require.NoError(t, err)
	require.Empty(t, leftOut)
	damaged := intake.Source{Student: "eve", Path: filepath.Join(t.TempDir(), "eve.zip")}
	require.NoError(t, os.WriteFile(damaged.Path, []byte("PK\x03\x04"), 0o644))
	all := gradeAll(t, gradingOf(t, course, 1), append([]intake.Source{damaged}, sources...)...)
	require.Equal(t, marks.CauseIngest, all[0].Rejection.Cause)
	require.Contains(t, all[0].Rejection.Text, "it is not a readable .zip")
	require.NotZero(t, course.Inspect(damaged, lab).UnreadWork, "the download may be at fault")

	grades := all[1:] // of the export
	require.Equal(t, marks.Pass, grades[0].Verdict())
	require.Equal(t, " 10 of 10 points, late", report.OneLine(grades[0]))
	require.NotContains(t, grades[0].Lateness.Says, "no points", "the staff can still enter the time")
	require.Equal(t, "1", grades[0].Canvas)
	require.Equal(t, marks.CauseIngest, grades[1].Rejection.Cause)
	again := replayOf(grades[0], "TestGreets0B", marks.RunConfig{Seed: 7, Processors: 1}, marks.Own)
	require.Regexp(t, "-seed 7 -student ada '?"+export, again.String())

	submissionOf := func(student string) (*intake.Submission, error) {
		replay := parseCommand[replayCommand](t,
			"replay", "-lab", lab.Dir, "-test", "TestGreets0B", "-seed", "7", "-student", student, export)
		return replay.submission(course, lab)
	}
	for _, student := range []string{"ada", "1"} { // the name, and the number in Canvas
		sub, err := submissionOf(student)
		require.NoError(t, err)
		require.Len(t, sub.Files, 2)
	}
	_, err = submissionOf("nobody")
	require.ErrorContains(t, err, "has no submission from nobody")
}

// Students who submitted together have a line each in the files with grades.
func TestGroupsHaveALineEach(t *testing.T) {
	lab := &runnertest.Toy(t).Labs[0]
	grade := gradeFor(lab, "Ben Bit and Cleo Cap", "export.zip")
	grade.Group = []string{"Ben Bit", "Cleo Cap"}
	out := reportOn(t, lab, grade, gradeFor(lab, "ada", "ada"))
	grades, err := os.ReadFile(filepath.Join(out, "grades.csv"))
	require.NoError(t, err)
	require.Regexp(t, `(?m)^Ben Bit,10,10,.*\nCleo Cap,10,10,.*\nada,10,10,`, string(grades))
}
