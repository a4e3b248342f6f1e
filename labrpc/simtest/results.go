package simtest

import "distlabs/labrpc/result"

// The labs' test packages use these names from package result.

// A Failure describes what went wrong in a run.
type Failure = result.Failure

const (
	Violation = result.Violation // the cause of a failure that violates a rule
	Assertion = result.Assertion // the rule of a failure that violates none of a lab's rules
)
