package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
)

func TestOwnLabsAreSortedIntoTheTable(t *testing.T) {
	table := []marks.Lab{{Dir: "lab1-a"}, {Dir: "lab5-b"}}
	for _, dir := range []string{"lab0-first", "lab10-last", "lab6-ours"} { // the order of their init functions
		var err error
		table, err = withLab(table, marks.Lab{Dir: dir}, dir+".go")
		require.NoError(t, err)
	}
	want := []marks.Lab{{Dir: "lab0-first"}, {Dir: "lab1-a"}, {Dir: "lab5-b"}, {Dir: "lab6-ours"}, {Dir: "lab10-last"}}
	require.Equal(t, want, table)
}

func TestMisplacedOwnLabsAreRefused(t *testing.T) {
	for _, tc := range []struct{ dir, file, want string }{
		{"lab6-ours", "ours.go", "grader/lab6-ours.go"},
		{"lab6_ours", "lab6_ours.go", `"lab6_ours"`},
		{"lab1-a", "lab1-a.go", "already exists"},
	} {
		_, err := withLab([]marks.Lab{{Dir: "lab1-a"}}, marks.Lab{Dir: tc.dir}, tc.file)
		require.ErrorContains(t, err, tc.want)
	}
}
