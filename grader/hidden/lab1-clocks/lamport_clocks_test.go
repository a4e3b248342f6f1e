package clocks_test

import (
	"testing"

	clocks "distlabs/lab1-clocks"
	"distlabs/lab1-clocks/clocksapi"
	"distlabs/lab1-clocks/clockstest"
	"distlabs/labrpc/simtest"
)

// The receiver may have had fewer or more events than the sender. In both cases, the receiving must have a larger
// time than the sending and than earlier events of the receiver. Less must order these events and the first ones
// of all processes.
func TestReceiptComesAfterSending1C(t *testing.T) {
	runLamport(t, clockstest.Processes{Count: simtest.Vary(t, 300, 3)}, func(c *clockstest.Cast[clocksapi.Stamp]) {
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
		c.Require(clockstest.CheckLess(c.History(), clocks.Less))
	})
}

// Several goroutines use the clock at the same time. Each event must have a time of its own.
func TestEveryEventHasATime1C(t *testing.T) {
	runLamport(t, clockstest.Processes{Count: 2, RealTime: true}, func(c *clockstest.Cast[clocksapi.Stamp]) {
		c.ExpectEveryEvent(func(s clocksapi.Stamp) uint64 { return s.Time })
	})
}
