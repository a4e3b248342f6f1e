package simtest

import (
	"fmt"
	"os"
	"testing"

	"distlabs/labrpc/order"
)

// seedFor returns the seed of the run that t makes. It skips or fails t if no run is possible.
func (p *process) seedFor(t *testing.T) uint64 {
	t.Helper()
	p.skipIfCrowded(t)
	seeds, followed := p.order.SeedsOf(t.Name()), p.planFor(t).schedule
	switch {
	case len(seeds) > 0:
	case followed != nil:
		seeds = []uint64{followed.Seed}
	case p.order.Mode == order.Row:
		seeds = []uint64{order.DefaultSeed(t.Name())}
	default:
		return p.seedOfRepetition(t)
	}
	if p.order.Mode != order.Row {
		if len(seeds) > 1 {
			t.Fatal("-sim.seed has several seeds, which requires -sim.row and -test.count")
		}
		return seeds[0]
	}
	place := p.placeOf(t)
	if place >= len(seeds) {
		t.Skipf("-sim.seed has no seed for run %d of this test", place+1)
	}
	return seeds[place]
}

// seedOfRepetition returns the seed of a run for which none is given. The first run of a test has a seed that depends
// on its name. With -count, the later runs use the seeds 1, 2, 3 and so on, as in "lab stress".
func (p *process) seedOfRepetition(t *testing.T) uint64 {
	repetition := p.placeOf(t)
	if repetition == 0 {
		return order.DefaultSeed(t.Name())
	}
	if repetition > p.announced { // a panic in a goroutine ends the process before a test can print its seed
		p.announced = repetition
		fmt.Fprintf(os.Stderr, "run %d of each test uses --sim.seed=%d\n", repetition+1, repetition)
	}
	return uint64(repetition)
}
