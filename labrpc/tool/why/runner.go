package why

import (
	"cmp"
	"context"
	"time"

	"distlabs/labrpc/order"
	"distlabs/labrpc/tool/testprocess"
)

// A Runner runs the tests of a student's program that was compiled with a switch at each statement. [Local] is for
// the student's own computer. The grader implements another one, which uses the sandbox.
type Runner interface {
	// Test runs some tests in one process.
	Test(context.Context, testprocess.Tests) (testprocess.Record, error)

	// Start returns a process that runs schedules with the nodes of a test, without these statements.
	// The caller must stop it.
	Start(test string, without []int) Nodes
}

// Nodes are the nodes of a test, which can follow schedules. A [testprocess.Process] implements it.
type Nodes interface {
	Ask(order.Request) (testprocess.Response, error)
	Diagram() ([]byte, error) // returns the diagram of the last run
	Stop()
}

// Local runs the tests on this computer.
type Local struct {
	Binary string // the test binary
	Racy   string // the same with the race detector; "" if there is none
	Dir    string // the folder of the lab
	Slow   int    // see [Engine.Slow]
}

// longest is the longest time for a request. The limits of its runs end it much earlier, unless the machine is
// very busy.
const longest = 20 * time.Second

// The limits of a run that follows a schedule, and of one that may be slow.
var (
	budget     = order.Limits{Real: time.Second, Events: 50_000}
	slowBudget = order.Limits{Real: 5 * time.Second}
)

// Start implements [Runner].
func (l Local) Start(test string, without []int) Nodes {
	return &testprocess.Process{
		Test:   test,
		Binary: l.Binary,
		Dir:    l.Dir,
		Env:    []string{testprocess.Without(without)},
		Order:  order.Order{By: order.Experiment, Limits: budget},
		Limit:  longest * time.Duration(cmp.Or(l.Slow, slow)) / slow,
	}
}

// Test implements [Runner]. With the whole program, it also records the statements that are reached. This takes
// time, and orders goroutines.
func (l Local) Test(ctx context.Context, t testprocess.Tests) (testprocess.Record, error) {
	t.Reach = t.Without == nil && !t.Race
	t.By, t.Limits = order.Experiment, cmp.Or(t.Limits, slowBudget)
	r, err := l.tests().Test(ctx, t)
	if err != nil {
		return testprocess.Record{}, err
	}
	return *r, nil
}

func (l Local) tests() testprocess.Binary {
	return testprocess.Binary{Path: l.Binary, Racy: l.Racy, Dir: l.Dir}
}
