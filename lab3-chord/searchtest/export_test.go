package searchtest

import (
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// NewFloodChecker returns a checker of flooding that tolerates no slips.
func NewFloodChecker(question, answer string, ttl int, mute ...labrpc.NodeID) trace.Checker {
	return newFloodChecker(question, answer, ttl, 0, mute)
}
