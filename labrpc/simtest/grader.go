//go:build grader

package simtest

import (
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
)

// The grader checks the student's files before it builds a suite.

func refusal(order.Caller) *result.Failure { return nil }
