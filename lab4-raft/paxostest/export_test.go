package paxostest

import "distlabs/labrpc/trace"

// NewChecker returns a checker of all safety rules.
func NewChecker(b Bench) trace.Checker { return trace.CheckerFunc(newChecker(b).observe) }
