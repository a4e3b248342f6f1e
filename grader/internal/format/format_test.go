package format

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSlugIsSafeAsAFolder(t *testing.T) {
	for name, want := range map[string]string{
		"ada":               "ada",
		"../../etc":         "_.._etc",
		"..":                "student",
		"Zoë <b>":           "Zoë__b_",
		"Zoe\u0308":         "Zoë",
		"李示例":               "李示例",
		"a/b\\c":            "a_b_c",
		"members.json":      "members.json_",
		".hidden":           "hidden",
		"lab1_ada-2.backup": "lab1_ada-2.backup",
	} {
		require.Equal(t, want, Slug(name), name)
	}
}

func TestWhetherTheGraderIsInstalled(t *testing.T) {
	prefix := t.TempDir()
	for _, dir := range []string{"bin", "share/distlabs"} {
		require.NoError(t, os.MkdirAll(filepath.Join(prefix, dir), 0o755))
	}
	require.True(t, installed(filepath.Join(prefix, "bin", "grader")))
	require.False(t, installed(filepath.Join(prefix, "grader")))
}

func TestList(t *testing.T) {
	items := []string{"a", "b", "c", "d"}
	for n, want := range []string{"", "a", "a, b", "a, b and 1 more", "a, b and 2 more"} {
		require.Equal(t, want, List(items[:n], 2))
	}
	require.Equal(t, []string{"a", "b", "c", "d"}, items, "List changed its argument")
}
