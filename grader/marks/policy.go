package marks

import (
	"fmt"
	"math"
)

// A Policy defines what a test earns if some of its runs fail. With the zero Policy it earns nothing, because a correct
// program must pass every run. All labs use the zero Policy.
type Policy struct {
	Least int  // the percentage of planned runs that must pass to earn any points, and then all; 0 means 100
	Share bool // ignore Least, and earn points in proportion to the runs that pass, rounded down
}

// Threshold returns a policy that awards all points if at least the given percentage of the runs pass, and otherwise
// none.
func Threshold(percent int) Policy { return Policy{Least: percent} }

// Proportional is the policy that awards points in proportion to the runs that pass. It is useful for a test that is
// worth several points.
var Proportional = Policy{Share: true}

// earns returns the points if some of the planned runs pass.
func (p Policy) earns(points, passed, planned int) int {
	least := p.Least
	if least == 0 {
		least = 100
	}
	switch {
	case p.Share:
		return points * passed / planned
	case passed*100 >= least*planned:
		return points
	}
	return 0
}

// String completes the sentence "a test earns ...".
func (p Policy) String() string {
	switch {
	case p.Share:
		return "the share of its points that its runs passed, rounded down"
	case p.Least > 0 && p.Least < 100:
		return fmt.Sprintf("its points if %d %% of its runs pass", p.Least)
	}
	return "its points if all its runs pass"
}

// settled reports whether a run failed with an explanation, and the missing runs cannot change
// the points.
//
// A rule violation usually needs no further explanation, and a run that stalled or was killed would do so again. After
// other failures, such as a panic, the test continues to its first run under the race detector, which may find the
// reason. So does a RealTime test after a violation, because it may be the part's only test that can show a missing
// lock. A data race settles nothing: what it costs depends on whether all runs pass apart from it.
func (p Policy) settled(test Test, planned int, outcomes []Outcome) bool {
	failed, explained := false, false
	for _, o := range outcomes {
		if o.Race {
			explained = true
		}
		if o.Verdict == Fail {
			failed = true
			cause := o.Main().Cause
			explainsItself := cause == CauseViolation && !test.RealTime
			explained = explained || explainsItself || hopelessCause(cause)
		}
	}
	return failed && explained && p.decided(test, planned, outcomes, true)
}

// decided reports whether neither the missing runs nor those without a verdict can change the points. If apart is true,
// a run that failed only because of a data race is treated like a run without a verdict.
func (p Policy) decided(test Test, planned int, outcomes []Outcome, apart bool) bool {
	passed, failed := 0, 0
	for _, o := range outcomes {
		switch {
		case o.Verdict == Pass:
			passed++
		case o.Verdict == Fail && !(apart && o.OnlyRaced()):
			failed++
		}
	}
	return p.earns(test.Points, planned-failed, planned) == p.earns(test.Points, passed, planned)
}

// Surely returns a lower bound, with 95 % confidence, on the fraction of all seeds that pass, given that passed out of
// runs did. It is the bound of Clopper and Pearson (1934): the fraction for which at least that many runs pass with a
// probability of 5 %. Unlike Wilson's interval, it also holds for few runs, and if nearly all runs pass.
func Surely(passed, runs int) float64 {
	if passed == 0 {
		return 0
	}
	low, high := 0.0, 1.0
	for range 53 { // the bits of a float64
		if share := (low + high) / 2; atLeast(passed, runs, share) < 0.05 {
			low = share
		} else {
			high = share
		}
	}
	return low
}

// atLeast returns the probability that at least passed out of runs pass if each passes with the probability share,
// which must be neither 0 nor 1.
func atLeast(passed, runs int, share float64) float64 {
	logFactorial := func(n int) float64 {
		log, _ := math.Lgamma(float64(n + 1))
		return log
	}
	sum := 0.0
	for k := passed; k <= runs; k++ {
		ways := logFactorial(runs) - logFactorial(k) - logFactorial(runs-k)
		sum += math.Exp(ways + float64(k)*math.Log(share) + float64(runs-k)*math.Log1p(-share))
	}
	return sum
}
