package release

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"
)

// Students are told to run make in a lab's folder only if there is a Makefile.
func TestMakeIsPromisedOnlyWhereItWorks(t *testing.T) {
	shipped, err := ReadPaths("../..", "Makefile")
	require.NoError(t, err)
	c := toy(t)
	c.Tree["Makefile"] = shipped["Makefile"]
	promises := func(labs ...string) (readme, help bool) {
		files := released(t, c, Options{Labs: labs}).Files
		require.Contains(t, string(files["README.md"]), "`make test LAB=lab1-toy PART=1A` in the top-level folder")
		return bytes.Contains(files["README.md"], []byte("PART=1A` in the lab's folder")),
			bytes.Contains(files["Makefile"], []byte("you can leave out LAB"))
	}
	readme, help := promises("lab1-toy")
	require.True(t, readme && help)
	readme, help = promises("lab1-toy", "lab2-shop")
	require.True(t, readme && !help, "only the first lab has a Makefile")
	delete(c.Tree, "lab1-toy/Makefile")
	readme, help = promises("lab1-toy")
	require.False(t, readme || help)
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
