package failure

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/internal/build"
	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/result"
)

func TestSourceOfAFailure(t *testing.T) {
	l := lab.Lab{Name: "lab0-toy", Root: t.TempDir()}
	l.Dir = filepath.Join(l.Root, l.Name)
	for name, code := range map[string]string{
		"lab0-toy/toy_test.go": "package toy\r\n\r\n// A node joins.\r\n//\r\n// In run 2, it leaves.\r\n" +
			"func TestPublic0A(t *testing.T) {}\r\n",
		"grader/hidden/lab0-toy/toy_test.go": "package toy\n\n// A secret.\nfunc TestHidden0A(t *testing.T) {}\n",
	} {
		file := filepath.Join(l.Root, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o777))
		require.NoError(t, os.WriteFile(file, []byte(code), 0o666))
	}
	sourceFor := func(test string, r *result.Result) (string, []string) {
		o := &run.Outcome{Job: run.Job{Suite: &build.Suite{Lab: l}, Test: test}, Best: r, IsRecorded: r != nil}
		place, comment := sourceOf(o)
		return filepath.ToSlash(place), comment
	}
	for want, r := range map[string]*result.Result{
		"lab0-toy/toy_test.go:6":                      nil, // the process has died
		"lab0-toy/toy_test.go:7":                      {Run: 1, Place: "toy_test.go:7"},
		"lab0-toy/toy_test.go:9 (run 2 of this test)": {Run: 2, Place: "toy_test.go:9"},
		`lab0-toy/toy_test.go:8 (subtest "slow")`:     {Run: 1, Place: "toy_test.go:8", Test: "TestPublic0A/slow"},
		"lab0-toy/toy_test.go:6 (run 3 of this test)": {Run: 3, Place: "secret_test.go:31"},
	} {
		place, comment := sourceFor("TestPublic0A", r)
		require.Equal(t, want, place)
		require.Equal(t, []string{"A node joins.", "In run 2, it leaves.\n"}, comment)
	}

	place, comment := sourceFor("TestHidden0A", &result.Result{Run: 2, Place: "toy_test.go:4"})
	require.Empty(t, place, "a public file has the same name")
	require.Empty(t, comment)
}
