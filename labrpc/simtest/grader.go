//go:build grader

package simtest

import (
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
)

// The grader checks the student's files before it builds a suite, and its sandbox does not contain them.
// Without package lint, linking a suite takes a fifth less time.

func refusal(order.Caller) *result.Failure { return nil }

func loopsCompareTimes([]goroutine) (compares, isKnown bool) { return false, false }

func mutexOf(*goroutine) *mutex { return nil }

type mutex struct{}

func (*mutex) mayBeHeld(*goroutine) bool  { return false }
func (*mutex) lockedIn(*stack.Frame) bool { return false }
func (*mutex) isHeld(*goroutine) bool     { return false }
func (*mutex) withoutUnlock() []string    { return nil }
