package clocks_test

import (
	"testing"

	clocks "distlabs/lab1-clocks"
	"distlabs/lab1-clocks/clocksapi"
	"distlabs/lab1-clocks/clockstest"
	"distlabs/labrpc/simtest"
)

// The example of the handout, with the events a to f.
func TestVectorRules1D(t *testing.T) {
	runVector(t, clockstest.Processes{Count: 3}, func(c *clockstest.Cast[clocksapi.Vector]) {
		expect := func(what string, got clocksapi.Vector, want ...uint64) {
			c.Expect(clockstest.VectorRules, what, got, want)
		}
		expect("event a, the first one of process 0,", c.Tick(0), 1, 0, 0)
		m1 := c.Send(0)
		expect("event b, in which process 0 sends m1,", m1.Stamp, 2, 0, 0)
		expect("event c, in which process 1 receives m1,", c.Receive(1, m1), 2, 1, 0)
		m2 := c.Send(1)
		expect("event d, in which process 1 sends m2,", m2.Stamp, 2, 2, 0)
		expect("event e, the first one of process 2,", c.Tick(2), 0, 0, 1)
		expect("event f, in which process 2 receives m2,", c.Receive(2, m2), 2, 2, 2)
	})
}

// No message connects processes 0 and 1, so their events are concurrent. Compare must return Concurrent for them.
func TestConcurrentEvents1D(t *testing.T) {
	runVector(t, clockstest.Processes{Count: 3}, func(c *clockstest.Cast[clocksapi.Vector]) {
		c.Tick(0)
		c.Tick(1)
		c.Tick(1)
		c.Require(clockstest.CheckCompare(c.History(), clocks.Compare))
		c.Receive(2, c.Send(0))
		c.Require(clockstest.CheckCompare(c.History(), clocks.Compare))
	})
}

// V(a) < V(b) if and only if a happened before b, in 200 random histories on a
// network that loses, delays, duplicates and reorders messages.
func TestRandomHistoriesMatchHappensBefore1D(t *testing.T) {
	runVector(t, clockstest.Processes{Count: 4, Link: badLink}, func(c *clockstest.Cast[clocksapi.Vector]) {
		for range 200 {
			c.Begin()
			c.Random(8)
		}
	})
}

// A message's timestamp must not change when its sender has more events, or when another process receives it. There may
// be hundreds of processes, and Compare must look at every entry, including the last.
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
