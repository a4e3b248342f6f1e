package simtest_test

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/result"
)

// If a test has several runs, the result and the diagram are those of its first failure.
func TestLaterRunsKeepTheFilesOfTheFirstFailure(t *testing.T) {
	p := start(t, "^TestFailsTwiceAndPasses$")
	require.Equal(t, "First", p.result(t).Failure.Rule)
	diagram, err := os.ReadFile(p.file(t, result.HTMLFile))
	require.NoError(t, err)
	require.Contains(t, string(diagram), "<b>First at ")
	require.Contains(t, p.out, "the second scenario has failed")
}
