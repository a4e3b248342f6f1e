package cli

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/grading"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/report/reporttest"
)

// fourRuns is how the made-up runs of these tests were made.
var fourRuns = marks.Plan{Runs: 4, Salt: "test"}

// gradeFor makes up a grade of the toy lab, in which the last run of each of the named tests failed.
func gradeFor(lab *marks.Lab, student, path string, failed ...string) *marks.Grade {
	results := make(marks.Results)
	for test := range lab.Tests() {
		for run := range fourRuns.RunsOf(test) {
			o := marks.Outcome{Test: test.Name, RunConfig: fourRuns.Config(lab, test, run)}
			if run == 3 && slices.Contains(failed, test.Name) {
				o.Fail(marks.Failure{Cause: marks.CauseViolation, Rule: "Counts", Text: "it does not count"})
			}
			results[test.Name] = append(results[test.Name], o)
		}
	}
	grade := marks.Score(lab, marks.Submitted{Student: student}, fourRuns, nil, results, nil)
	grade.HandIn = path
	grade.AddCommands()
	return grade
}

// reportIn returns an empty report on a lab.
func reportIn(out string, lab *marks.Lab) *report.Report {
	return &report.Report{
		Out: out, Lab: lab, Disclosure: &report.Disclosure{Lab: lab},
		When: time.Date(2026, 1, 2, 3, 4, 0, 0, time.UTC),
		Plan: marks.Plan{Runs: 1},
	}
}

// writeClass writes the files about a class without a roster.
func writeClass(r *report.Report, grades []*marks.Grade) error {
	_, err := reporttest.Grade(r, r.Out, r.Lab, nil, grades)
	return err
}

// reportOn writes a report on results, and returns its folder.
func reportOn(t *testing.T, lab *marks.Lab, grades ...*marks.Grade) string {
	t.Helper()
	r := reportIn(t.TempDir(), lab)
	for _, c := range grades {
		require.NoError(t, r.Student(c))
	}
	require.NoError(t, writeClass(r, grades))
	return r.Out
}

// reportWithState writes a report with the options of its grading.
func reportWithState(t *testing.T, lab *marks.Lab, grades ...*marks.Grade) string {
	t.Helper()
	out := reportOn(t, lab, grades...)
	require.NoError(t, stateOf(out, lab).Write())
	return out
}

func stateOf(out string, lab *marks.Lab) grading.State {
	return grading.State{
		Options: grading.Options{Out: out, Lab: lab.Dir, Runs: 4, Salt: "test"},
		LeftOut: []string{"essay.pdf is no archive"},
		When:    time.Date(2026, 1, 2, 3, 4, 0, 0, time.UTC),
	}
}
