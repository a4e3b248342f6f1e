package main

import (
	"context"
	"io"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/result"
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
		run := func(_ context.Context, number int) (*outcome, error) {
			started.Add(1)
			kind := c.runs[min(number, len(c.runs))-1]
			o := failed("TestA", result.Failure{Cause: result.Violation, Rule: "Order"}, "Order violated")
			o.job.dir = t.TempDir()
			o.passed = kind == '.'
			if kind != 'f' {
				o.Took = slowFailure
			}
			return o, nil
		}
		all := &comparison{failures: make(map[string]int)}
		plan := replayPlan{times: 20, jobs: c.jobs, isExact: c.isExact}
		require.NoError(t, all.collect(t.Context(), plan, session{out: io.Discard}.bar(plan.times), run))
		require.EqualValues(t, c.want, started.Load(), c)
		require.Equal(t, c.want, all.runs, c)
		require.Equal(t, c.failed, all.failedRuns, c)

		var out strings.Builder
		err := all.print(session{out: &out, failures: new(failures)}, nil)
		require.Equal(t, c.failed > 0, err != nil, c)
		require.Equal(t, c.want < plan.times, strings.Contains(out.String(), "-times 20"), c)
	}
}
