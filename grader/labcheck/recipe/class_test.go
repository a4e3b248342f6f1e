package recipe

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/runner/runnertest"
)

// A large class contains mutants and references, and all submissions are different.
func TestALargeClass(t *testing.T) {
	course := runnertest.Toy(t)
	lab := &course.Labs[0]
	mutants, err := Mutants(course, lab)
	require.NoError(t, err)
	dir := t.TempDir()
	require.NoError(t, FillClass(course, lab, dir, len(mutants)+2))
	sources, _, err := intake.Discover([]string{dir}, lab.Dirs())
	require.NoError(t, err)
	require.Len(t, sources, len(mutants)+2)
	seen := make(map[string]bool)
	for _, h := range sources {
		sub, err := course.Read(h, lab)
		require.NoError(t, err)
		text := fmt.Sprint(sub.Files)
		require.False(t, seen[text], h.Student)
		seen[text] = true
	}
}
