// This file has the further tests: single steps of the handout, and situations that the hidden tests also check.
// "lab test" runs those that the handout names along with the public tests, and the rest once all of these pass.
// They earn no points, and the grader ignores this file.
// Updates of the course replace it, so write your own tests in own_test.go. Names that begin with
// TestFurther or further are reserved for this file.

package clocks_test

import (
	"testing"
	"time"

	"distlabs/lab1-clocks/clocksapi"
	"distlabs/lab1-clocks/clockstest"
	"distlabs/lab1-clocks/replicatest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// furtherSite has one client, whose clock is 100 ms behind and has this drift.
func furtherSite(drift float64) clockstest.Physical {
	return clockstest.Physical{
		Clients: []clockstest.Hardware{{Ahead: -100 * ms, Drift: drift}},
		Discipline: clocksapi.Discipline{
			Drift:    1e-3,
			MinDelay: 5 * ms,
			MaxRTT:   70 * ms,
			MaxSkew:  100 * ms,
			Slew:     0.1,
		},
		Link: labrpc.Link{Delay: labrpc.Uniform(5*ms, 20*ms)},
	}
}

// The client synchronises twice, and the second correction must replace the rest of the first. Its clock is slow and
// so are the replies, so each estimate has the largest possible error. Then the server is down for five minutes. Bound
// must grow while the clock drifts, but no faster than necessary.
func TestFurtherServerIsDown1A(t *testing.T) {
	site := furtherSite(-1e-3)
	site.CallTimeout = 60 * ms // less than MaxRTT, so only Call's result shows that there was no reply
	runSite(t, site, func(s *clockstest.Site) {
		s.Net().SetLink(1, 0, labrpc.Link{Delay: labrpc.Fixed(5 * ms)})
		s.Net().SetLink(0, 1, labrpc.Link{Delay: labrpc.Fixed(45 * ms)})
		s.Client(1).MustSync()
		s.Watch(200*ms, 50*ms)
		estimate := s.Client(1).MustSync()
		s.Watch(2*time.Second, 500*ms)
		s.Client(1).Settle(estimate)
		s.Net().Crash(0)
		s.Client(1).Sync()
		s.Watch(5*time.Minute, 5*time.Second)
		s.Client(1).Settle(estimate)
	})
}

// The server is down for four hours. Depending on the seed, the clock is a bad one, or a very good one that is slewed as
// slowly as on Unix. The correction must finish, and Bound must keep up with the drift.
func TestFurtherLongOutage1A(t *testing.T) {
	type rates struct{ drift, slew float64 }
	clock := simtest.Vary(t, rates{drift: 2.4e-6, slew: 0.0004}, rates{drift: 1e-3, slew: 0.1})
	runSite(t, clockstest.Physical{
		Clients:    []clockstest.Hardware{{Ahead: -5 * ms, Drift: clock.drift}},
		Discipline: clocksapi.Discipline{Drift: clock.drift, MaxRTT: ms, MaxSkew: 10 * ms, Slew: clock.slew},
		Virtual:    5 * time.Hour,
	}, func(s *clockstest.Site) {
		estimate := s.Client(1).MustSync()
		s.Net().Crash(0)
		s.Watch(5*time.Minute, 30*time.Second)
		s.Client(1).Settle(estimate)
		s.Watch(4*time.Hour, 20*time.Minute)
	})
}

// After the first round all clocks agree, so a second round must not change them. The averager
// must compare the readings with its adjusted clock, not with its hardware clock. Machine 3 is down
// until the third round, which must adjust every clock again.
func TestFurtherSecondRound1B(t *testing.T) {
	group := clockstest.Averaging{
		Machines: []clockstest.Hardware{
			{}, {Ahead: 3 * time.Second}, {Ahead: 6 * time.Second}, {Ahead: 7 * time.Second},
		},
	}
	runGroup(t, group, func(g *clockstest.Group) {
		g.Net().Crash(3)
		for range 2 {
			g.Round()
			g.Expect(clockstest.Average, 3*time.Second, 0, 0, 1, 2)
		}
		g.Net().Restart(3)
		g.Round()
		g.Expect(clockstest.Average, 4*time.Second, 0, 0, 1, 2, 3)
	})
}

// The clocks drift, and the delays change: machine 1 is slow in the first round, and later each message has a random
// delay. Every round must measure the round-trip times anew and make even small adjustments.
func TestFurtherManyRounds1B(t *testing.T) {
	const (
		fastest, slowest = 5 * ms, 15 * ms // one message
		drift            = 1e-4
		interval         = 20 * time.Second

		measured = slowest - fastest                            // two readings can each be wrong by half of this
		drifted  = time.Duration(2 * drift * float64(interval)) // between the fastest and the slowest clock
	)
	group := clockstest.Averaging{
		Machines: []clockstest.Hardware{{Drift: drift}, {Ahead: 80 * ms, Drift: -drift}, {Drift: drift / 2}, {}},
	}
	runGroup(t, group, func(g *clockstest.Group) {
		slow := labrpc.Link{Delay: labrpc.Fixed(4 * slowest)}
		g.Net().SetLink(0, 1, slow)
		g.Net().SetLink(1, 0, slow)
		g.Round()

		g.Net().SetLinks(labrpc.Link{Delay: labrpc.Uniform(fastest, slowest)})
		for range 20 {
			g.Round()
			g.Sleep(interval)
			g.ExpectTogether(clockstest.Average, measured+drifted+ms) // 1 ms is for rounding
		}
	})
}

// Several goroutines use a clock at the same time. Each event must get its own time.
func TestFurtherGoroutines1C(t *testing.T) {
	runLamport(t, clockstest.Processes{Count: 3}, func(c *clockstest.Cast[clocksapi.Stamp]) {
		c.ExpectEveryEvent(func(s clocksapi.Stamp) uint64 { return s.Time })
	})
}

// Several goroutines use a clock at the same time. Each event must be counted.
func TestFurtherGoroutines1D(t *testing.T) {
	runVector(t, clockstest.Processes{Count: 3}, func(c *clockstest.Cast[clocksapi.Vector]) {
		c.ExpectEveryEvent(func(v clocksapi.Vector) uint64 { return v[0] })
	})
}

// Clients keep changing servers, while links come and go.
func TestFurtherChangingLinks1R(t *testing.T) {
	runReplicas(t, replicatest.Uneven, func(c *replicatest.Cluster) {
		c.Weather(replicatest.Storm{Calls: 300, Cuts: true})
	})
}

// The network loses, duplicates and delays messages.
func TestFurtherBadNetwork1R(t *testing.T) {
	runReplicas(t, replicatest.Bad, func(c *replicatest.Cluster) {
		c.Weather(replicatest.Storm{Calls: 200})
		c.Calm()
	})
}

// Servers crash and links come and go, while the network loses, duplicates and delays messages. The servers that are
// still connected must then agree, and finally all of them.
func TestFurtherEverything1R(t *testing.T) {
	runReplicas(t, replicatest.Bad, func(c *replicatest.Cluster) {
		c.Weather(replicatest.Storm{Calls: 400, Cuts: true, Restarts: true})
		c.Calm()
		c.Converge()
	})
}

// In random schedules, messages are reordered or lost, links are cut, and servers crash at any point.
func TestFurtherRandomSchedules1R(t *testing.T) {
	simtest.Explore(t, 6_000, func(t *testing.T) {
		runReplicas(t, replicatest.Uneven, func(c *replicatest.Cluster) { c.Write(0, 0, "x") })
	})
}
