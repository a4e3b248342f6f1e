package ci

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestEachSkippedTestGetsOneLine(t *testing.T) {
	list := filepath.Join(t.TempDir(), "list")
	for _, c := range []struct{ name, list string }{{"first", list}, {"outside CI", ""}, {"second", list}} {
		t.Run(c.name, func(t *testing.T) {
			t.Setenv(listVariable, c.list)
			Skip(t, "it needs %s\nand here is some advice", "Linux")
			t.Error("the test continued")
		})
	}
	text, err := os.ReadFile(list)
	require.NoError(t, err)
	require.Equal(t, t.Name()+"/first, because it needs Linux\n"+t.Name()+"/second, because it needs Linux\n", string(text))
}

// A test of a sandbox that called t.Skip itself would be missing from CI's list.
func TestTheSandboxesSkipNoTestSilently(t *testing.T) {
	files, err := filepath.Glob("../sandbox/*_test.go")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	silentSkip := regexp.MustCompile(`.*\.Skip(f|Now)?\(.*`)
	for _, file := range append(files, "../labcheck/selftest_test.go") {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		require.Empty(t, silentSkip.FindString(strings.ReplaceAll(string(text), "ci.Skip(", "")), "%s: use ci.Skip", file)
	}
}
