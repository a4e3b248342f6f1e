package chord_test

import (
	"math/rand/v2"
	"testing"

	"distlabs/lab3-chord/searchtest"
	"distlabs/labrpc"
)

// scattered returns a library for each node.
func scattered(seed uint64, machines int) songs {
	out := make(songs)
	for i, share := range library(rand.New(rand.NewPCG(3, seed)), machines) {
		out[labrpc.NodeID(i)] = share
	}
	return out
}

// On a tree with four neighbours each, a query with a TTL of 3 must reach 4 + 12 + 36 servents, with as many messages.
func TestGnutellaReachesTheHorizon3A(t *testing.T) {
	g := searchtest.Gnutella{
		Graph:    searchtest.RegularTree(4, 4),
		TTL:      3,
		Songs:    scattered(1, 161),
		Tolerate: searchtest.AnySlip &^ searchtest.LongQueries,
	}
	runGnutella(t, g, func(o *searchtest.Overlay) {
		s := o.Search(0, "love")
		o.ExpectBall(s)
		o.ExpectMessages(s, searchtest.Within(4, 3))
	})
}

// If all messages take the same time, a query reaches all servents within its TTL. If
// messages overtake each other, the first copy may arrive over a longer path. Then some
// servents may be missed, but none beyond the TTL may be reached.
func TestGnutellaReachesTheBall3A(t *testing.T) {
	graph := searchtest.RandomGraph(rand.New(rand.NewPCG(3, 2)), 40, 55)
	g := searchtest.Gnutella{
		Graph:    graph,
		TTL:      3,
		Songs:    scattered(2, 40),
		Tolerate: searchtest.AnySlip &^ searchtest.LongQueries,
	}
	runGnutella(t, g, func(o *searchtest.Overlay) {
		for _, m := range nodes(0, 13, 39) {
			o.ExpectBall(o.Search(m, "day"))
		}
		o.SetWire(searchtest.Wire{Random: true})
		for _, m := range nodes(0, 13, 39) {
			o.ExpectWithinBall(o.Search(m, "day"))
		}
	})
}

// A query that all servents forward must take 2E-N+1 messages: each servent sends it once to each neighbour except the
// one that it came from. The TTL is the number of servents, so it is large enough for every path. Searches for the
// same words at the same time are different queries, also those of the same servent.
func TestGnutellaFloodCost3A(t *testing.T) {
	graph := searchtest.RandomGraph(rand.New(rand.NewPCG(3, 3)), 30, 60)
	g := searchtest.Gnutella{Graph: graph, TTL: 30, Songs: scattered(3, 30), Tolerate: searchtest.AnySlip}
	runGnutella(t, g, func(o *searchtest.Overlay) {
		o.ExpectFloodCost(o.Search(7, "girl"))
		for _, s := range o.SearchTogether("help", 7, 8, 7) {
			o.ExpectFloodCost(s)
		}
	})
}

// Messages overtake each other. With a TTL that is large enough, the number of messages must stay the same: a servent
// forwards a query only when it arrives first. Most servents have more than ten neighbours.
func TestGnutellaRandomDelays3A(t *testing.T) {
	g := searchtest.Gnutella{
		Graph:    searchtest.RandomGraph(rand.New(rand.NewPCG(3, 4)), 14, 80),
		TTL:      14,
		Wire:     searchtest.Wire{Random: true},
		Songs:    scattered(4, 14),
		RealTime: true,
		Tolerate: searchtest.AnySlip,
	}
	runGnutella(t, g, func(o *searchtest.Overlay) {
		for _, m := range nodes(3, 11, 13) {
			o.ExpectFloodCost(o.Search(m, "sun"))
		}
	})
}

// All servents know only servent 0, which accepts each of them. It crashes, and so do two others. The remaining nine
// must find four neighbours each, so that they stay connected.
func TestGnutellaNodesLeave3A(t *testing.T) {
	g := searchtest.Gnutella{
		Graph:      make(searchtest.Graph, 12),
		Neighbours: 4,
		Period:     400 * ms,
		Songs:      songs{9: searchtest.Songs("Help.mp3")},
		Tolerate:   searchtest.AnySlip,
	}
	runGnutella(t, g, func(o *searchtest.Overlay) {
		for m := labrpc.NodeID(1); m < 12; m++ {
			o.Join(m, 0)
		}
		o.Sleep(o.Options.Period / 4)
		for m := labrpc.NodeID(1); m < 12; m++ {
			o.ExpectLink(m, 0)
		}
		o.WaitForNeighbours(4)
		o.Crash(0, 4, 7)
		o.WaitForNeighbours(5)
		o.ExpectEverybody(o.Search(1, "help"))
	})
}
