package main

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/testrun"
)

// ranFor returns the outcome of a test that has passed in this processor time.
func ranFor(test string, used time.Duration) *run.Outcome {
	return &run.Outcome{Job: run.Job{Test: test}, Record: testrun.Record{Used: used}, Best: new(result.Result), Passed: true}
}

func TestPlanSeries(t *testing.T) {
	const ms = time.Millisecond
	skipped, plain := ranFor("TestSkipped", ms), ranFor("TestWithoutNetwork", ms)
	skipped.Skipped = true
	plain.Best = nil
	slow, quick, huge := ranFor("TestSlow", 100*ms), ranFor("TestQuick", 10*ms), ranFor("TestHuge", time.Minute)
	ran := []*run.Outcome{slow, quick, skipped, plain, huge}
	want := []series{{test: "TestSlow", seeds: 5}, {test: "TestQuick", seeds: maxSeeds}, {test: "TestHuge", seeds: 1}}
	require.Equal(t, want, planSeries(ran, 1200*ms))
}

func TestGeneratedTestsHaveTheirOwnTime(t *testing.T) {
	ran := []*run.Outcome{
		ranFor("TestSlow", 100*time.Millisecond),
		ranFor("TestFurtherGenerated4A", 500*time.Millisecond),
		ranFor("TestFurtherGenerated4B", generatedTime/3),
		ranFor("TestFurtherGeneratedWithPauses4A", 500*time.Millisecond),
	}
	want := []series{
		{test: "TestSlow", seeds: 5},
		{test: "TestFurtherGenerated4A", seeds: maxSeeds},
		{test: "TestFurtherGenerated4B", seeds: 3},
		{test: "TestFurtherGeneratedWithPauses4A", seeds: 1},
	}
	require.Equal(t, want, planSeries(ran, time.Second))
}
