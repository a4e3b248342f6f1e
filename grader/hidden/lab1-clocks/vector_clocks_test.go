package clocks_test

import (
	"testing"

	"distlabs/lab1-clocks"
	"distlabs/lab1-clocks/clocksapi"
	"distlabs/lab1-clocks/clockstest"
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

// Several goroutines use the clock at the same time. No event may be lost.
func TestEveryEventCounts1D(t *testing.T) {
	o := clockstest.Processes{Count: 2, RealTime: true, Tolerate: clockstest.AnySlip}
	runVector(t, o, func(c *clockstest.Cast[clocksapi.Vector]) {
		c.ExpectEveryEvent(func(v clocksapi.Vector) uint64 { return v[0] })
	})
}
