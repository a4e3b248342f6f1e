package simtest

import (
	"runtime"
	"strings"
	"testing"

	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
)

// A row is a sequence of runs in one process; see [order.Row].
//
// The goroutines that a run leaves do not run any more, but they make the stack dumps of later
// runs slower. When there are too many, the process skips its remaining runs. It also skips them
// after an abandoned run, because their seeds would no longer determine Go's random choices.
// Skipped runs have no Result, and the caller must start another process for them; see [result.ReadSkipped].

// crowd is the number of goroutines above which no further run starts.
const crowd = 1000

// A place is the position of a test in its row.
type place struct {
	test *testing.T
	run  int // from 0
}

// placeOf returns the number of t among the runs of its test in this process. Several worlds of one test share a
// number.
func (p *process) placeOf(t *testing.T) int {
	at, ok := p.places[t.Name()]
	switch {
	case !ok:
		at.test = t
	case at.test != t:
		at = place{t, at.run + 1}
	}
	p.places[t.Name()] = at
	return at.run
}

// crowded reports whether t must not begin, because earlier runs of the row have left too many
// goroutines, or those of an abandoned run. A test that has begun may continue, because it may
// have several worlds, also in subtests.
func (p *process) crowded(t *testing.T) bool {
	begins := p.places[t.Name()].test != t && !strings.Contains(t.Name(), "/")
	return p.order.Mode == order.Row && begins && (p.hasAbandoned || runtime.NumGoroutine() > crowd)
}

// skipIfCrowded skips t if it must not begin, and records that.
func (p *process) skipIfCrowded(t *testing.T) {
	t.Helper()
	if !p.crowded(t) {
		return
	}
	if err := result.AppendSkipped(p.order.Results, t.Name()); err != nil {
		t.Fatal(err)
	}
	t.Skip("skipped: goroutines left over from earlier runs would interfere with this run")
}
