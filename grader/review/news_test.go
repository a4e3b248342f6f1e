package review_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
	"distlabs/grader/report"
	"distlabs/grader/review"
)

// newsAfter writes a report for each grading, and returns what the last one prints. A grading has a letter for each of
// ada, ben and cleo: p if all tests pass, f if all fail, and ? if it was stopped before they ran.
func newsAfter(t *testing.T, gradings string) string {
	lab, out := markstest.Toy(), t.TempDir()
	var r *report.Report
	for grading := range strings.FieldsSeq(gradings) {
		r = report.New(report.Report{
			Review: review.Review{Out: out, Lab: lab, Stopped: strings.Contains(grading, "?")},
			Plan:   marks.Plan{Runs: 1},
		})
		var grades []*marks.Grade
		for i, letter := range grading {
			var o marks.Outcome
			if letter == 'f' {
				o.Fail(marks.Failure{Cause: marks.CauseViolation, Rule: "Counts"})
			}
			results := make(marks.Results)
			for test := range lab.Tests() {
				if letter != '?' {
					results[test.Name] = []marks.Outcome{o}
				}
			}
			g := marks.Score(lab, marks.Submitted{Student: []string{"ada", "ben", "cleo"}[i]}, r.Plan, nil, results, nil)
			require.NoError(t, r.Student(g))
			grades = append(grades, g)
		}
		require.NoError(t, r.Write(grades))
	}
	return strings.Join(r.News(), "\n")
}

func TestResumingListsTheChangesSinceTheLastFinishedGrading(t *testing.T) {
	for _, gradings := range []string{"?? p? pp", "pp ?? pp", "pp f? pp", "fp p? pp pp"} {
		require.NotContains(t, newsAfter(t, gradings), "changed", gradings)
	}
	for gradings, want := range map[string]string{
		"pf p? pp":    "ben: 0 points, now 10",
		"fp p? p? pp": "ada: 0 points, now 10",
		"p? pp pf":    "ben: 10 points, now 0",
		"pp pp? ppp":  "cleo: new in the report, with 10 points; cause: files",
	} {
		require.Contains(t, newsAfter(t, gradings), "for 1 student:\n  "+want, gradings)
	}
}

func TestAFirstGradingDoesNotMentionAnUpload(t *testing.T) {
	require.Equal(t, "1 student gets a zero: ben.", newsAfter(t, "pf"))
}
