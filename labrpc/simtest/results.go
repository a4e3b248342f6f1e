package simtest

import (
	"distlabs/labrpc/internal/diagnose"
	"distlabs/labrpc/result"
	"distlabs/labrpc/trace"
)

// The labs' test packages use these names from other packages.

// A Failure describes what went wrong in a run.
type Failure = result.Failure

const (
	Violation = result.Violation // the cause of a failure that violates a rule
	Assertion = result.Assertion // the rule of a failure that violates none of a lab's rules

	// ExactSleep is a detail for failures of timers that would work with a real clock, on which a sleep always ends late.
	ExactSleep = diagnose.ExactSleep
)

// Unreadable returns the error for a checker that cannot decode a message. The run fails, but no rule of the lab is
// violated.
func Unreadable(e *trace.Event, err error) *trace.RuleError {
	return trace.Rules{}.BrokenAt(result.Assertion, e, "the checker cannot decode %s from node %d to node %d: %v",
		e.Method, e.From, e.To, err)
}
