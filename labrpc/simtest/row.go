package simtest

import (
	"runtime"
	"strings"
	"testing"

	"distlabs/labrpc/result"
)

// A row is a sequence of runs in one process: -sim.row=FILE together with -test.count=N.
// Each run of a test takes the next of its seeds in -sim.seed, appends its Result to FILE, and
// sends it to the grader. Only a run that fails writes other files. This saves the start of a
// process for each run.
//
// The goroutines that a run leaves do not run any more, but they make the stack dumps of later
// runs slower. When there are too many, the process skips its remaining runs. It also skips them
// after an abandoned run, because their seeds would no longer determine Go's random choices.
// Skipped runs have no Result, and the caller must start another process for them; see [result.ReadSkipped].

// crowd is the number of goroutines above which no further run starts.
const crowd = 1000

// abandoned reports whether this process has abandoned a run.
var abandoned bool

// A place is the position of a test in its row.
type place struct {
	test *testing.T
	run  int // from 0
}

// places holds the place of each test, by name. Tests run one after the other.
var places = make(map[string]place)

// placeOf returns the number of t among the runs of its test in this process. Several worlds of one test share a
// number.
func placeOf(t *testing.T) int {
	p, ok := places[t.Name()]
	switch {
	case !ok:
		p.test = t
	case p.test != t:
		p = place{t, p.run + 1}
	}
	places[t.Name()] = p
	return p.run
}

// crowded reports whether t must not begin, because earlier runs of the row have left too many
// goroutines, or those of an abandoned run. A test that has begun may continue, because it may
// have several worlds, also in subtests.
func crowded(t *testing.T) bool {
	begins := places[t.Name()].test != t && !strings.Contains(t.Name(), "/")
	return *rowFlag != "" && begins && (abandoned || runtime.NumGoroutine() > crowd)
}

// skipIfCrowded skips t if it must not begin, and records that.
func skipIfCrowded(t *testing.T) {
	t.Helper()
	if !crowded(t) {
		return
	}
	if err := result.AppendSkipped(*rowFlag, t.Name()); err != nil {
		t.Fatal(err)
	}
	t.Skip("skipped: goroutines left over from earlier runs would interfere with this run")
}
