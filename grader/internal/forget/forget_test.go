package forget

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/trial/trialtest"
)

// forget never deletes the course or the reports, even if somebody has graded such a folder as a submission.
func TestForgetKeepsTheCourse(t *testing.T) {
	course := trialtest.Toy(t)
	t.Chdir(t.TempDir())
	forget := eraser{Options: Options{Student: "ada", In: "out"}}
	require.True(t, forget.mayErase(course, "class/Dan Ro"))
	for _, path := range []string{
		".",
		course.Root,
		filepath.Dir(course.Root),
		course.Path("solutions/lab0-toy"),
		course.Path("lab0-toy"),
	} {
		require.False(t, forget.mayErase(course, path), path)
	}
}
