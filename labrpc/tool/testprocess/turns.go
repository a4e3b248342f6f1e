package testprocess

import (
	"errors"
	"maps"
	"runtime"
	"slices"
	"sync"

	"distlabs/labrpc/order"
)

// Turn is the number of schedules that a search runs on one test's nodes before it moves to the next test. It is a
// compromise: one test's nodes may never show a fault, but each switch starts a new process.
const Turn = 50

// pausingRuns is the number of runs in every second turn, in which the test itself runs while goroutines pause. Some
// mistakes show only in such runs, and then quickly. The number is small because they take longer than schedules.
const pausingRuns = 3

// TurnOf returns the test and the request for a search's turn with the given number. tests must be the result of
// [Turns], and seed is the search's first seed.
func TurnOf(number int, tests []string, seed uint64) (test string, q order.Request) {
	q = order.Request{Seed: seed + uint64(number/2*Turn), Runs: Turn}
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
				a, err := p.Ask(order.Request{})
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
