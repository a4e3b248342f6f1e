package batch

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/disk"
	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc"
)

// The key of an outcome depends on the code of every package with which the grader builds and checks a submission.
func TestKeyHasImportedPackages(t *testing.T) {
	skipInMakeTest(t)
	course := runnertest.CopyOfToy(t)
	sumWith := func(name, text string) string {
		require.NoError(t, disk.Replace(course.Path(name), disk.FileMode, disk.Text([]byte(text))))
		sources, err := sourcesOf(t.Context(), course, &course.Labs[0])
		require.NoError(t, err)
		return sources.sum
	}
	const rewrites = "package source\n\nimport _ \"distlabs/labrpc/helper\"\n"
	first := sumWith("labrpc/source/pauses.go", "package source\n")
	second := sumWith("labrpc/source/pauses.go", rewrites)
	require.NotEqual(t, first, second, "package runner imports it")
	require.Equal(t, second, sumWith("labrpc/source/pauses.go", rewrites+"\n// A comment.\n"))
	require.Equal(t, second, sumWith("labrpc/source/pauses_test.go", "package source\n"))
	require.Equal(t, second, sumWith("grader/report/report.go", "package report\n"), "nothing imports it")
	require.NotEqual(t, second, sumWith("labrpc/helper/helper.go", "package helper\n"), "package source imports it")
}

// skipInMakeTest skips a test that takes seconds. It still runs with the short tests under the race detector.
func skipInMakeTest(t *testing.T) {
	t.Helper()
	if testing.Short() && !labrpc.RaceEnabled {
		t.Skip("takes seconds; make test-all runs it")
	}
}
