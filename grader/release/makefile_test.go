package release

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The README tells students to run make in a lab's folder, so a lab without a Makefile gets one like ours.
func TestEveryReleasedLabHasAMakefile(t *testing.T) {
	shipped, err := ReadPaths("../..", "lab1-clocks/Makefile")
	require.NoError(t, err)
	c := toy(t)
	files := released(t, c, Options{}).Files
	require.Equal(t, c.Tree["lab1-toy/Makefile"], files["lab1-toy/Makefile"])
	want := strings.ReplaceAll(string(shipped["lab1-clocks/Makefile"]), "lab1-clocks", "lab2-shop")
	require.Equal(t, want, string(files["lab2-shop/Makefile"]))
}

func TestTheChecksOfMakesInputAreReleased(t *testing.T) {
	shipped, err := ReadPaths("../..", inputChecks)
	require.NoError(t, err)
	c := toy(t)
	c.Tree[inputChecks] = shipped[inputChecks]
	text := string(released(t, c, Options{Labs: []string{"lab1-toy"}}).Files[inputChecks])
	require.Contains(t, text, "\ncheck_input =")
	require.NotContains(t, text, "grader/")
}
