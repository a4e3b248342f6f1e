package chord_test

import (
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/lab3-chord/searchtest"
	"distlabs/lab3-chord/swarmtest"
)

// This file is yours: updates of the course do not change it, and its tests have no points.
// Copy an example, and change its name, its steps and the network. The name must begin
// with TestOwn and end with the part. This command runs your tests with 200 seeds:
//
//	go tool lab stress lab3-chord -run TestOwn -runs 200

// Five servents form a circle, and two of them share a file. Messages overtake each other,
// and some arrive twice.
func TestOwnCircle3A(t *testing.T) {
	g := searchtest.Gnutella{
		Graph: searchtest.Circle(5),
		Songs: songs{2: searchtest.Songs("Help.mp3"), 3: searchtest.Songs("Help.mp3", "Girl.mp3")},
		TTL:   7,
		Wire:  searchtest.Wire{Random: true, Duplicate: 0.3},
	}
	runGnutella(t, g, func(o *searchtest.Overlay) {
		o.ExpectFloodCost(o.Search(0, "help"))
		o.Search(4, "girl")
	})
}

// Two peers download a file of eight chunks from a seed.
func TestOwnSmallSwarm3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 3, Chunks: 8, Seeds: peers(1), Options: chordapi.UsualSwarm()}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.WaitForFile(swarmtest.SwarmFinishes, 5*time.Minute, 2, 3)
	})
}

// A ring of eight nodes stores 20 values, and finds them again.
func TestOwnSmallRing3C(t *testing.T) {
	runRing(t, chordtest.RingSetup{Machines: 8}, func(c *chordtest.Ring) {
		c.PutMany(20)
		c.ExpectRing()
		c.GetAll()
	})
}
