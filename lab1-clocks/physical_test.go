package clocks_test

import (
	"testing"
	"time"

	"distlabs/lab1-clocks/clocksapi"
	"distlabs/lab1-clocks/clockstest"
	"distlabs/labrpc"
)

const ms = time.Millisecond

// On a network without delay, the clock is correct after one exchange and its
// correction.
func TestClientLearnsTheTime1A(t *testing.T) {
	runSite(t, clockstest.Physical{
		Clients:    []clockstest.Hardware{{Ahead: -300 * ms}, {Ahead: 200 * ms}},
		Discipline: clocksapi.Discipline{Drift: 1e-5, MaxRTT: ms, MaxSkew: ms, Slew: 0.05},
	}, func(s *clockstest.Site) {
		for client := 1; client <= 2; client++ {
			c := s.Client(client)
			c.Settle(c.MustSync())
		}
	})
}

// Request and reply take 50 ms each, which is also MinDelay. So the client can
// calculate the exact time.
func TestDelayIsCompensated1A(t *testing.T) {
	runSite(t, clockstest.Physical{
		Clients: []clockstest.Hardware{{Ahead: 70 * ms}},
		Discipline: clocksapi.Discipline{
			Drift: 1e-5, MinDelay: 50 * ms, MaxRTT: 200 * ms, MaxSkew: 20 * ms, Slew: 0.05,
		},
		Link: labrpc.Link{Delay: labrpc.Fixed(50 * ms)},
	}, func(s *clockstest.Site) {
		c := s.Client(1)
		c.Settle(c.MustSync())
	})
}

// Two clocks move apart by up to 2r seconds each second. With r = 1e-5, an exchange
// every 50 s keeps them within 1 ms.
func TestSkewStaysWithinDelta1A(t *testing.T) {
	runSite(t, clockstest.Physical{
		Clients:    []clockstest.Hardware{{Ahead: 40 * ms, Drift: 1e-5}, {Ahead: -40 * ms, Drift: -1e-5}},
		Discipline: clocksapi.Discipline{Drift: 1e-5, MaxRTT: ms, MaxSkew: ms, Slew: 0.05},
	}, func(s *clockstest.Site) {
		s.Keep(220*time.Second, 250*ms)
	})
}

// The client's clock is a second fast. It must run slower and not go backwards.
func TestTimeNeverRunsBackwards1A(t *testing.T) {
	runSite(t, clockstest.Physical{
		Clients:    []clockstest.Hardware{{Ahead: time.Second, Drift: 1e-4}},
		Discipline: clocksapi.Discipline{Drift: 1e-4, MinDelay: 5 * ms, MaxRTT: 60 * ms, MaxSkew: 50 * ms, Slew: 0.1},
		Link:       labrpc.Link{Delay: labrpc.Uniform(5*ms, 15*ms)},
	}, func(s *clockstest.Site) {
		c := s.Client(1)
		estimate := c.MustSync()
		s.Watch(2*time.Second, 10*ms)
		c.Settle(estimate)
	})
}

// On a network that loses, delays, duplicates and reorders messages, a clock is never
// wrong by more than its Bound.
func TestBoundHoldsOnABadNetwork1A(t *testing.T) {
	runSite(t, clockstest.Physical{
		Clients:    []clockstest.Hardware{{Ahead: 200 * ms, Drift: 1e-3}, {Ahead: -200 * ms, Drift: -1e-3}},
		Discipline: clocksapi.Discipline{Drift: 1e-3, MinDelay: 2 * ms, MaxRTT: 60 * ms, MaxSkew: 500 * ms, Slew: 0.1},
		Link: labrpc.Link{
			Delay:     labrpc.Uniform(2*ms, 20*ms),
			Loss:      0.3,
			Duplicate: 0.3,
			Reorder:   0.3,
			ReorderBy: labrpc.Uniform(0, 100*ms),
		},
	}, func(s *clockstest.Site) {
		for range 60 {
			s.Client(1).Sync()
			s.Client(2).Sync()
			s.Watch(2*time.Second, 100*ms)
		}
	})
}
