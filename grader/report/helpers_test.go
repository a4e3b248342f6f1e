package report

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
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

// write writes the files about a class, like a grading. The roster may be nil.
func write(t *testing.T, r *Report, roster *record.Roster, grades []*marks.Grade) *review.Briefing {
	t.Helper()
	briefing, err := reporttest.Grade(r, r.Out, r.Lab, roster, grades)
	require.NoError(t, err)
	return briefing
}

// withResults returns the report on a first grading, without writing it. The roster may be nil.
func withResults(r *Report, roster *record.Roster, grades []*marks.Grade) *classReport {
	now := record.Inputs{Roster: roster}.Update(nil, r.Lab, grades)
	return newClassReport(r, nil, review.Decide(review.Facts{Now: now, Lab: r.Lab, Grades: grades, Comment: r.Policy().Comment}))
}

// graded writes the report of an export. passed has the tests that each student or group passes.
func graded(t *testing.T, r *Report, roster *record.Roster, export string, passed map[string][]string) *review.Briefing {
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
	briefing := write(t, r, roster, grades)
	reporttest.MoodleTakes(t, readFile(t, r.Out, "moodle.csv"))
	return briefing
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
