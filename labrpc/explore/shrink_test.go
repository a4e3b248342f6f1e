package explore

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// needs returns a Trial that fails if the calls occur in the schedule in this order. Each
// trial costs 1.
func needs(calls ...int64) Trial {
	return func(steps []Step) ([]Step, bool, int) {
		rest := calls
		for _, s := range steps {
			if len(rest) > 0 && s.Call == rest[0] {
				rest = rest[1:]
			}
		}
		return steps, len(rest) == 0, 1
	}
}

func schedule(length int) (steps []Step) {
	for i := range length {
		at := time.Duration(i) * time.Second
		steps = append(steps, Step{Kind: Deliver, At: at, From: i % 3, To: (i + 1) % 3, Call: int64(i + 1)})
	}
	return steps
}

func callsOf(steps []Step) (calls []int64) {
	for _, s := range steps {
		calls = append(calls, s.Call)
	}
	return calls
}

// Only the necessary steps remain, without long pauses between them.
func TestShrink(t *testing.T) {
	steps := schedule(200)
	short := Shrink(steps, 10_000, needs(17, 60, 199))
	require.Equal(t, []int64{17, 60, 199}, callsOf(short))
	require.Less(t, short[2].At, time.Second)
	require.Equal(t, schedule(200), steps, "the argument stays as it was")
}

// The search ends when the budget is used up. What it has found by then still fails.
func TestShrinkWithinItsBudget(t *testing.T) {
	trials := 0
	fails := needs(17, 60, 199)
	short := Shrink(schedule(200), 5, func(steps []Step) ([]Step, bool, int) {
		trials++
		return fails(steps)
	})
	require.Equal(t, 5, trials)
	_, ok, _ := fails(short)
	require.True(t, ok)
}

// A reply that may arrive earlier is moved to its request.
func TestRepliesFollowTheirRequests(t *testing.T) {
	steps := []Step{
		{Kind: Deliver, At: 1, From: 0, To: 1, Call: 1},
		{Kind: Deliver, At: 2, From: 0, To: 2, Call: 2},
		{Kind: Deliver, At: 3, From: 1, To: 0, Call: 1, Reply: true},
	}
	short := Shrink(steps, 100, func(s []Step) ([]Step, bool, int) { return s, len(s) == 3, 1 })
	require.Equal(t, []int64{1, 1, 2}, callsOf(short))
	require.True(t, slices.IsSortedFunc(short, func(a, b Step) int { return int(a.At - b.At) }))
}

// Unusual characters remain in a value only if the failure needs them.
func TestValuesBecomePlain(t *testing.T) {
	steps := []Step{{Kind: Act, Method: "call", Arg: `Put(x, "\x00\näß0.3;") by client 1`}}
	short := Shrink(steps, 100, func(s []Step) ([]Step, bool, int) { return s, true, 1 })
	require.Equal(t, `Put(x, "0.3;") by client 1`, short[0].Arg)
	short = Shrink(steps, 100, func(s []Step) ([]Step, bool, int) { return s, s[0].Arg == steps[0].Arg, 1 })
	require.Equal(t, steps, short)
}
