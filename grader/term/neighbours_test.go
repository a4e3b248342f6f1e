package term

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/grading"
	"distlabs/grader/review/record"
)

// Grading an old lab again doesn't make its report more relevant than a later lab's.
func TestOrderOfNeighbours(t *testing.T) {
	course := newCourse(t, "labs: {lab0-toy: {}, lab1-till: {}}")
	writeReport(t, course, stateOf("out/toy", "lab0-toy", day(9)))
	writeReport(t, course, stateOf("out/till-a", "lab1-till", day(2), "1A"))
	writeReport(t, course, stateOf("out/till-b/old", "lab1-till", day(1), "1B"))
	writeReport(t, course, stateOf("elsewhere/till", "lab1-till", day(3)))
	var dirs []string
	for _, n := range Neighbours(&grading.Options{Out: "out/till-b", Lab: "lab1-till", Parts: []string{"1B"}}, record.Cohort{}) {
		dirs = append(dirs, filepath.ToSlash(n.Out))
	}
	require.Equal(t, []string{"out/till-b/old", "out/till-a", "out/toy"}, dirs)
}

func TestALinkIsNoSecondFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.MkdirAll("out/toy", 0o777))
	if err := os.Symlink("toy", "out/latest"); err != nil {
		t.Skip("this account can't create links:", err)
	}
	require.Equal(t, []string{filepath.Join("out", "toy"), "out"}, Folders())
}
