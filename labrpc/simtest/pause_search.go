package simtest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"distlabs/labrpc/explore"
)

// A run of a test has hundreds of pauses, at dozens of places. Without one of them, all later
// events have other times, so one run does not show which pause matters. Therefore the test runs
// again with new pauses at fewer and fewer places.

// The search ends after suspectsTime of processor time. It ends earlier if at most fewSuspects places remain, and
// the test has passed suspectTries times with only some of them. A failure shows at most mostSuspects places.
const (
	suspectsTime = 8 * time.Second
	fewSuspects  = 3
	suspectTries = 6
	mostSuspects = 8
)

// suspects looks for a run of the test that fails in the same way as r, with pauses at few places,
// and returns it. If r has passed, any failure counts. It returns r if there is no other run.
// ended is false if the search had to abandon a run. Its goroutines would disturb all later runs of the process.
func (x *test) suspects(seed uint64, r *run) (found *run, ended bool) {
	random := rand.New(rand.NewPCG(seed, 0))
	var groups [][]string // of places that have not been tried yet
	for began, tries := ProcessorTime(), 0; ProcessorTime()-began < suspectsTime; tries++ {
		if len(groups) == 0 {
			var places []string
			for _, pause := range lastPauses(r.steps()) {
				places = append(places, pause.Method)
			}
			if len(places) < 2 || len(places) <= fewSuspects && tries >= suspectTries {
				break
			}
			random.Shuffle(len(places), func(i, j int) { places[i], places[j] = places[j], places[i] })
			groups = slices.Collect(slices.Chunk(places, (len(places)+2)/3))
		}
		next := x.begin(seed, nil)
		if pauses := explore.NewPauses(random.Uint64(), longestPause); next.pauser != nil {
			next.pauser = pauses.Only(groups[0])
		}
		groups = groups[1:]
		if !x.playAside(next) {
			next.net.Load().Seize()
			return r, false
		}
		if f := next.verdict.failure; f != nil && f.Repeatable() && (r.verdict.failure == nil || f.Like(*r.verdict.failure)) {
			r = next
			groups = nil
			tries = 0
		}
	}
	return r, true
}

// lastPauses returns the last pause at each place, in the order of their times.
func lastPauses(steps []explore.Step) (last []explore.Step) {
	for _, step := range steps {
		if step.Kind == explore.Pause {
			last = append(slices.DeleteFunc(last, func(s explore.Step) bool { return s.Method == step.Method }), step)
		}
	}
	return last
}

// stopLines returns a line for each place at which goroutines have stopped in a run that has failed.
func stopLines(r *run) (lines []string) {
	if r.verdict.failure == nil {
		return nil
	}
	last := lastPauses(r.steps())
	if more := len(last) - mostSuspects; more > 0 {
		lines = []string{fmt.Sprintf("    … %d other places", more)}
		last = last[more:]
	}
	for _, s := range last {
		lines = append(lines, fmt.Sprintf("    %6.3fs  %s: %s", s.At.Seconds(), r.opt.names()[s.To], s.Summary))
	}
	return lines
}
