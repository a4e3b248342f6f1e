package explore

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/internal/work"
)

// needing returns a test whose runs violate a rule if these calls occur in this order. Random schedules
// never do. runs counts the runs.
func needing(runs *int, calls ...int64) *Test {
	fails := needs(calls...)
	return &Test{Nodes: 3, Run: func(strategy Strategy, _ uint64) Outcome {
		*runs++
		var steps []Step
		switch s := strategy.(type) {
		case *Script:
			steps = s.Steps
		case *Calm:
			steps = s.Steps
		}
		o := Outcome{Steps: steps, Events: int64(len(steps))}
		if _, failed, _ := fails(steps); failed {
			o.Rule, o.Violation = "InOrder", true
		}
		return o
	}}
}

// A process that continues a search makes the runs again that are not in the journal, and finds the same.
func TestSearch(t *testing.T) {
	runs, again := 0, 0
	journal := filepath.Join(t.TempDir(), "trials")
	s := Search{Test: needing(&runs, 17, 60, 199), Rule: "InOrder", Budget: 100_000, Journal: journal}
	next := s
	short, err := s.Shorten(schedule(200), 1)
	require.NoError(t, err)
	require.Equal(t, []int64{17, 60, 199}, callsOf(short.Steps))
	require.Equal(t, certain, short.Failed)
	require.Equal(t, certain, short.Repeated)
	require.Positive(t, runs)

	next.Test = needing(&again, 17, 60, 199)
	same, err := next.Shorten(schedule(200), 1)
	require.NoError(t, err)
	require.Equal(t, callsOf(short.Steps), callsOf(same.Steps))
	require.Zero(t, again, "the journal has all runs")
}

// A program that polls uses up the budget sooner, and its failure is still confirmed.
func TestSearchPaysForPolls(t *testing.T) {
	const budget = overdraft
	runs := 0
	test := needing(&runs, 17, 60, 199)
	run := test.Run
	test.Run = func(strategy Strategy, seed uint64) Outcome {
		work.Add(budget * workPerEvent)
		return run(strategy, seed)
	}
	s := Search{Test: test, Rule: "InOrder", Budget: budget}
	short, err := s.Shorten(schedule(200), 1)
	require.NoError(t, err)
	require.Equal(t, Replays, short.Failed)
	require.LessOrEqual(t, runs, 2+Replays)
}

// If the steps do not violate the rule again, the result says so.
func TestSearchWithoutResult(t *testing.T) {
	runs := 0
	s := Search{Test: needing(&runs, 300), Rule: "InOrder", Budget: 20_000}
	short, err := s.Shorten(schedule(20), 1)
	require.NoError(t, err)
	require.Zero(t, short.Failed)
	require.Positive(t, short.Repeated)
}

// A failure that is found at the end of a run has an earlier time. The steps after it do not matter.
func TestStepsUpToFailure(t *testing.T) {
	steps := []Step{
		{Kind: Deliver, At: 1 * time.Second},
		{Kind: Deliver, At: 2 * time.Second},
		{Kind: Deliver, At: 3 * time.Second},
	}
	require.Equal(t, steps[:2], UpTo(2*time.Second, steps))
	late := UpTo(2500*time.Millisecond, steps)
	require.Equal(t, steps[:2], late[:2])
	require.Equal(t, Step{Kind: Wait, At: 2500 * time.Millisecond, From: -1, To: -1}, late[2])
}

// A long failure is shortened itself if the budget allows, even if a random schedule violates the same rule.
func TestOwnFailureComesFirst(t *testing.T) {
	runs := 0
	test := needing(&runs, 17, 60, 199)
	replay := test.Run
	test.Run = func(strategy Strategy, seed uint64) Outcome {
		if _, isRandom := strategy.(*Walk); isRandom {
			t.Fatal("the search tried a random schedule")
		}
		return replay(strategy, seed)
	}
	s := Search{Test: test, Rule: "InOrder", Budget: 100_000}
	short, err := s.Shorten(schedule(200), 1)
	require.NoError(t, err)
	require.Equal(t, []int64{17, 60, 199}, callsOf(short.Steps))
}
