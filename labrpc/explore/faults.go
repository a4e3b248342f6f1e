package explore

import (
	"slices"

	"distlabs/labrpc/trace"
)

// Faults lists what has gone wrong in a test's own run. The search for its short run uses nothing else, because a run
// with further faults can show another bug, often in code that the student isn't meant to have written yet.
//
// A nil *Faults allows everything.
type Faults struct {
	Kinds   []trace.Kind // see [trace.Trace.Faults]
	Actions []Action     // all that the test has taken; see [Option.IsFault]
}

// has reports whether a schedule may use a kind of fault.
func (f *Faults) has(kind trace.Kind) bool { return f == nil || slices.Contains(f.Kinds, kind) }

// allows reports whether a schedule may take an action.
func (f *Faults) allows(o *offered) bool {
	switch {
	case f == nil:
		return true
	case o.crasher != nil, o.Name == string(trace.Crash):
		return f.has(trace.Crash)
	}
	return !o.IsFault || slices.ContainsFunc(f.Actions, func(a Action) bool { return a.Name == o.Name })
}

// mayLose reports whether a message can be lost.
func (s *Scheduler) mayLose() bool { return s.Bound == 0 && s.Faults.has(trace.Drop) }

// isPrompt reports whether a random schedule must deliver all messages soon. No bound forces them to arrive, but to its
// caller, a message that is held back for long is the same as a lost one.
func (s *Scheduler) isPrompt() bool { return s.Bound == 0 && !s.mayLose() }
