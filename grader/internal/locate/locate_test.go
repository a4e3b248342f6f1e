package locate

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFollow(t *testing.T) {
	const aside = "/lab1-clocks-2026-10-10-1200"
	for name, c := range map[string]struct {
		report, folders string // the report was in a/out/lab
		path, want      string
		isOwn           bool
	}{
		"not moved":           {"a/out/lab", "a/class", "a/class", "a/class", true},
		"renamed":             {"a/out/new", "a/class", "a/class", "a/class", true},
		"inside":              {"a/out/new", "", "a/out/lab/db", "a/out/new/db", true},
		"moved together":      {"b/out/lab", "b/class", "a/class", "b/class", true},
		"copied together":     {"b/out/lab", "a/out/lab a/class b/class", "a/class", "b/class", true},
		"copied alone":        {"a/out/new", "a/out/lab a/class", "a/class", "a/class", false},
		"left behind":         {"b/out/lab", "class", "class", "class", false},
		"gone":                {"b/out/lab", "", "a/class", "a/class", false},
		"set aside":           {"a/out/lab" + aside, "a/out/lab/db", "a/out/lab/db", "a/out/lab/db", true},
		"set aside and moved": {"b/out/lab" + aside, "b/class", "a/class", "b/class", true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			for _, dir := range append(strings.Fields(c.folders), c.report) {
				require.NoError(t, os.MkdirAll(dir, 0o755))
			}
			now, isOwn := Since(Absolute("a/out/lab"), c.report).Follow(Absolute(c.path))
			require.Equal(t, Absolute(c.want), now)
			require.Equal(t, c.isOwn, isOwn)
		})
	}
}
