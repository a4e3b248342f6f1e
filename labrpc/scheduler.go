package labrpc

import "time"

// A Scheduler decides what happens next. The dispatcher calls it after every
// change. Any scheduler other than [ByTime] and [Replay] is called only when all nodes
// have reacted to the previous choice, so that pending is complete.
type Scheduler interface {
	// Next selects one of the pending choices, which it must not change. now is the
	// virtual time since the network began.
	Next(now time.Duration, pending *Pending) Decision
}

// A Decision is the result of a [Scheduler]: take a choice now, or wait.
type Decision struct {
	Take *Choice // nil to wait
	Act  Act     // what to do with Take; usually Take.Act
	// Until is the time of the next decision if Take is nil. Zero means that there
	// is none before a new choice is added.
	Until time.Duration
}

// ByTime is a scheduler that takes each choice when it is due.
type ByTime struct{}

// Next returns the earliest choice if it is due.
//
//go:norace
func (ByTime) Next(now time.Duration, pending *Pending) Decision {
	first := pending.Earliest()
	switch {
	case first == nil:
		return Decision{}
	case first.At > now:
		return Decision{Until: first.At}
	}
	return Decision{Take: first, Act: first.Act}
}

// A Step is a choice that was taken.
type Step struct {
	ID  uint64        `json:"id"`  // the ID of the choice
	Act Act           `json:"act"` // what was done with it
	At  time.Duration `json:"at"`  // the virtual time at which it was taken
}

// A Replay is a scheduler that repeats the steps of an earlier run at the same
// times. If the choice of a step does not exist, the run has diverged, and Replay
// continues like [ByTime].
type Replay struct {
	Steps []Step // the result of Network.Steps in the earlier run

	taken    int
	diverged bool
}

// Next returns the choice of the next step.
func (r *Replay) Next(now time.Duration, pending *Pending) Decision {
	if r.diverged || r.taken == len(r.Steps) {
		return ByTime{}.Next(now, pending)
	}
	step := r.Steps[r.taken]
	if now < step.At {
		return Decision{Until: step.At}
	}
	if c := pending.Find(step.ID); c != nil {
		r.taken++
		return Decision{Take: c, Act: step.Act}
	}
	if now > step.At {
		r.diverged = true
		return ByTime{}.Next(now, pending)
	}
	return Decision{Until: step.At + 1} // the choice may still be added at this time
}

// Diverged returns the first step, counted from 0, whose choice did not exist. ok
// is false if the run has not diverged.
func (r *Replay) Diverged() (step int, ok bool) { return r.taken, r.diverged }
