package cli

import (
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/runnertest"
	"distlabs/grader/sandbox"
)

// If no sandbox works, submissions are run only with -unsafe.
func TestNoSandboxNoGrading(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	course := runnertest.Toy(t)
	lab := &course.Labs[0]
	o := parseCommand[gradeCommand](t, "grade", "-lab", lab.Dir, "-sandbox", "bubblewrap", "class")
	var none *sandbox.Unavailable
	require.ErrorAs(t, o.confine(t.Context(), course, lab), &none)
	want := sandbox.NotInstalled
	if runtime.GOOS != "linux" {
		want = sandbox.NotLinux
	}
	require.Equal(t, want, none.Cause)
	o = parseCommand[gradeCommand](t, "grade", "-lab", lab.Dir, "-sandbox", "bubblewrap", "-unsafe", "class")
	require.NoError(t, o.confine(t.Context(), course, lab))
	require.Nil(t, course.Sandbox)
}
