package batch

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
	"distlabs/grader/runner/store"
)

// If somebody has solved a part in the course, nothing is graded, because students without this part would
// get its points. The result is stored.
func TestSolvedStubsEndTheGrading(t *testing.T) {
	skipInMakeTest(t)
	course := runnertest.CopyOfToy(t)
	db, err := store.Open(t.Context(), filepath.Join(t.TempDir(), "grader.db"), store.Work)
	require.NoError(t, err)
	defer db.Close()
	grade := func(dir string, built bool) error {
		lab, err := marks.FindLab(course.Labs, dir)
		require.NoError(t, err)
		scratch := t.TempDir()
		if !built { // no suite can be built there
			for _, lab := range course.Labs {
				require.NoError(t, os.WriteFile(filepath.Join(scratch, "stubs-of-"+lab.Dir), nil, 0o644))
			}
		}
		g := &Grading{
			Course:   course,
			Lab:      lab,
			Plan:     marks.Plan{Runs: 1},
			Jobs:     1,
			Scratch:  scratch,
			Progress: format.Silent{},
			Store:    db,
		}
		_, err = g.Grade(t.Context(), []intake.Source{}, func(*marks.Grade) error { return nil })
		return err
	}
	require.NoError(t, grade("lab0-toy", true))
	for _, tc := range []struct {
		name, lab string
		solved    string // copied from the solutions
		file      string // in the error
		tests     []string
	}{
		{
			name:   "one file",
			lab:    "lab0-toy",
			solved: "lab0-toy/counter.go",
			file:   "lab0-toy/counter.go",
			tests:  []string{"TestCountsUp0A", "TestCountsForTwo0A"},
		},
		{
			name:   "a lab that the lab builds on",
			lab:    "lab1-till",
			solved: "lab0-toy/counter.go",
			file:   "lab0-toy/counter.go",
			tests:  []string{"TestCountsUp0A", "TestCountsForTwo0A"},
		},
		{"a solution that looks like a stub", "lab1-till", "lab1-till/sign.go", "lab1-till", []string{"TestSign1B"}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			stub := runnertest.ReadText(t, course.Path(tc.solved))
			solution := runnertest.ReadText(t, course.Path("solutions/"+tc.solved))
			require.NoError(t, os.WriteFile(course.Path(tc.solved), []byte(solution), 0o644))
			solved := new(Solved)
			require.ErrorAs(t, grade(tc.lab, true), &solved)
			require.Equal(t, []string{tc.file}, solved.Files)
			require.Equal(t, tc.tests, solved.Tests)
			again := new(Solved)
			require.ErrorAs(t, grade(tc.lab, false), &again, "the result is stored")
			require.Equal(t, solved, again)

			require.NoError(t, os.WriteFile(course.Path(tc.solved), []byte(stub), 0o644))
		})
	}
	require.NoError(t, grade("lab0-toy", false), "the stubs are as before")
}
