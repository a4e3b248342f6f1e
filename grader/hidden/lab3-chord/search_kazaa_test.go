package chord_test

import (
	"math/rand/v2"
	"testing"

	"distlabs/lab3-chord/searchtest"
	"distlabs/labrpc"
)

// below returns ordinary nodes, the same number for each supernode.
func below(seed uint64, supernodes, each int) (ordinary []searchtest.Ordinary) {
	shares := library(rand.New(rand.NewPCG(3, seed)), supernodes*each)
	for i, share := range shares {
		ordinary = append(ordinary, searchtest.Ordinary{Knows: nodes(labrpc.NodeID(i / each)), Share: share})
	}
	return ordinary
}

// With twelve supernodes and sixty ordinary nodes, a search must take one message to the supernode and 2E-N+1 between
// supernodes.
func TestKazaaFloodCost3A(t *testing.T) {
	k := searchtest.Kazaa{
		Supernodes: searchtest.RandomGraph(rand.New(rand.NewPCG(3, 5)), 12, 20),
		TTL:        12,
		Ordinary:   below(5, 12, 5),
		Wire:       searchtest.Wire{Random: true},
		RealTime:   true,
		Tolerate:   searchtest.AnySlip &^ searchtest.SplitHits,
	}
	runKazaa(t, k, func(n *searchtest.Tiers) {
		for _, m := range nodes(12, 40, 71) {
			n.Count()
			n.ExpectFloodCost(n.Search(m, "love"))
			n.ExpectSent(searchtest.FloodCost, 1, "Supernode.Search")
		}
	})
}
