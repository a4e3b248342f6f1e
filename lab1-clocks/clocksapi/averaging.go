package clocksapi

import "time"

// An Averaging configures an averager.
type Averaging struct {
	// Outlier is the largest difference from the median at which a clock counts.
	// The median of an even number of clocks is the earlier of the two in the
	// middle. Outlier is positive, and at most a year.
	Outlier time.Duration
}

// AdjustArgs adjusts the clock of a machine.
type AdjustArgs struct {
	Round int64         // the number of the averager's round, from 1
	By    time.Duration // is added to the time that the clock shows on arrival
}

// AdjustReply is the reply to AdjustArgs.
type AdjustReply struct{}
