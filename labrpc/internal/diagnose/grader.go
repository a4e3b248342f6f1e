//go:build grader

package diagnose

import (
	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/stack"
)

// The grader's sandbox does not contain the student's files. Without package lint, linking a suite takes a fifth less time.

func loopsCompareTimes([]goroutines.Goroutine) (compares, isKnown bool) { return false, false }

func mutexOf(*goroutines.Goroutine) *mutex { return nil }

type mutex struct{}

func (*mutex) mayBeHeld(*goroutines.Goroutine) bool { return false }
func (*mutex) lockedIn(*stack.Frame) bool           { return false }
func (*mutex) isHeld(*goroutines.Goroutine) bool    { return false }
func (*mutex) withoutUnlock() []string              { return nil }
