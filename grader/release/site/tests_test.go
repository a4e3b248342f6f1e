package site

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyReleasedTestsAreLinked(t *testing.T) {
	release := map[string][]byte{
		"README.md": []byte("# Course\n"),
		"handouts/lab0-toy.md": []byte("# Toy\n\nPass `TestAdds0A`, `TestHidden0A` and `TestMain`.\n\n" +
			"See [*`TestAdds0A`*](../README.md).\n"),
		"lab0-toy/toy_test.go": []byte("package toy\n\n// It adds.\nfunc TestAdds0A(t *testing.T) {}\n\n" +
			"func TestMain(m *testing.M) {}\n"),
	}
	site, err := Build(release, Course{Labs: []Lab{{Dir: "lab0-toy"}}})
	require.NoError(t, err)
	page := string(site["handouts/lab0-toy.html"])
	require.Regexp(t, `<code>TestAdds0A</code><a class="to-source" href="[^"]*toy_test.go.html#TestAdds0A"`, page)
	require.Equal(t, 1, strings.Count(page, `class="to-source"`))
}
