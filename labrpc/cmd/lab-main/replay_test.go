package main

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/internal/build"
	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/cmd/internal/terminal"
)

func TestReplayStopsAfterTwoSlowFailures(t *testing.T) {
	for _, c := range []struct {
		runs         string // "." passes slowly, "f" fails quickly and "S" fails slowly; the last one repeats
		jobs         int
		isExact      bool
		want, failed int
	}{
		{"S", 1, false, 2, 2},
		{"S", 16, false, 2, 2},
		{"S", 16, true, 20, 20},
		{"f", 16, false, 20, 20},
		{".", 16, false, 20, 0},
		{"S.", 16, false, 20, 1},
		{".S", 1, false, 3, 2},
		{".S", 16, false, 4, 3},
		{"..SS.", 16, false, 18, 2},
	} {
		var started atomic.Int32
		runOne := func(_ context.Context, number int) (*run.Outcome, error) {
			started.Add(1)
			kind := c.runs[min(number, len(c.runs))-1]
			o := &run.Outcome{Job: run.Job{Suite: new(build.Suite), Test: "TestA", Dir: t.TempDir()}}
			o.Rule = "Order"
			o.Passed = kind == '.'
			if kind != 'f' {
				o.Took = slowFailure
			}
			return o, nil
		}
		all := &comparison{failures: make(map[string]int)}
		plan := replayPlan{times: 20, jobs: c.jobs, isExact: c.isExact}
		require.NoError(t, all.collect(t.Context(), plan, new(terminal.Terminal).Bar(plan.times), runOne))
		require.EqualValues(t, c.want, started.Load(), c)
		require.Equal(t, c.want, all.runs, c)
		require.Equal(t, c.failed, all.failedRuns, c)

		var out strings.Builder
		err := all.print(sessionIn("", &out), nil)
		require.Equal(t, c.failed > 0, err != nil, c)
		require.Equal(t, c.want < plan.times, strings.Contains(out.String(), "-times 20"), c)
	}
}
