// Package owntests has tests as students write them, with nodes that crash, restart or are cut off. The reference
// solutions are correct, so they must pass: the functions for tests may not expect anything of such a node that it
// cannot do.
package owntests

import (
	"testing"
	"time"

	"distlabs/lab1-clocks/clocksapi"
	"distlabs/lab1-clocks/clockstest"
	"distlabs/labrpc"
	clocks "distlabs/solutions/lab1-clocks"
)

const ms = time.Millisecond

// without returns the nodes below count except p.
func without(p, count labrpc.NodeID) (rest []labrpc.NodeID) {
	for q := range count {
		if q != p {
			rest = append(rest, q)
		}
	}
	return rest
}

// Node 0 is the time server, and node 2 a client.
func TestClocksSurviveFaults(t *testing.T) {
	site := clockstest.Physical{
		Clients: []clockstest.Hardware{
			{Ahead: -100 * ms, Drift: 1e-4},
			{Ahead: 50 * ms, Drift: -1e-4},
			{Ahead: 20 * ms},
		},
		Discipline: clocksapi.Discipline{Drift: 1e-4, MinDelay: 5 * ms, MaxRTT: 60 * ms, MaxSkew: 100 * ms, Slew: 0.1},
		Link:       labrpc.Link{Delay: labrpc.Uniform(5*ms, 20*ms)},
		Virtual:    time.Hour,
	}
	for _, p := range []labrpc.NodeID{0, 2} {
		clockstest.RunPhysical(t, clocks.NewTimeServer, clocks.NewClient, site, func(s *clockstest.Site) {
			s.Keep(time.Minute, 100*ms)
			s.Net().Crash(p)
			s.Keep(5*time.Minute, time.Second)
			s.Net().Restart(p)
			s.Watch(time.Second, 100*ms)
			s.Client(2).MustSync()
			s.Keep(5*time.Minute, time.Second)
			s.Net().Partition(without(p, 4), []labrpc.NodeID{p})
			s.Keep(5*time.Minute, time.Second)
			s.Net().Heal()
			s.Keep(5*time.Minute, time.Second)
		})
	}
}

func TestMachinesSurviveFaults(t *testing.T) {
	group := clockstest.Averaging{
		Machines: []clockstest.Hardware{
			{},
			{Ahead: 3 * time.Second},
			{Ahead: 6 * time.Second},
			{Ahead: 9 * time.Second},
		},
		Link: labrpc.Link{Delay: labrpc.Fixed(10 * ms)},
	}
	clockstest.RunAveraging(t, clocks.NewMachine, clocks.NewAverager, group, func(g *clockstest.Group) {
		together := func() {
			g.Round()
			g.ExpectTogether(clockstest.Average, ms)
		}
		g.Net().Crash(3)
		together()
		g.Net().Restart(3)
		together()
		g.Expect(clockstest.Average, g.Ahead(0), ms, 3)
		g.Net().Partition(without(2, 4), []labrpc.NodeID{2})
		together()
		g.Net().Heal()
		together()
	})
}

func TestLogicalClocksSurviveFaults(t *testing.T) {
	link := labrpc.Link{Delay: labrpc.Uniform(0, 10*ms), Loss: 0.1, Duplicate: 0.1}
	processes := clockstest.Processes{Count: 3, Link: link}
	clockstest.RunVector(t, clocks.NewVectorClock, processes, func(c *clockstest.Cast[clocksapi.Vector]) {
		c.Random(20)
		c.Net().Crash(1)
		c.Random(20)
		c.Net().Restart(1)
		c.Random(20)
		c.Begin()
		c.Random(20)
	})
}
