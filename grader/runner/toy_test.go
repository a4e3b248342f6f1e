package runner

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks/markstest"
)

// toyCourse returns the course in testdata. It has a lab of two files, and one that builds on it.
func toyCourse(t *testing.T) *Course {
	t.Helper()
	root, err := filepath.Abs("../testdata/course")
	require.NoError(t, err)
	return &Course{Root: root, Labs: markstest.Toys(), Main: "toycourse/sim"}
}
