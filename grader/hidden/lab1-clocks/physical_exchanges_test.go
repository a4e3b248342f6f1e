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
		Tolerate:   clockstest.AnySlip | clockstest.UnfinishedClock,
	}, func(s *clockstest.Site) {
		s.Net().SetLink(0, 1, labrpc.Link{Delay: labrpc.Uniform(ms, 40*ms)})
		s.Net().SetLink(1, 0, labrpc.Link{Delay: labrpc.Uniform(ms, 4*ms)})
		c := s.Client(1)
		for range 2000 {
			c.MustSync()
		}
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
		Tolerate:   clockstest.EarlyBound,
	}, func(s *clockstest.Site) {
		first, second := s.Client(1).MustSync(), s.Client(2).MustSync()
		s.Net().Crash(0)
		s.Client(1).Sync()
		s.Watch(300*time.Second, time.Second)
		s.Client(1).Settle(first)
		s.Client(2).Settle(second)
		s.Watch(4*time.Hour, 10*time.Minute)
	})
}
