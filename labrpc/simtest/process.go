package simtest

import (
	"flag"
	"strings"
	"sync"
	"testing"

	"distlabs/labrpc/order"
)

// A process holds what the runs of a test process share: its order, and what earlier runs have left behind. Tests run
// one after the other, so it needs no lock.
type process struct {
	order order.Order // immutable

	plans     map[string]plan  // by the name of the test that has called Follow or Explore
	places    map[string]place // by the name of the test
	announced int              // the last repetition whose seed has been printed
	noted     map[string]bool  // the rules of the notes that have been printed
	firstRun  order.Stretch    // identifies the first run; its Test is "" until that run begins
	writeClue sync.Once        // keeps thousands of runs from repeating the same encoding error

	hasAbandoned bool // the goroutines of an abandoned run may still be running
	hadEndless   bool // a run has exceeded its real time, or had to be abandoned
	hadFlood     bool // a flood has ended a run

	// leak describes the goroutines of the code under test that an earlier run of a row has left. Later runs do not read
	// the stacks again. That takes longer than a run, because the runtime returns the goroutines of all runs together.
	leak string
}

func newProcess(o order.Order) *process {
	return &process{order: o, plans: make(map[string]plan), places: make(map[string]place), noted: make(map[string]bool)}
}

// readOrder is the only way in which this package learns about flags and the environment.
var readOrder = order.Define(flag.CommandLine)

var thisProcess = sync.OnceValues(func() (*process, error) {
	o, err := readOrder()
	return newProcess(o), err
})

// processOf returns the process in which t runs. It fails t if the order is invalid.
func processOf(t *testing.T) *process {
	t.Helper()
	p, err := thisProcess()
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// A plan says which schedules a test's nodes follow. The zero plan leaves everything to the test's script.
type plan struct {
	schedule  *Schedule // replaces the script; see Follow
	events    int       // the cost of the random schedules after each run; see Explore
	tolerates bool      // see ExploreTolerantly
}

// runWith calls a test function with a change to its plan. Such a function takes only t, so its runs find the plan by
// the name of t.
func (p *process) runWith(t *testing.T, test func(*testing.T), change func(*plan)) {
	t.Helper()
	before := p.planFor(t)
	changed := before
	change(&changed)
	p.plans[t.Name()] = changed
	defer func() { p.plans[t.Name()] = before }()
	test(t)
}

// planFor returns the plan of t, or of the nearest test around it that has one.
func (p *process) planFor(t *testing.T) plan {
	for name, isSubtest := t.Name(), true; isSubtest; name, _, isSubtest = strings.CutLast(name, "/") {
		if found := p.plans[name]; found != (plan{}) {
			return found
		}
	}
	return plan{}
}
