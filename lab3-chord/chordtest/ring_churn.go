package chordtest

import (
	"slices"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// Churn makes random changes, one after another: a node joins, or leaves, or crashes.
// There is time for a few rounds in between. The nodes in stay never leave or crash.
// Other nodes do so only if no node depends on them; see dependsOn.
func (c *Ring) Churn(acts int, stay ...labrpc.NodeID) {
	for range acts {
		goers := slices.DeleteFunc(c.Members(), func(p labrpc.NodeID) bool { return slices.Contains(stay, p) })
		others := c.Others()
		if len(goers) == 0 || len(others) > 0 && c.Rand().IntN(2) == 0 {
			c.Join(others[c.Rand().IntN(len(others))], stay[c.Rand().IntN(len(stay))])
		} else {
			p := goers[c.Rand().IntN(len(goers))]
			c.waitUntilSpare(p)
			if c.Rand().IntN(2) == 0 {
				c.Leave(p)
			}
			c.Crash(p)
			c.rounds(0.5, 1)
			c.Restart(p)
		}
		c.rounds(2, 4)
	}
}

// roundLimit is the maximum time for a round. A node that looks up all 160 rows of its
// table needs seconds for it, and updates its successor list as late.
const roundLimit = 20 * time.Second

// waitUntilSpare waits until no node depends on p, or for a time limit.
func (c *Ring) waitUntilSpare(p labrpc.NodeID) {
	for deadline := c.Now() + roundLimit; c.dependsOn(p) && c.Now() < deadline; {
		c.rounds(0.5, 0.5)
	}
}

// dependsOn reports whether p is the only successor of another node that is up. If p
// went, this node would lose its whole list at once, and the ring could not be repaired.
func (c *Ring) dependsOn(p labrpc.NodeID) bool {
	states := c.states()
	for q, s := range states {
		lives := func(other chordapi.Contact) bool {
			n, in := states[other.Machine]
			return in && len(n.Successors) > 0 && other.Machine != p
		}
		if q != p && !slices.ContainsFunc(s.Successors, lives) {
			return true
		}
	}
	return false
}

// rounds waits for the time of a random number of rounds.
func (c *Ring) rounds(least, most float64) {
	r := least + (most-least)*c.Rand().Float64()
	c.Sleep(time.Duration(r * float64(c.options.Stabilise)))
}
