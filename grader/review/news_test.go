package review_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
	"distlabs/grader/review"
	"distlabs/grader/review/record"
)

// newsAfter decides about each grading, and returns what the last one prints. A grading has a letter for each of
// ada, ben and cleo: p if all tests pass, f if all fail, and ? if it was stopped before they ran.
func newsAfter(gradings string) string {
	lab := markstest.Toy()
	var past review.Past
	var briefing *review.Briefing
	for n, grading := range strings.Fields(gradings) {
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
			g := marks.Score(lab, marks.Submitted{Student: []string{"ada", "ben", "cleo"}[i]}, marks.Plan{Runs: 1}, nil, results, nil)
			grades = append(grades, g)
		}
		briefing = review.Decide(review.Facts{
			Past:      past,
			Now:       record.Inputs{}.Update(past.Was, lab, grades),
			Lab:       lab,
			Grades:    grades,
			At:        monday.AddDate(0, 0, n),
			IsStopped: strings.Contains(grading, "?"),
			Comment:   func(*marks.Grade) string { return "" },
		}).Brief(review.Feedback{})
		past = briefing.Past()
	}
	return strings.Join(briefing.GradingNews(), "\n")
}

func TestResumingListsTheChangesSinceTheLastFinishedGrading(t *testing.T) {
	for _, gradings := range []string{"?? p? pp", "pp ?? pp", "pp f? pp", "fp p? pp pp"} {
		require.NotContains(t, newsAfter(gradings), "changed", gradings)
	}
	for gradings, want := range map[string]string{
		"pf p? pp":    "ben: 0 points, now 10",
		"fp p? p? pp": "ada: 0 points, now 10",
		"p? pp pf":    "ben: 10 points, now 0",
		"pp pp? ppp":  "cleo: new in the report, with 10 points; cause: files",
	} {
		require.Contains(t, newsAfter(gradings), "for 1 student:\n  "+want, gradings)
	}
}

func TestAFirstGradingDoesNotMentionAnUpload(t *testing.T) {
	require.Equal(t, "1 student gets a zero: ben.", newsAfter("pf"))
}
