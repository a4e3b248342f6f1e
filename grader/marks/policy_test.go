package marks

import (
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// runsThat returns outcomes: p passed, f broke a rule, x panicked, s stalled, b was not
// decided because of the grader, u because of the test. Capital letters are runs under the race
// detector. D only had a data race, and E panicked after one.
func runsThat(ended string) []Outcome {
	var outcomes []Outcome
	for _, r := range ended {
		o := Outcome{Race: r < 'a'}
		switch r {
		case 'f', 'F':
			o.Fail(Failure{Cause: CauseViolation, Rule: "Counts"})
		case 'x', 'X':
			o.Fail(Failure{Cause: CausePanic, Rule: "Panic"})
		case 'D', 'E':
			o.Fail(Failure{Cause: CauseRace, Rule: "DataRace"})
			if r == 'E' {
				o.Fail(Failure{Cause: CausePanic, Rule: "Panic"})
			}
		case 's':
			o.Fail(Failure{Cause: CauseStalled, Rule: "BusyLoop"})
		case 'b', 'B':
			o.Break("no record")
		case 'u':
			o.Break("the search for an order of the operations took too long")
			o.Failures[0].Cause = CauseUndecided
		}
		outcomes = append(outcomes, o)
	}
	return outcomes
}

// A policy defines what a test earns. If the points depend on a run without a verdict, they
// are withheld.
func TestPolicies(t *testing.T) {
	for _, tc := range []struct {
		policy           Policy
		runs             string
		want             Verdict
		points, withheld int
	}{
		{Policy{}, "pppppppppP", Pass, 10, 0},
		{Policy{}, "pppppppppF", Fail, 0, 0},
		{Policy{}, "pppbpppppP", Broken, 0, 10},
		{Policy{}, "fppbpppppP", Fail, 0, 0},
		{Threshold(90), "fppppppppP", Pass, 10, 0},
		{Threshold(90), "ffpppppppP", Fail, 0, 0},
		{Threshold(90), "fbpppppppP", Broken, 0, 10},
		{Threshold(90), "bpppppppPP", Pass, 10, 0},
		{Threshold(100), "fpppppppPP", Fail, 0, 0},
		{Proportional, "fffppppppP", Fail, 7, 0},
		{Proportional, "fbpppppppP", Broken, 8, 1},
		{Proportional, "ffffffffff", Fail, 0, 0},
	} {
		ts := scoreTest(Test{Name: "TestX", Points: 10, Policy: tc.policy}, Plan{Runs: 10}, runsThat(tc.runs), nil, false)
		require.Equal(t, tc.want, ts.Verdict, "%v of %s", tc.policy, tc.runs)
		require.Equal(t, tc.points, ts.Points, "%v of %s", tc.policy, tc.runs)
		require.Equal(t, tc.withheld, ts.Withheld, "%v of %s", tc.policy, tc.runs)
	}
	require.Equal(t, 1, Proportional.earns(3, 19, 30), "rounded down")
	require.Equal(t, "its points if 90 % of its runs pass", Threshold(90).String())
	require.Equal(t, "its points if all its runs pass", Threshold(100).String())
}

// A test that stays undecided is not run again. The missing runs could have passed, so its points are
// withheld and not lost.
func TestMissingRunsOfUndecidedTests(t *testing.T) {
	for runs, withheld := range map[string]int{"uu": 10, "puu": 10, "fuu": 0, "ss": 0} {
		ts := scoreTest(Test{Name: "TestX", Points: 10}, Plan{Runs: 10}, runsThat(runs), nil, false)
		require.Equal(t, []int{0, withheld}, []int{ts.Points, ts.Withheld}, "points and withheld points of %s", runs)
	}
}

// If the grading is stopped, a test has a verdict only if the missing runs cannot change its
// points.
func TestStoppedBeforeThePointsAreDecided(t *testing.T) {
	for _, tc := range []struct {
		policy Policy
		runs   string
		want   Verdict
	}{
		{Policy{}, "ppp", Skipped},
		{Policy{}, "pbp", Skipped},
		{Policy{}, "pxp", Fail},
		{Threshold(90), "pfp", Skipped},
		{Threshold(90), "xxp", Fail},
		{Threshold(20), "ppp", Pass},
		{Proportional, "fpp", Skipped},
	} {
		ts := scoreTest(Test{Name: "TestX", Points: 10, Policy: tc.policy}, Plan{Runs: 10}, runsThat(tc.runs), nil, false)
		require.Equal(t, tc.want, ts.Verdict, "%v of %s", tc.policy, tc.runs)
		require.Contains(t, ts.Remark, "stopped after 3 of 10 runs")
		require.Zero(t, ts.AtLeast)
	}
}

// After a run broke a rule or stalled, a test is not run again if its points are settled.
// After a panic, one run is made under the race detector first.
func TestSettledTestsAreNotRunOn(t *testing.T) {
	for _, tc := range []struct {
		policy Policy
		runs   string
		over   int // after so many
	}{
		{Policy{}, "pppppppppP", 10},
		{Policy{}, "fppppppppP", 1},
		{Policy{}, "ppfppppppP", 3},
		{Policy{}, "xxpppppppP", 10},
		{Threshold(80), "pspspppppP", 10},
		{Policy{}, "xXpppppppP", 2},
		{Policy{}, "xPpppppppP", 2},
		{Policy{}, "pPpxpppppP", 4},
		{Policy{}, "sppppppppP", 1},
		{Policy{}, "pDppppDppD", 10},
		{Policy{}, "pDppfppppD", 5},
		{Policy{}, "pEpppppppD", 2},
		{Threshold(80), "spppppfpfP", 9},
		{Threshold(80), "fpPpfpPpfP", 9},
		{Threshold(60), "ffFpppPpfp", 10},
		{Proportional, "ffFfffFfff", 10},
	} {
		test := Test{Name: "TestX", Points: 10, Policy: tc.policy}
		plan := Plan{Runs: 10}
		all := runsThat(tc.runs)
		made := 1
		for made < 10 && !plan.Over(test, all[:made]) {
			made++
		}
		require.Equal(t, tc.over, made, "%v of %s", tc.policy, tc.runs)
		if tc.over < 10 {
			require.Contains(t, scoreTest(test, plan, all[:made], nil, false).Remark, "more runs could not change the score")
		}
		plan.All = true
		require.False(t, slices.ContainsFunc([]int{1, 3, 9}, func(n int) bool { return plan.Over(test, all[:n]) }))
	}
}

// If each run passes with the probability of the bound, so many or more pass with a
// probability of 5 %.
func TestBoundIsExact(t *testing.T) {
	require.InDelta(t, 0.8609, Surely(20, 20), 1e-4)
	require.InDelta(t, 1-0.259, Surely(10, 10), 1e-3)
	require.InDelta(t, 0.897746622, Surely(95, 100), 1e-9)
	require.InDelta(t, 0.983096825, Surely(990, 1000), 1e-9, "whose binomials are too large for a float64")
	require.Zero(t, Surely(0, 20))
	for _, n := range []int{1, 4, 20} {
		for k := 1; k <= n; k++ {
			p := Surely(k, n)
			chance := 0.0
			for i := k; i <= n; i++ {
				chance += choose(n, i) * math.Pow(p, float64(i)) * math.Pow(1-p, float64(n-i))
			}
			require.InDelta(t, 0.05, chance, 1e-6, "%d of %d", k, n)
		}
	}
}

func choose(n, k int) float64 {
	c := 1.0
	for i := range k {
		c = c * float64(n-i) / float64(i+1)
	}
	return c
}
