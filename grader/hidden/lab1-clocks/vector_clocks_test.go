package clocks_test

import (
	"testing"

	clocks "distlabs/lab1-clocks"
	"distlabs/lab1-clocks/clocksapi"
	"distlabs/lab1-clocks/clockstest"
	"distlabs/labrpc/simtest"
)

// Compare must return the relation between any two events of random histories.
func TestCompareAgreesWithHistory1D(t *testing.T) {
	runVector(t, clockstest.Processes{Count: 5, Link: badLink}, func(c *clockstest.Cast[clocksapi.Vector]) {
		for range 10 {
			c.Begin()
			c.Random(30)
			c.Require(clockstest.CheckCompare(c.History(), clocks.Compare))
		}
	})
}

// The timestamp of a message must not change while its sender has further events. The last of hundreds of
// processes counts like the others.
func TestMessageKeepsItsStamp1D(t *testing.T) {
	runVector(t, clockstest.Processes{Count: simtest.Vary(t, 300, 3)}, func(c *clockstest.Cast[clocksapi.Vector]) {
		m := c.Send(0)
		c.Tick(0)
		c.Tick(0)
		c.Receive(1, m)
		c.Receive(2, m)
		last := c.Net().Nodes() - 1
		c.Receive(0, c.Send(last))
		c.Tick(last)
		c.Require(clockstest.CheckCompare(c.History(), clocks.Compare))
	})
}

// The vector of a message must also contain what its sender has learnt from earlier messages.
func TestKnowledgeIsPassedOn1D(t *testing.T) {
	runVector(t, clockstest.Processes{Count: 4}, func(c *clockstest.Cast[clocksapi.Vector]) {
		c.Tick(0)
		c.Receive(1, c.Send(0)) // the first event of process 1
		old := c.Send(1)
		c.Receive(2, c.Send(1))
		c.Receive(3, c.Send(2))
		c.Expect(clockstest.VectorRules, "receiving an old message", c.Receive(3, old), clocksapi.Vector{2, 3, 2, 2})
	})
}

// Several goroutines use the clock at the same time. No event may be lost.
func TestEveryEventCounts1D(t *testing.T) {
	runVector(t, clockstest.Processes{Count: 2, RealTime: true}, func(c *clockstest.Cast[clocksapi.Vector]) {
		c.ExpectEveryEvent(func(v clocksapi.Vector) uint64 { return v[0] })
	})
}
