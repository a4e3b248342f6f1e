package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/support/testrun"
	"distlabs/labrpc/simtest"
)

// ranFor returns the outcome of a test that has passed in this processor time.
func ranFor(test string, used time.Duration) *outcome {
	return &outcome{job: job{test: test}, Record: testrun.Record{Used: used}, best: new(simtest.Result), passed: true}
}

func TestPlanSeries(t *testing.T) {
	const ms = time.Millisecond
	skipped, plain := ranFor("TestSkipped", ms), ranFor("TestWithoutNetwork", ms)
	skipped.skipped = true
	plain.best = nil
	slow, quick, huge := ranFor("TestSlow", 100*ms), ranFor("TestQuick", 10*ms), ranFor("TestHuge", time.Minute)
	ran := []*outcome{slow, quick, skipped, plain, huge}
	want := []series{{test: "TestSlow", seeds: 5}, {test: "TestQuick", seeds: mostSeeds}, {test: "TestHuge", seeds: 1}}
	require.Equal(t, want, planSeries(ran, 1200*ms))
}

// TestWithSeedSeven is for the next test, which selects a mistake. The test binary starts itself.
func TestWithSeedSeven(t *testing.T) {
	simtest.Run(t, simtest.Options{Lab: "lab0-seeds", Nodes: 1}, func(w *simtest.World) {
		if w.Seed() != 7 {
			return
		}
		switch os.Getenv("MISTAKE") {
		case "violation":
			w.Failf("Agreement", "the seed is 7")
		case "panic":
			go panic("the seed is 7")
			w.Sleep(time.Second)
		case "once":
			if os.Mkdir("failed", 0o777) == nil {
				w.Failf("Agreement", "the folder is empty")
			}
		}
	})
}

func TestOtherSeeds(t *testing.T) {
	program, err := os.Executable()
	require.NoError(t, err)
	for mistake, want := range map[string]string{
		"none":      "",
		"violation": "Agreement violated at 0.000s: the seed is 7",
		"panic":     "Panic: the seed is 7",
		"once":      "the folder is empty\n      The same seed did not fail again.",
	} {
		t.Run(mistake, func(t *testing.T) {
			dir := t.TempDir()
			var out strings.Builder
			c := testCommand{
				session: session{out: &out},
				lab:     lab{name: "lab0-seeds", root: dir, dir: dir, out: filepath.Join(dir, "out"), self: "lab"},
				runs:    runOptions{jobs: 1, limit: time.Minute},
				bin:     &binary{path: program, dir: dir, env: []string{"MISTAKE=" + mistake}},
				ran:     []*outcome{ranFor("TestWithSeedSeven", time.Millisecond)},
			}
			err := c.trySeeds(t.Context())
			if want == "" {
				require.NoError(t, err)
				require.Equal(t, []string{"other seeds: 20 runs of 1 test passed"}, c.summary.lines)
				return
			}
			require.ErrorIs(t, err, errFailed, out.String())
			require.Contains(t, out.String(), want)
			require.Contains(t, out.String(), "reproduce:  lab replay lab0-seeds TestWithSeedSeven -seed 7\n")
			require.Equal(t, []string{"other seeds: TestWithSeedSeven failed with seed 7"}, c.summary.lines)
		})
	}
}
