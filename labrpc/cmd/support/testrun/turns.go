package testrun

import (
	"errors"
	"maps"
	"runtime"
	"slices"
	"sync"

	"distlabs/labrpc/simtest"
)

// Turn is the number of schedules that use the nodes of a test before the next one has its turn. The
// nodes of one test may never show a fault, but a new process needs time to start.
const Turn = 50

// Some mistakes show only if goroutines stop while a test itself runs, and then soon. So every second turn
// consists of a few such runs, which take longer than schedules.
const pausingRuns = 3

// TurnOf returns the test and the request of a turn of a search. The tests are the result of [Turns], and seed
// is that of the first schedule of the search.
func TurnOf(number int, tests []string, seed uint64) (test string, q simtest.Request) {
	q = simtest.Request{Seed: seed + uint64(number/2*Turn), Runs: Turn}
	if number%2 == 1 {
		q.Runs, q.Pauses = pausingRuns, true
		tests = slices.Compact(slices.Sorted(slices.Values(tests)))
	}
	return tests[number/2%len(tests)], q
}

// Turns returns the tests in the order in which random schedules use their nodes, without those
// whose nodes cannot follow schedules. Schedules with few nodes show most faults soonest, so the
// tests with the fewest take three turns before the others take one.
func Turns(tests []string, start func(test string) *Process) ([]string, error) {
	next := make(chan string)
	var workers sync.WaitGroup
	var mu sync.Mutex // protects the variables below
	var failed error
	nodes := make(map[string]int) // by test
	for range runtime.GOMAXPROCS(0) {
		workers.Go(func() {
			for test := range next {
				p := start(test)
				a, err := p.Ask(simtest.Request{})
				p.Stop()
				mu.Lock()
				if err == nil {
					nodes[test] = len(a.Nodes)
				} else if !errors.Is(err, ErrUnsupported) {
					failed = err
				}
				mu.Unlock()
			}
		})
	}
	for _, test := range tests {
		next <- test
	}
	close(next)
	workers.Wait()
	if failed != nil || len(nodes) == 0 {
		return nil, failed
	}
	fewest := slices.Min(slices.Collect(maps.Values(nodes)))
	var small, large []string
	for _, test := range tests {
		switch n, ok := nodes[test]; {
		case ok && n == fewest:
			small = append(small, test)
		case ok:
			large = append(large, test)
		}
	}
	if large == nil {
		return small, nil
	}
	return slices.Concat(small, small, small, large), nil
}
