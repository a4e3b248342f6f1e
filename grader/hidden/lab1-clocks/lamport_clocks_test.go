package clocks_test

import (
	"testing"

	"distlabs/lab1-clocks/clocksapi"
	"distlabs/lab1-clocks/clockstest"
)

// Several goroutines use the clock at the same time. Each event must have a time of its own.
func TestEveryEventHasATime1C(t *testing.T) {
	o := clockstest.Processes{Count: 2, RealTime: true, Tolerate: clockstest.AnySlip}
	runLamport(t, o, func(c *clockstest.Cast[clocksapi.Stamp]) {
		c.ExpectEveryEvent(func(s clocksapi.Stamp) uint64 { return s.Time })
	})
}
