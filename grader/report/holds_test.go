package report

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/handin"
	"distlabs/grader/internal/choose"
	"distlabs/grader/internal/commits"
	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
)

func TestAnUnclearExtensionHoldsBackARepository(t *testing.T) {
	r := &Report{Lab: markstest.Toy()}
	perfect := toyGrade(r.Lab, "ada", nil)
	today := result{deadline: handin.Deadline{Open: "the date cannot be read"}}
	require.Equal(t, noCause, r.holdOf(perfect, today).cause, "it isn't a repository")
	today.submission.ReadAt = time.Now()
	require.Equal(t, unclearExtension, r.holdOf(perfect, today).cause)

	flawed := toyGrade(r.Lab, "ada", map[string]marks.Failure{"TestGreets0B": violationOf("Greets")})
	for g, want := range map[*marks.Grade]cause{perfect: noCause, flawed: unclearExtension} {
		g.Choice = &marks.Choice{
			Candidates: []marks.Candidate{{Scores: choose.ScoresOf(g)}},
			Doubts:     []commits.Doubt{{Kind: commits.Extension}},
		}
		require.Equal(t, want, r.holdOf(g, result{}).cause)
	}
}
