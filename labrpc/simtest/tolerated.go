package simtest

import "testing"

// Tolerated returns the mistakes that a run's checkers should overlook. These are the test's own while its script runs,
// and none while its nodes follow a schedule, so that the search checks the same rules whichever test it starts from.
// The exception is [ExploreTolerantly].
func Tolerated[Slips any](w *World, byTheTest Slips) Slips {
	if w.run.schedule != nil && !w.run.plan.tolerates {
		var none Slips
		return none
	}
	return byTheTest
}

// ExploreTolerantly is like [Explore], but the schedules overlook the same mistakes as the test's script. It is for
// graded tests, whose seeds students can't try, so that a rare and harmless mistake doesn't cost points by chance.
func ExploreTolerantly(t *testing.T, events int, test func(*testing.T)) {
	t.Helper()
	processOf(t).runWith(t, test, func(p *plan) { p.events, p.tolerates = events, true })
}
