package clocks_test

import (
	"fmt"
	"testing"
	"time"

	clocks "distlabs/lab1-clocks"
	"distlabs/lab1-clocks/clocksapi"
	"distlabs/lab1-clocks/clockstest"
	"distlabs/labrpc"
)

// ResyncInterval must return (δ-2e)/(2r), or 0 if there is no time left.
func TestResyncInterval1A(t *testing.T) {
	runSite(t, clockstest.Physical{}, func(s *clockstest.Site) {
		for _, x := range []struct {
			skew, residual time.Duration
			drift          float64
			want           time.Duration
		}{
			{ms, 0, 1e-5, 50 * time.Second},
			{ms, 250 * time.Microsecond, 1e-5, 25 * time.Second},
			{100 * ms, 10 * ms, 1e-3, 40 * time.Second},
			{2 * time.Second, 0, 1.0 / 86400, 24 * time.Hour},
			{time.Minute, 0, 1e-3, 30_000 * time.Second},
			{ms, 500 * time.Microsecond, 1e-5, 0},
			{ms, time.Second, 1e-5, 0},
		} {
			s.ExpectInterval(fmt.Sprintf("ResyncInterval(%v, %v, %g)", x.skew, x.residual, x.drift),
				clocks.ResyncInterval(x.skew, x.residual, x.drift), x.want)
		}
	})
}

// Interval allows for a slow clock, for the error of the last estimate and for the
// duration of the next exchange. The error of the estimate is 5 ms. So there is no time to
// wait if two clients may differ by 10 ms, and almost none if they may differ by 10.1 ms. There
// is none before the first exchange either.
func TestIntervalIsInTrueTime1A(t *testing.T) {
	for _, skew := range []time.Duration{100 * ms, 10*ms + 100*time.Microsecond, 10 * ms} {
		runSite(t, clockstest.Physical{
			Clients:    []clockstest.Hardware{{Ahead: 40 * ms, Drift: -1e-3}},
			Discipline: clocksapi.Discipline{Drift: 1e-3, MinDelay: 5 * ms, MaxRTT: 30 * ms, MaxSkew: skew, Slew: 0.05},
		}, func(s *clockstest.Site) {
			s.Net().SetLink(1, 0, labrpc.Link{Delay: labrpc.Fixed(5 * ms)})
			s.Net().SetLink(0, 1, labrpc.Link{Delay: labrpc.Fixed(15 * ms)})
			c := s.Client(1)
			c.ExpectDue(clocksapi.Estimate{Error: clocksapi.UnknownError})
			c.ExpectDue(c.MustSync())
		})
	}
}

// To keep 1 ms, clients must synchronise every 50 s; 51 s is too long. Clients that may
// differ by 2 % more than 1 ms wait for 51 s, and do differ by more than 1 ms.
func TestSlightlyLongerIntervalIsTooLong1A(t *testing.T) {
	runSite(t, clockstest.Physical{
		Clients:    []clockstest.Hardware{{Ahead: 40 * ms, Drift: 1e-5}, {Ahead: -40 * ms, Drift: -1e-5}},
		Discipline: clocksapi.Discipline{Drift: 1e-5, MaxRTT: ms, MaxSkew: ms + 20*time.Microsecond, Slew: 0.05},
	}, func(s *clockstest.Site) {
		s.ExpectSkewAbove(ms, s.Keep(220*time.Second, 250*ms))
	})
}

// On a network with delays, each exchange leaves an error, so that less of δ remains for the drift. The clients must
// synchronise earlier, so that they never differ by more than δ.
func TestSkewWithDelay1A(t *testing.T) {
	runSite(t, clockstest.Physical{
		Clients: []clockstest.Hardware{
			{Ahead: 300 * ms, Drift: 1e-3}, {Ahead: -300 * ms, Drift: -1e-3}, {Drift: 2e-4},
		},
		Discipline: clocksapi.Discipline{Drift: 1e-3, MinDelay: 5 * ms, MaxRTT: 40 * ms, MaxSkew: 60 * ms, Slew: 0.05},
		Link:       labrpc.Link{Delay: labrpc.Uniform(5*ms, 15*ms)},
	}, func(s *clockstest.Site) {
		s.Keep(300*time.Second, 100*ms)
	})
}
