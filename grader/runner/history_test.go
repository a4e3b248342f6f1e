package runner

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/intake/intaketest"
)

func TestOnlyGradedFilesChangeTheDate(t *testing.T) {
	course := toyCourse(t)
	lab := course.Labs[0]
	lab.Given = []string{"given.go"}
	w := intaketest.NewWork(t)
	const work = "package toy\r\n\nvar mine int\n"
	first := w.Commit(1, map[string]string{"lab0-toy/greet.go": work})
	converted := w.Commit(2, map[string]string{"lab0-toy/greet.go": strings.ReplaceAll(work, "\r", "")})
	w.Commit(3, map[string]string{
		"lab0-toy/scratch.go":     "//go:build ignore\n\npackage main\n",
		"lab0-toy/greet_plan9.go": "package toy\n",
		"lab0-toy/greet (1).go":   strings.ReplaceAll(work, "\r", ""),
		"lab0-toy/given.go":       "package toy\n",
		"old/lab0-toy/greet.go":   "package toy // old\n",
	})
	past := course.Inspect(intake.At(w.Dir), &lab).History
	require.Equal(t, first, past.Since.ID)
	require.Equal(t, past.Graph.Find(first).Work, past.Graph[0].Work)
	require.Equal(t, past.Graph.Find(first).Version, past.Graph.Find(converted).Version)
	require.False(t, past.Graph.Find(converted).HasWork)
}

// If all work came after the closing time, an earlier commit with only stubs is graded.
func TestLateWorkOnTheGradedBranchIsNotMisplaced(t *testing.T) {
	course := toyCourse(t)
	stubs, err := course.StubsOf(&course.Labs[0])
	require.NoError(t, err)
	w := intaketest.NewWork(t)
	h := intake.At(w.Dir)
	h.Revision.Name = w.Commit(1, map[string]string{"lab0-toy/greet.go": string(stubs["greet.go"])})
	w.Commit(20, map[string]string{"lab0-toy/greet.go": "package toy // mine\n"})
	require.Equal(t, []string{"counter.go was not submitted"}, course.Inspect(h, &course.Labs[0]).Warnings)
}
