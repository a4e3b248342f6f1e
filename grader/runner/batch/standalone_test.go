package batch

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
)

// Part 1B really needs lab 0, so its verdict shows which version of that lab it ran on.
func TestStandalonePartsRunOnlyOnce(t *testing.T) {
	runnertest.Slow(t)
	course := runnertest.Toy(t)
	lab := course.Labs[1]
	lab.Counts = marks.Reference
	lab.Parts = []marks.Part{lab.Parts[0], lab.Parts[1]}
	lab.Parts[1].Standalone = true

	g := gradeFolders(t, course, &lab, "lab0-toy", "solutions/lab1-till")
	require.Equal(t, marks.Reference, g.Base)
	require.Equal(t, marks.Pass, g.Parts[0].Tests[0].Verdict)
	require.Equal(t, marks.Fail, g.Parts[1].Tests[0].Verdict)
	require.Equal(t, 1, g.Parts[1].Tests[0].Runs)

	g = gradeFolders(t, course, &lab, "solutions/lab1-till")
	require.True(t, g.Full(), "without lab 0, the second round is the part's first")

	alone, err := lab.Only([]string{"1B"})
	require.NoError(t, err)
	g = gradeFolders(t, course, alone, "solutions/lab1-till")
	require.Nil(t, g.Rejection, "the part needs no files of lab 0")
	require.Empty(t, g.Warnings)
	require.Empty(t, g.Base)
	require.Nil(t, g.Other)
}

// Part 1B fails on the stub of lab 0, and has its own round. Part 1A is a bonus part, so it keeps its first result.
func TestAPartWithItsOwnRoundRunsAgainAlone(t *testing.T) {
	runnertest.Slow(t)
	course := runnertest.Toy(t)
	lab := course.Labs[1]
	lab.Counts = marks.Own
	lab.Parts = []marks.Part{lab.Parts[0], lab.Parts[1]}
	lab.Parts[0].Bonus, lab.Parts[1].OwnRound = true, true

	g := gradeFolders(t, course, &lab, "lab0-toy", "solutions/lab1-till")
	require.Equal(t, marks.Own, g.Base)
	require.Equal(t, marks.Fail, g.Parts[1].Tests[0].Verdict)
	require.Equal(t, []string{"1B"}, g.Other.OnlyRerun)
	require.Equal(t, g.Parts[0].Points, g.Other.Parts[0].Points)
	require.Equal(t, marks.Pass, g.Other.Parts[1].Tests[0].Verdict)
}

// gradeFolders grades a submission that consists of some of the course's folders.
func gradeFolders(t *testing.T, course *runner.Course, lab *marks.Lab, dirs ...string) *marks.Grade {
	ada := intake.Source{Student: "ada", Path: t.TempDir()}
	for _, dir := range dirs {
		require.NoError(t, os.CopyFS(filepath.Join(ada.Path, filepath.Base(dir)), os.DirFS(course.Path(dir))))
	}
	g := &Grading{
		Course:   course,
		Lab:      lab,
		Plan:     marks.Plan{Runs: 1},
		Jobs:     1,
		Scratch:  t.TempDir(),
		Progress: new(runCounter),
	}
	grades, err := g.Grade(t.Context(), []intake.Source{ada}, func(*marks.Grade) error { return nil })
	require.NoError(t, err)
	return grades[0]
}
