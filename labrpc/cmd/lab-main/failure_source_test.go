package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/result"
)

func TestSourceOfAFailure(t *testing.T) {
	l := lab{name: "lab0-toy", root: t.TempDir()}
	l.dir = filepath.Join(l.root, l.name)
	for name, code := range map[string]string{
		"lab0-toy/toy_test.go": "package toy\r\n\r\n// A node joins.\r\n//\r\n// In run 2, it leaves.\r\n" +
			"func TestPublic0A(t *testing.T) {}\r\n",
		"grader/hidden/lab0-toy/toy_test.go": "package toy\n\n// A secret.\nfunc TestHidden0A(t *testing.T) {}\n",
	} {
		file := filepath.Join(l.root, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o777))
		require.NoError(t, os.WriteFile(file, []byte(code), 0o666))
	}
	sourceOf := func(test string, r *result.Result) (string, []string) {
		o := outcome{job: job{lab: l, test: test}, best: r, isRecorded: r != nil}
		place, comment := o.source()
		return filepath.ToSlash(place), comment
	}
	for want, r := range map[string]*result.Result{
		"lab0-toy/toy_test.go:6":                      nil, // the process has died
		"lab0-toy/toy_test.go:7":                      {Run: 1, Place: "toy_test.go:7"},
		"lab0-toy/toy_test.go:9 (run 2 of this test)": {Run: 2, Place: "toy_test.go:9"},
		`lab0-toy/toy_test.go:8 (subtest "slow")`:     {Run: 1, Place: "toy_test.go:8", Test: "TestPublic0A/slow"},
		"lab0-toy/toy_test.go:6 (run 3 of this test)": {Run: 3, Place: "secret_test.go:31"},
	} {
		place, comment := sourceOf("TestPublic0A", r)
		require.Equal(t, want, place)
		require.Equal(t, []string{"A node joins.", "In run 2, it leaves.\n"}, comment)
	}

	place, comment := sourceOf("TestHidden0A", &result.Result{Run: 2, Place: "toy_test.go:4"})
	require.Empty(t, place, "a public file has the same name")
	require.Empty(t, comment)
}
