package clocks_test

import (
	"testing"

	clocks "distlabs/lab1-clocks"
	"distlabs/lab1-clocks/clocksapi"
	"distlabs/lab1-clocks/clockstest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// Each kind of event gets the time that the rules of the handout require.
func TestLamportRules1C(t *testing.T) {
	runLamport(t, clockstest.Processes{Count: 3}, func(c *clockstest.Cast[clocksapi.Stamp]) {
		expect := func(what string, got clocksapi.Stamp, time uint64, process int) {
			c.Expect(clockstest.LamportRules, what, got, clocksapi.Stamp{Time: time, Process: process})
		}
		expect("the first event of process 0", c.Tick(0), 1, 0)
		expect("the second event of process 0", c.Tick(0), 2, 0)
		m1 := c.Send(0)
		expect("sending message 1", m1.Stamp, 3, 0)
		expect("receiving message 1, the first event of process 1", c.Receive(1, m1), 4, 1)
		m2 := c.Send(1)
		expect("sending message 2", m2.Stamp, 5, 1)
		for want := uint64(1); want <= 7; want++ {
			expect("an event of process 2", c.Tick(2), want, 2)
		}
		expect("receiving message 2, after seven events of process 2", c.Receive(2, m2), 8, 2)
		expect("receiving message 1 again", c.Receive(1, m1), 6, 1)
	})
}

// Less compares times, then processes. The order agrees with what happened before
// what.
func TestTotalOrder1C(t *testing.T) {
	link := labrpc.Link{Delay: labrpc.Uniform(0, 10*ms)}
	runLamport(t, clockstest.Processes{Count: 3, Link: link}, func(c *clockstest.Cast[clocksapi.Stamp]) {
		for _, process := range []int{2, 0, 1, 1, 0, 2} { // three events have time 1, and three have time 2
			c.Tick(process)
		}
		c.Random(40)
		c.Require(clockstest.CheckLess(c.History(), clocks.Less))
	})
}

// If a happened before b, then C(a) < C(b), in 200 random histories on a network
// that loses, delays, duplicates and reorders messages.
func TestRandomHistoriesKeepOrder1C(t *testing.T) {
	runLamport(t, clockstest.Processes{Count: 4, Link: badLink}, func(c *clockstest.Cast[clocksapi.Stamp]) {
		for range 200 {
			c.Begin()
			c.Random(8)
		}
	})
}

// The receiver may have had fewer or more events than the sender. Either way, the receive must get a larger time than
// both the send and the receiver's earlier events. Less must order all these events, even among hundreds of processes.
func TestReceiptComesAfterSending1C(t *testing.T) {
	o := clockstest.Processes{Count: simtest.Vary(t, 300, 3), Tolerate: clockstest.AnySlip}
	runLamport(t, o, func(c *clockstest.Cast[clocksapi.Stamp]) {
		c.Receive(1, c.Send(0)) // the first event of both processes
		for range 5 {
			c.Tick(0)
		}
		c.Receive(1, c.Send(0)) // from a process with a larger time
		for range 9 {
			c.Tick(1)
		}
		c.Send(1)
		c.Receive(1, c.Send(2)) // from a process with a smaller time
		c.Tick(1)
		for p := range min(c.Net().Nodes(), 120) {
			c.Tick(p)
		}
		c.Tick(c.Net().Nodes() - 1)
		clockstest.ExpectTotalOrder(c, clocks.Less)
	})
}
