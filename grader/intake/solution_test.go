package intake

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
)

// The solution that a release has handed out is not graded in place of the student's files.
func TestHandedOutSolutionIsNotGraded(t *testing.T) {
	const solution = "reference/lab0-toy/counter.go"
	for _, want := range []string{"lab0-toy/counter.go", "work/lab0-toy/counter.go", "counter.go", solution} {
		dir := t.TempDir()
		intaketest.Write(t, dir, map[string]string{solution: "package toy\n\nfunc Add() {}\n", want: "package toy\n"})
		tree, _, err := At(dir).For(toy).Read(nil)
		require.NoError(t, err)
		require.Len(t, tree.Go, 1, want)
		require.Contains(t, tree.Go, want)
		require.Empty(t, tree.Warnings, want)
	}
}
