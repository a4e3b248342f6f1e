// This file has the further tests: situations that the hidden tests also check. "lab test" runs
// them when the other tests have passed. They earn no points, and the grader ignores this file.
// Updates of the course replace it, so write your own tests in own_test.go. Names that begin with
// TestFurther or further are reserved for this file.

package clocks_test

import (
	"testing"
	"time"

	"distlabs/lab1-clocks/clocksapi"
	"distlabs/lab1-clocks/clockstest"
	"distlabs/labrpc"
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

// Goroutines read the clock during an exchange. They must not wait for the reply.
func TestFurtherNowDuringSync1A(t *testing.T) {
	runSite(t, furtherSite(1e-3), func(s *clockstest.Site) {
		stop := s.Readers(s.Client(1), 2, 2*ms)
		s.Client(1).MustSync()
		stop()
	})
}

// Requests are fast and replies are slow, and then the reverse. The error of each estimate must
// allow for both.
func TestFurtherUnequalDelays1A(t *testing.T) {
	runSite(t, furtherSite(1e-3), func(s *clockstest.Site) {
		fast := labrpc.Link{Delay: labrpc.Fixed(5 * ms)}
		slow := labrpc.Link{Delay: labrpc.Fixed(45 * ms)}

		s.Net().SetLink(1, 0, fast)
		s.Net().SetLink(0, 1, slow)
		s.Client(1).MustSync()
		s.Watch(2*time.Second, 100*ms)

		s.Net().SetLink(1, 0, slow)
		s.Net().SetLink(0, 1, fast)
		s.Client(1).MustSync()
		s.Watch(2*time.Second, 100*ms)
	})
}

// The server is down for five minutes. Bound must grow while the clock drifts.
func TestFurtherServerIsDown1A(t *testing.T) {
	runSite(t, furtherSite(1e-3), func(s *clockstest.Site) {
		s.Client(1).MustSync()
		s.Net().Crash(0)
		s.Client(1).Sync()
		s.Watch(5*time.Minute, 5*time.Second)
	})
}

// The hardware clock is slow. Interval must allow for this, for the error of the last estimate,
// and for the duration of the next exchange.
func TestFurtherSlowClock1A(t *testing.T) {
	runSite(t, furtherSite(-1e-3), func(s *clockstest.Site) {
		client := s.Client(1)
		for range 3 {
			client.ExpectDue(client.MustSync())
			s.Sleep(time.Second)
		}
	})
}

// The averager's own clock is wrong by an hour. It does not count in the average, but it is adjusted.
func TestFurtherWrongAverager1B(t *testing.T) {
	group := clockstest.Averaging{
		Machines: []clockstest.Hardware{{Ahead: time.Hour}, {Ahead: 60 * time.Second}, {Ahead: 30 * time.Second}},
		Outlier:  time.Minute,
	}
	runGroup(t, group, func(g *clockstest.Group) {
		g.Round()
		g.Expect(clockstest.OutlierLeftOut, 45*time.Second, 0, 0, 1, 2)
	})
}

// Messages to machine 2 take longer than those to machine 1, and machine 3 is down.
func TestFurtherDelaysDiffer1B(t *testing.T) {
	group := clockstest.Averaging{
		Machines: []clockstest.Hardware{{}, {Ahead: 3 * time.Second}, {Ahead: 6 * time.Second}, {Ahead: time.Minute}},
		Link:     labrpc.Link{Delay: labrpc.Fixed(10 * ms)},
	}
	runGroup(t, group, func(g *clockstest.Group) {
		slow := labrpc.Link{Delay: labrpc.Fixed(80 * ms)}
		g.Net().SetLink(0, 2, slow)
		g.Net().SetLink(2, 0, slow)
		g.Net().Crash(3)
		g.Round()
		g.Expect(clockstest.LiveOnly, 3*time.Second, 0, 0, 1, 2)
	})
}

// After the first round all clocks agree, so a second round must not change them. The averager
// must compare the readings with its adjusted clock, not with its hardware clock.
func TestFurtherSecondRound1B(t *testing.T) {
	group := clockstest.Averaging{
		Machines: []clockstest.Hardware{{}, {Ahead: 3 * time.Second}, {Ahead: 6 * time.Second}},
	}
	runGroup(t, group, func(g *clockstest.Group) {
		for range 2 {
			g.Round()
			g.Expect(clockstest.Average, 3*time.Second, 0, 0, 1, 2)
		}
	})
}

// Several goroutines use a clock at the same time. Each event must get its own time.
func TestFurtherGoroutines1C(t *testing.T) {
	runLamport(t, clockstest.Processes{Count: 3}, func(c *clockstest.Cast[clocksapi.Stamp]) {
		c.ExpectEveryEvent(func(s clocksapi.Stamp) uint64 { return s.Time })
	})
}

// A message arrives after its sender has had another event. Its timestamp must not have changed.
func TestFurtherLateMessage1D(t *testing.T) {
	runVector(t, clockstest.Processes{Count: 3}, func(c *clockstest.Cast[clocksapi.Vector]) {
		message := c.Send(0)
		c.Tick(0)
		c.Receive(1, message)
	})
}

// Several goroutines use a clock at the same time. Each event must be counted.
func TestFurtherGoroutines1D(t *testing.T) {
	runVector(t, clockstest.Processes{Count: 3}, func(c *clockstest.Cast[clocksapi.Vector]) {
		c.ExpectEveryEvent(func(v clocksapi.Vector) uint64 { return v[0] })
	})
}
