package grading

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
)

// Corrected files are as late as the submission that they replace, on both the student's own Raft and ours.
func TestACorrectionKeepsTheLatePenalty(t *testing.T) {
	old := &marks.Grade{Lateness: &marks.Lateness{Late: true, Cost: 2}}
	corrected := &marks.Grade{Other: new(marks.Grade)}
	takeOver(corrected, old)
	require.Equal(t, old.Lateness, corrected.Lateness)
	require.Equal(t, old.Lateness, corrected.Other.Lateness)
}
