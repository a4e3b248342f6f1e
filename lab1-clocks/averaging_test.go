package clocks_test

import (
	"testing"
	"time"

	"distlabs/lab1-clocks/clockstest"
	"distlabs/labrpc"
)

// Clocks that show 3:00, 3:25 and 2:50 must agree on 3:05. (Tanenbaum) Twelve clocks, each a minute ahead of the one
// before it, must agree on their average too.
func TestThreeClocksAgree1B(t *testing.T) {
	t.Run("three", func(t *testing.T) {
		runGroup(t, clockstest.Averaging{
			Machines: []clockstest.Hardware{
				{Ahead: 3 * time.Hour},
				{Ahead: 3*time.Hour + 25*time.Minute},
				{Ahead: 2*time.Hour + 50*time.Minute},
			},
		}, func(g *clockstest.Group) {
			g.Round()
			g.Expect(clockstest.Average, 3*time.Hour+5*time.Minute, 0, 0, 1, 2)
		})
	})
	t.Run("twelve", func(t *testing.T) {
		var machines []clockstest.Hardware
		for i := range 12 {
			machines = append(machines, clockstest.Hardware{Ahead: time.Duration(i) * time.Minute})
		}
		runGroup(t, clockstest.Averaging{Machines: machines}, func(g *clockstest.Group) {
			g.Round()
			g.Expect(clockstest.Average, 5*time.Minute+30*time.Second, 0, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11)
		})
	})
}

// Every message between the averager and machine 2 takes two seconds. An adjustment must still be right when it
// arrives.
func TestSlowLinkToOneMachine1B(t *testing.T) {
	runGroup(t, clockstest.Averaging{
		Machines:    []clockstest.Hardware{{}, {Ahead: 60 * time.Second}, {Ahead: 30 * time.Second}},
		Link:        labrpc.Link{Delay: labrpc.Fixed(10 * ms)},
		CallTimeout: 10 * time.Second,
	}, func(g *clockstest.Group) {
		slow := labrpc.Link{Delay: labrpc.Fixed(2 * time.Second)}
		g.Net().SetLink(0, 2, slow)
		g.Net().SetLink(2, 0, slow)
		g.Round()
		g.Expect(clockstest.RelativeToPresent, 30*time.Second, 0, 0, 1, 2)
	})
}

// Three of six machines are down. The others agree, and the averager does not wait for
// one machine after the other.
func TestDeadMachinesAreLeftOut1B(t *testing.T) {
	runGroup(t, clockstest.Averaging{
		Machines: []clockstest.Hardware{{}, {Ahead: 3 * time.Second}, {Ahead: 6 * time.Second},
			{Ahead: 50 * time.Second}, {Ahead: 60 * time.Second}, {Ahead: 70 * time.Second}},
		Link: labrpc.Link{Delay: labrpc.Fixed(10 * ms)},
	}, func(g *clockstest.Group) {
		for _, id := range []labrpc.NodeID{3, 4, 5} {
			g.Net().Crash(id)
		}
		g.Round()
		g.Expect(clockstest.LiveOnly, 3*time.Second, 0, 0, 1, 2)
	})
}

// The network delivers each adjustment twice, and one of an old round late. Several
// adjustments may arrive at the same time.
func TestAdjustmentIsMadeOnce1B(t *testing.T) {
	runGroup(t, clockstest.Averaging{
		Machines: []clockstest.Hardware{{}, {Ahead: 2 * time.Second}, {Ahead: 4 * time.Second}},
		Link:     labrpc.Link{Delay: labrpc.Uniform(ms, 5*ms), Duplicate: 1},
	}, func(g *clockstest.Group) {
		g.Round()
		g.Sleep(time.Second)
		g.Expect(clockstest.AdjustOnce, 2*time.Second, 5*ms, 0, 1, 2)
		g.Adjust(1, 998, time.Minute)
		g.Adjust(1, 997, time.Hour)
		g.Adjust(1, 1000, 0)
		g.Adjust(1, 999, time.Hour)
		g.Sleep(time.Second)
		g.Expect(clockstest.AdjustOnce, time.Minute+2*time.Second, 5*ms, 1)
		g.AdjustAtOnce(1, 1000)
	})
}
