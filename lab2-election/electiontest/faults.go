package electiontest

import (
	"math/rand/v2"
	"slices"
	"time"

	"distlabs/labrpc"
)

// RandomFaults runs n random steps. In each of them a process crashes, restarts or starts an
// election. At least one process is always up.
func (c *Electorate) RandomFaults(n int) {
	for range n {
		p := labrpc.NodeID(c.Rand().IntN(len(c.electors)))
		switch {
		case !c.Up(p):
			c.Restart(p)
		case c.Living() > 1 && c.Rand().IntN(2) == 0:
			c.Crash(p)
		default:
			c.Elect(p)
		}
		c.Sleep(pause(c.Rand(), c.Config.T2()))
	}
}

// ElectSome calls Elect of a random process that is up.
func (c *Electorate) ElectSome() {
	p := c.Rand().IntN(len(c.electors))
	for !c.Up(labrpc.NodeID(p)) {
		p = (p + 1) % len(c.electors)
	}
	c.Elect(labrpc.NodeID(p))
}

// RandomFaults runs n random steps, in each of which a member crashes or restarts. At least
// one member is always up. In the end all members are up.
func (g *Group) RandomFaults(n int) {
	for range n {
		p := labrpc.NodeID(g.Rand().IntN(len(g.members)))
		switch {
		case !g.Up(p):
			g.Restart(p)
		case len(slices.Concat(g.Net().Groups()...)) > 1:
			g.Crash(p)
		}
		g.Sleep(pause(g.Rand(), 2*g.Config.T2()))
	}
	for p := range g.members {
		if !g.Up(labrpc.NodeID(p)) {
			g.Restart(labrpc.NodeID(p))
		}
	}
}

// pause returns a random time of up to most. Short times are more likely.
func pause(r *rand.Rand, most time.Duration) time.Duration {
	return time.Duration(float64(most) * r.Float64() * r.Float64())
}
