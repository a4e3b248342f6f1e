package clockstest

// Slips is a set of mistakes that leave the algorithm working. The graded tests that aren't about such a mistake
// tolerate it, so that it doesn't cost the whole part. The random schedules of "lab test" tolerate none.
type Slips uint

const (
	// WideErrors lets an estimate's Error be as large as the whole round trip, and Bound larger than necessary (1A).
	WideErrors Slips = 1 << iota
	// UnsetRTT lets an estimate's RTT be 0 (1A).
	UnsetRTT
	// EarlyBound lets Bound return anything before the first successful Sync (1A).
	EarlyBound
	// OtherCounts lets a logical clock number its events other than 1, 2, 3, as long as each has its own number (1C,
	// 1D).
	OtherCounts
	// ReversedTies lets Less put the larger process number first (1C).
	ReversedTies
	// UnfinishedClock lets the clock jump and Bound return anything. This is more than a slip, so it is only for 1A's
	// tests of estimates and intervals.
	UnfinishedClock

	// AnySlip contains all of the above except UnfinishedClock.
	AnySlip = ^UnfinishedClock
)

func (s Slips) has(slip Slips) bool { return s&slip != 0 }
