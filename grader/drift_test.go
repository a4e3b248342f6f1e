package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/release"
)

// The stubs and the reference must have the same exported declarations with the same doc
// comments. The reference must have a file for each stub, so that the grader's overlay
// replaces all of them.
func TestStubsAndSolutionsDeclareTheSame(t *testing.T) {
	course := courseOnDisk(t)
	require.NotEmpty(t, labs)
	for _, lab := range labs {
		t.Run(lab.Dir, func(t *testing.T) {
			found, err := course.Drift(release.Lab{Dir: lab.Dir})
			require.NoError(t, err)
			require.Empty(t, found)
		})
	}
}
