package lint_test

import (
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/course"
	"distlabs/labrpc/lint"
)

// The names of files limit them to systems as the go command defines it.
func TestNamesThatLimitAFile(t *testing.T) {
	for name, system := range map[string]string{
		"clock_windows.go":             "windows",
		"raft_js.go":                   "js",
		"raft_linux_arm64.go":          "arm64",
		"a.b_windows.go":               "",
		"windows.go":                   "",
		"my_windows_time.go":           "",
		"time_" + runtime.GOOS + ".go": runtime.GOOS,
	} {
		files := map[string][]byte{"lab1-clocks/" + name: []byte("package clocks\n")}
		found := lint.Check(course.Find("lab1-clocks"), files)
		if system == "" {
			require.Empty(t, found, name)
			continue
		}
		require.Len(t, found, 1, name)
		require.Equal(t, "OneSystem", found[0].Rule)
		require.True(t, found[0].Warning)
		require.Contains(t, found[0].Text, name+" only on "+system)
	}
}

func TestExplain(t *testing.T) {
	excluded := map[string][]byte{
		"lab/a_test.go":  []byte("package lab\nfunc later() {}\nfunc unused() {}\n"),
		"lab/t_plan9.go": []byte("package lab\ntype Box[T any] struct{}\nfunc (b *Box[T]) open() {}\n"),
		"lab/ignored.go": []byte("//go:build ignore\n\npackage lab\nvar limit = 1\n"),
		"lab/broken.go":  []byte("packag"),
	}
	for errors, want := range map[string]string{
		"lab/a.go:3:4: undefined: later": "lab/a_test.go declares later, but the file isn't compiled because " +
			"the grader uses its own tests",
		"lab/a.go:3:4: b.open undefined (type *Box[int] has no field or method open)": "lab/t_plan9.go " +
			"declares Box.open, but the file isn't compiled because its name limits it to plan9",
		"lab/a.go:3:4: undefined: limit": "lab/ignored.go declares limit, but the file isn't compiled because " +
			"its build constraint excludes it",
		"lab/a.go:3:4: undefined: other":                                               "",
		`lab/a.go:3:4: cannot use "undefined: later" (untyped string constant) as int`: "",
	} {
		lines := lint.Explain([]string{errors, errors}, excluded)
		if want == "" {
			require.Empty(t, lines, errors)
			continue
		}
		require.Len(t, lines, 1, errors)
		require.Contains(t, lines[0], want)
	}
}
