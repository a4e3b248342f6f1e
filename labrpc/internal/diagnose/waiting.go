package diagnose

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/internal/say"
)

// Waiting lists where the test and the code under test wait. If the test waits in the student's code, it leaves out the
// other goroutines that wait healthily.
func Waiting(inside []goroutines.Goroutine) []string {
	testIsStuck := slices.ContainsFunc(inside, func(g goroutines.Goroutine) bool { return g.RunsTest() && !g.OfHarness() })
	places := make(map[string]int)
	var lines []string
	for i := range inside {
		g := &inside[i]
		what := "runs"
		if !g.Runs() {
			what = "waits for " + g.WaitsIn()
		}
		text := fmt.Sprintf("%s %s at %s", subject(g), what, g.PlaceAndCaller())
		switch t := g.TestFrame(); {
		case g.RunsTest() && t != nil && !g.OfHarness():
			lines = append(lines, say.Sentence(fmt.Sprintf("%s, called from %s", text, t.Position())))
		case g.RunsTest():
			lines = append(lines, say.Sentence(text))
		case g.OfHarness(), testIsStuck && !g.Runs() && g.WaitsHealthily():
		default:
			places[text]++
		}
	}
	return append(lines, counted(places)...)
}

// Where returns the positions in the code under test at which the goroutines of a node wait. Those that only wait for
// their next task come last. With onlyStuck, it leaves out healthy waits, except in handlers.
func Where(node int, inside []goroutines.Goroutine, onlyStuck bool) []string {
	var busy, idle []string
	for _, g := range inside {
		if g.Node != node || g.StudentFrame() == nil || onlyStuck && g.Handler() == nil && g.WaitsHealthily() {
			continue
		}
		line := fmt.Sprintf("%s, waits: %s", g.Place(), g.Waits())
		if g.WaitsForTask() {
			idle = append(idle, line)
		} else {
			busy = append(busy, line)
		}
	}
	return atMost(slices.Concat(busy, idle))
}

// When a handler doesn't return, a scripted test sees only that its Call has failed, and reports whichever rule it was
// checking. This file finds the line at which the handler waits.

// SlowNodes returns the nodes whose slow handlers may explain a failure. timeouts holds the last time at which a call
// timed out while a node's handler was running. A correct handler can be slow too, for example on a leader that is cut
// off. So the failure must have named the node, or directly follow the timeout.
func SlowNodes(timeouts map[int]time.Duration, now time.Duration, named []int) (nodes []int) {
	for _, node := range slices.Sorted(maps.Keys(timeouts)) {
		if slices.Contains(named, node) || now-timeouts[node] < time.Millisecond {
			nodes = append(nodes, node)
		}
	}
	return nodes
}

// HandlerWaits describes where a node's handlers wait, except for the places that some details already name. A handler
// often waits for an event loop, so it also describes the node's other goroutines that are blocked in a send. The
// sender with the deepest stack comes first, even if the details name it, because the others have often queued up
// behind it.
func HandlerWaits(node int, name string, inside []goroutines.Goroutine, details []string) []string {
	known := strings.Join(details, "\n")
	var handlers, senders []string
	depth := make(map[string]int)
	for _, g := range inside {
		if g.Node != node || g.OfHarness() || g.Runs() || g.Handler() != nil && strings.Contains(known, g.Place()) {
			continue
		}
		wait := fmt.Sprintf("waits for %s at %s", g.WaitsIn(), g.PlaceAndCaller())
		if g.Handler() != nil {
			handlers = append(handlers, fmt.Sprintf("%s's handler still %s", name, wait))
		} else if strings.HasPrefix(g.State, "chan send") {
			senders = append(senders, fmt.Sprintf("another goroutine on %s %s", name, wait))
			depth[senders[len(senders)-1]] = len(g.CallersOf(g.StudentFrame(), goroutines.OfLab))
		}
	}
	if handlers == nil {
		return nil
	}
	slices.Sort(handlers) // the order of a dump varies
	slices.Sort(senders)
	slices.SortStableFunc(senders, func(a, b string) int { return depth[b] - depth[a] })
	return atMost(slices.Compact(append(handlers, senders...)))
}
