package runner

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/fault"
)

func TestWhyNotStarted(t *testing.T) {
	const program = "/bin/sh"
	loader := loaderOf(program)
	if loader == "" {
		t.Skip("needs a dynamically linked ELF program")
	}
	require.FileExists(t, loader)
	why := func(binary, stderr string) string {
		return whyNotStarted(&Ending{Stderr: stderr, binary: binary})
	}
	for _, stderr := range []string{
		"bwrap: execvp /bin/sh: No such file or directory\n",
		fault.NotCreated + "no such file or directory\n",
	} {
		require.Contains(t, why(program, stderr), loader)
		require.Contains(t, why(program, stderr), "export CC=")
		require.NotContains(t, why("deleted.test", stderr), "CC=")
	}
	require.NotContains(t, why(program, "bwrap: Can't find source path /x: No such file or directory\n"), "CC=")
}

// A compiler that fails only in the sandbox must not cost points.
func TestCCompilersFault(t *testing.T) {
	const failed = "# runtime/cgo\nsccache: error: Server startup failed\n"
	course := toyCourse(t)
	require.Regexp(t, "sccache.*export CC=", course.cCompilersFault(t.Context(), failed, true))
	require.Empty(t, course.cCompilersFault(t.Context(), "# toy\na.go:1:1: cannot use `\n"+failed+"`", false))
}
