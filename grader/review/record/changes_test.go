package record

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
)

// Grading stops after Ada's first commit, which doesn't compile, and before her better one.
func TestStoppingBetweenCommitsChangesNoPoints(t *testing.T) {
	lab := markstest.Toy()
	score := func(rejection *marks.Rejection) *marks.Grade {
		return marks.Score(lab, marks.Submitted{Student: "ada"}, marks.Plan{Runs: 1}, nil, nil, rejection)
	}
	compare := func(earlier *Record, g *marks.Grade) *Record {
		r := &Record{Students: []*Student{{Name: "ada", Submission: Key(g)}}}
		r.Continue(earlier)
		r.Compare(earlier, lab, []*marks.Grade{g}, time.Now())
		return r
	}
	first, better := score(new(marks.Rejection)), score(new(marks.Rejection))
	better.Points = 10
	require.Len(t, compare(compare(nil, first), better).Changes, 1)

	first.Choice = &marks.Choice{Candidates: []marks.Candidate{{}, {Scores: score(nil)}}}
	require.Empty(t, compare(compare(nil, first), better).Changes)
}
