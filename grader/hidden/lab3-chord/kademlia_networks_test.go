package chord_test

import (
	"fmt"
	"testing"
	"time"

	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc"
)

// Each of forty nodes is known to its closest neighbour. All find the closest node to a
// key with few requests. This holds for identifiers of different lengths. The test ends with the runs of
// TestFurtherJoinAndOwner3K.
func TestOwnerIsTheClosest3K(t *testing.T) {
	for _, bits := range []int{100, 160} {
		runTree(t, chordtest.Tree{Machines: 40, Bits: bits}, func(g *chordtest.Grove) {
			g.Grow(40)
			for _, p := range machines(0, 39) {
				neighbour := g.Neighbour(p)
				asker := (p + 20) % 40
				if asker == neighbour {
					asker = (p + 21) % 40 // no node sends messages to itself
				}
				g.ExpectKnown(chordtest.JoinersAreKnown, asker, neighbour, p)
			}
			for i := range 20 {
				p := g.AnyUp()
				before := g.Asked(p)
				g.ExpectOwner(p, fmt.Sprintf("key %d", i))
				g.ExpectFew(p, g.Asked(p)-before)
			}
		})
	}
	expectJoinAndOwner(t)
}

// Nodes come and go until none of the first ones is left. The closest nodes to a key
// must always have its value. The test ends with the runs of TestFurtherValuesAreStoredAgain3K.
func TestMachinesComeAndGo3K(t *testing.T) {
	runTree(t, chordtest.Tree{Machines: 16, Refresh: time.Second}, func(g *chordtest.Grove) {
		g.Grow(8)
		g.PutMany(6)
		for p := range labrpc.NodeID(4) {
			g.Grow(2)
			g.Sleep(8 * time.Second) // several refreshes of each node, although the pauses are random
			g.ExpectAll(chordtest.StoredAgain)
			for _, key := range g.Keys() {
				g.ExpectAnswer(chordtest.StoredAgain, g.Closest(key)[7], g.Closest(key)[0], key, g.Latest(key))
			}
			g.Crash(2*p, 2*p+1)
		}
		g.ExpectAll(chordtest.StoredAgain)
	})
	expectValuesAreStoredAgain(t)
}
