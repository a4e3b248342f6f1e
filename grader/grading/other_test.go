package grading

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/intake/class"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/report/reporttest"
	"distlabs/grader/review/record"
	"distlabs/grader/runner/runnertest"
)

// A report stays under another name if a grading of other students, or of another lab or part, would
// replace it. The same class continues, also if some students have left.
func TestAnotherClassKeepsTheReport(t *testing.T) {
	course := runnertest.Toy(t)
	toy, till := &course.Labs[0], &course.Labs[1]
	second, err := toy.Only([]string{"0B"})
	require.NoError(t, err)
	for _, tc := range []struct {
		name  string
		lab   *marks.Lab
		class []string
		kept  bool
	}{
		{"the same class", toy, []string{"ada", "ben", "cleo"}, false},
		{"a student has left, and another is new", toy, []string{"ada", "cleo", "dora"}, false},
		{"another group", toy, []string{"dora", "emil"}, true},
		{"one student of the class", toy, []string{"ada"}, true},
		{"another lab", till, []string{"ada", "ben", "cleo"}, true},
		{"one part only", second, []string{"ada", "ben", "cleo"}, true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			out := t.TempDir()
			pages := &report.Report{Out: out, Lab: toy, Plan: marks.Plan{Runs: 1}}
			var grades []*marks.Grade
			for _, student := range []string{"ada", "ben", "cleo"} {
				g := marks.Score(toy, marks.Submitted{Student: student}, pages.Plan, nil, nil, nil)
				g.ID = student
				require.NoError(t, pages.Student(g))
				grades = append(grades, g)
			}
			_, err := reporttest.Grade(pages, out, toy, nil, grades)
			require.NoError(t, err)
			decided := []record.Override{{Student: "ada", Test: "TestGreets0B", Points: 1}}
			require.NoError(t, record.WriteOverrides(out, decided))
			earlier := State{
				Options: Options{Out: out, Lab: toy.Dir, Runs: 1},
				When:    time.Date(2026, 11, 20, 8, 30, 0, 0, time.UTC),
			}
			require.NoError(t, earlier.Write())
			require.NoError(t, os.WriteFile(filepath.Join(out, "notes.txt"), nil, 0o644))

			var found []*class.Entry
			for _, student := range tc.class {
				found = append(found, &class.Entry{Source: intake.Source{Student: student, ID: student}})
			}
			c := &Grading{Options: Options{Out: out}, Lab: tc.lab, Class: &class.Class{Entries: found}, previous: new(previous)}
			c.Aside = c.asideFolder()
			require.NoError(t, changeReport(out, c.moveOther))
			in := out
			if tc.kept {
				in = filepath.Join(out, "lab0-toy-2026-11-20-0830")
				require.NoFileExists(t, filepath.Join(out, "grades.csv"))
				require.NoFileExists(t, filepath.Join(out, "overrides.json"))
			}
			require.FileExists(t, filepath.Join(in, "index.html"))
			there, err := record.ReadGrades(in)
			require.NoError(t, err)
			require.Len(t, there, 3)
			overrides, err := record.ReadOverrides(in)
			require.NoError(t, err)
			require.Len(t, overrides, 1)
			require.FileExists(t, filepath.Join(out, "notes.txt"))
		})
	}
}
