package clocks_test

import (
	"testing"
	"time"

	"distlabs/lab1-clocks/clocksapi"
	"distlabs/lab1-clocks/clockstest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// With any delays, the estimate is within ±(RTT/2 - min) of the true time, and Error
// states this limit. Five runs make ten thousand exchanges.
func TestTenThousandExchanges1A(t *testing.T) {
	runSite(t, clockstest.Physical{
		Clients:    []clockstest.Hardware{{Ahead: 20 * ms, Drift: -5e-5}},
		Discipline: clocksapi.Discipline{Drift: 5e-5, MinDelay: ms, MaxRTT: 100 * ms, MaxSkew: 100 * ms, Slew: 0.2},
	}, func(s *clockstest.Site) {
		s.Net().SetLink(0, 1, labrpc.Link{Delay: labrpc.Uniform(ms, 40*ms)})
		s.Net().SetLink(1, 0, labrpc.Link{Delay: labrpc.Uniform(ms, 4*ms)})
		c := s.Client(1)
		for range 2000 {
			c.MustSync()
		}
	})
}

// One message takes all of the additional delay, so the estimate is wrong by the
// largest possible error. The client's clock is slow and measures a round trip that is
// slightly too short. Error must allow for this too.
func TestOneSidedDelayAttainsTheBound1A(t *testing.T) {
	runSite(t, clockstest.Physical{
		Clients:    []clockstest.Hardware{{Ahead: 10 * ms, Drift: -1e-4}},
		Discipline: clocksapi.Discipline{Drift: 1e-4, MinDelay: 5 * ms, MaxRTT: 100 * ms, MaxSkew: 100 * ms, Slew: 0.2},
	}, func(s *clockstest.Site) {
		c := s.Client(1)
		quick := labrpc.Link{Delay: labrpc.Fixed(5 * ms)}
		slow := labrpc.Link{Delay: labrpc.Fixed(45 * ms)}
		s.Net().SetLink(1, 0, quick)
		s.Net().SetLink(0, 1, slow)
		c.ExpectEstimate(c.MustSync(), -20*ms)
		s.Net().SetLink(1, 0, slow)
		s.Net().SetLink(0, 1, quick)
		c.ExpectEstimate(c.MustSync(), 20*ms)
	})
}

// One reply takes a second, which would cause an error of up to 500 ms. The client must ignore it.
// Before that, Bound shrinks during a correction, and two goroutines call Sync at the same time.
func TestLateReplyIsThrownAway1A(t *testing.T) {
	runSite(t, clockstest.Physical{
		Clients:     []clockstest.Hardware{{Ahead: 30 * ms}},
		Discipline:  clocksapi.Discipline{Drift: 1e-6, MinDelay: 5 * ms, MaxRTT: 50 * ms, MaxSkew: 50 * ms, Slew: 0.1},
		Link:        labrpc.Link{Delay: labrpc.Fixed(5 * ms)},
		CallTimeout: 3 * time.Second,
	}, func(s *clockstest.Site) {
		c := s.Client(1)
		estimate := c.MustSync()
		s.Sleep(200 * ms)
		now, bound := c.Reading()
		if off := now.Sub(s.True()).Abs(); bound > off+ms {
			s.Failf(clockstest.ErrorBound, "200ms after an exchange with an Error of %v, client 1's clock was off by "+
				"%v, but Bound returned %v; Bound should include only the part of the correction that hasn't been "+
				"applied yet",
				estimate.Error, off, bound)
		}
		c.Settle(estimate)
		c.Overlap(8 * ms)
		s.Net().SetLink(0, 1, labrpc.Link{Delay: labrpc.Fixed(time.Second)})
		c.Sync()
		s.Watch(10*time.Second, 100*ms)
		c.Settle(estimate)
	})
}

// The server is down for a long time. An exchange fails, the clock drifts with its
// hardware clock, and Bound grows with the drift. Nobody can keep to δ then. The clocks are usual, very good
// ones, which are adjusted as slowly as those of Unix, or bad ones.
func TestBoundGrowsWhileTheServerIsAway1A(t *testing.T) {
	type clock struct {
		ahead, other time.Duration
		drift, slew  float64
	}
	o := simtest.Vary(t,
		clock{ahead: 30 * ms, other: -30 * ms, drift: 1e-4, slew: 0.1},
		clock{ahead: 5 * ms, other: 30 * time.Microsecond, drift: 2.4e-6, slew: 0.0004},
		clock{ahead: 30 * ms, other: -30 * ms, drift: 1e-3, slew: 0.1},
	)
	runSite(t, clockstest.Physical{
		Clients:    []clockstest.Hardware{{Ahead: -o.ahead, Drift: o.drift}, {Ahead: -o.other, Drift: -o.drift}},
		Discipline: clocksapi.Discipline{Drift: o.drift, MaxRTT: ms, MaxSkew: 10 * ms, Slew: o.slew},
		Virtual:    5 * time.Hour,
	}, func(s *clockstest.Site) {
		first, second := s.Client(1).MustSync(), s.Client(2).MustSync()
		s.Net().Crash(0)
		s.Client(1).Sync()
		s.Client(1).ExpectDue(first)
		s.Watch(300*time.Second, time.Second)
		s.Client(1).Settle(first)
		s.Client(2).Settle(second)
		s.Watch(4*time.Hour, 10*time.Minute)
	})
}

// Goroutines read the clock during an exchange. Now and Bound must return immediately, and not wait for the reply. The
// clock shows any time before, the time server need not be the first node, and an exchange takes exactly MaxRTT.
func TestNowDoesNotWaitForTheNetwork1A(t *testing.T) {
	const year = 365 * 24 * time.Hour
	ahead := simtest.Vary(t, -100*time.Hour, 30*time.Minute, -30*year, 100*year, 0)
	server := simtest.Vary[labrpc.NodeID](t, 2, 0, 3)
	runSite(t, clockstest.Physical{
		Clients: []clockstest.Hardware{{Ahead: ahead}},
		Discipline: clocksapi.Discipline{
			Server: server, Drift: 1e-5, MinDelay: 200 * ms, MaxRTT: 400 * ms, MaxSkew: time.Second, Slew: 0.1,
		},
		Link: labrpc.Link{Delay: labrpc.Fixed(200 * ms)},
	}, func(s *clockstest.Site) {
		c := s.Client(1)
		readers := s.Readers(c, 4, 10*ms)
		for range 3 {
			c.MustSync()
		}
		readers()
	})
}
