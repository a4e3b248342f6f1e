package review_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/report/reporttest"
	"distlabs/grader/review"
	"distlabs/grader/review/record"
)

// importedLab has 60 points like lab 5, and 6 bonus points.
func importedLab() *marks.Lab {
	return &marks.Lab{Dir: "lab0-toy", Title: "Lab 0: a toy", Parts: []marks.Part{
		{
			Name:  "0A",
			Title: "counting",
			Tests: []marks.Test{{Name: "TestCounts0A", Points: 45}, {Name: "TestTwice0A", Points: 15}},
		},
		{Name: "0B", Title: "greeting", Bonus: true, Tests: []marks.Test{{Name: "TestGreets0B", Points: 6}}},
	}}
}

// A folder holds the report on importedLab.
type folder struct {
	report.Report
	*review.Briefing // of the last write

	roster     *record.Roster
	isComplete bool
}

func newFolder(t *testing.T, roster *record.Roster) *folder {
	return &folder{Out: t.TempDir(), Lab: importedLab(), roster: roster}
}

func (r *folder) write(t *testing.T, grades []*marks.Grade) {
	f, err := reporttest.Facts(r.Out, r.Lab, record.Inputs{Roster: r.roster}, grades)
	require.NoError(t, err)
	f.IsComplete = r.isComplete
	r.Briefing, err = reporttest.Write(&r.Report, f)
	require.NoError(t, err)
}

// graded writes the report of an export. passed has the tests that each student or group passes.
func graded(t *testing.T, r *folder, export string, passed map[string][]string) []*marks.Grade {
	t.Helper()
	found, leftOut, err := intake.Discover([]string{export}, r.Lab.Dirs())
	require.NoError(t, err)
	require.Empty(t, leftOut)
	require.Len(t, found, len(passed))
	var grades []*marks.Grade
	for _, h := range found {
		results := make(marks.Results)
		for test := range r.Lab.Tests() {
			results[test.Name] = []marks.Outcome{{Verdict: marks.Fail}}
		}
		for _, test := range passed[h.Student] {
			results[test] = []marks.Outcome{{Verdict: marks.Pass}}
		}
		g := marks.Score(r.Lab, marks.Submitted{Student: h.Student}, marks.Plan{Runs: 1}, nil, results, nil)
		g.ID = h.ID
		g.Canvas = h.Canvas
		g.People = h.People
		g.Uploads = h.Uploads()
		if strings.HasPrefix(h.Student, "late") {
			g.BeLate(&marks.Lateness{Late: true, Cost: 10})
		}
		require.NoError(t, r.Student(g))
		grades = append(grades, g)
	}
	r.write(t, grades)
	reporttest.MoodleTakes(t, readFile(t, r.Out, "moodle.csv"))
	return grades
}

func readFile(t *testing.T, path ...string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(path...))
	require.NoError(t, err)
	return string(text)
}

func readRoster(t *testing.T, text string) *record.Roster {
	t.Helper()
	file := filepath.Join(t.TempDir(), "roster.csv")
	require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
	r, err := record.ReadRoster(file)
	require.NoError(t, err)
	return r
}
