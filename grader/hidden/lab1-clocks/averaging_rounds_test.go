package clocks_test

import (
	"testing"
	"time"

	"distlabs/lab1-clocks/clockstest"
	"distlabs/labrpc"
)

// Clocks drift and delays vary. A round every 20 s must keep the clocks together.
func TestRoundsKeepMachinesTogether1B(t *testing.T) {
	runGroup(t, clockstest.Averaging{
		Machines: []clockstest.Hardware{
			{Ahead: -ms, Drift: 1e-4}, {Ahead: 90 * ms, Drift: -1e-4}, {Drift: 5e-5}, {Ahead: 50 * ms, Drift: -2e-5},
		},
		Link: labrpc.Link{Delay: labrpc.Uniform(5*ms, 15*ms)},
	}, func(g *clockstest.Group) {
		const drifted = 20 * time.Second / 5000 // 2r of the time between two rounds
		for range 20 {
			g.Round()
			g.Sleep(20 * time.Second)
			g.ExpectTogether(clockstest.Average, 10*ms+drifted+ms)
		}
	})
}
