package chord_test

import (
	"distlabs/lab3-chord/chordtest"
	"distlabs/lab3-chord/swarmtest"
)

// tolerantRing is for a graded test that leaves all slips to other tests; see [chordtest.Slips].
func tolerantRing(o chordtest.RingSetup) chordtest.RingSetup {
	o.Tolerate = chordtest.AnySlip
	return o
}

// tolerantSwarm is the same for a swarm; see [swarmtest.Slips].
func tolerantSwarm(crowd swarmtest.Crowd) swarmtest.Crowd {
	crowd.Tolerate = swarmtest.AnySlip
	return crowd
}
