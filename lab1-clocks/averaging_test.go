package clocks_test

import (
	"sync"
	"testing"
	"time"

	"distlabs/lab1-clocks/clockstest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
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
//
// In the second run, machine 1 crashes after its clock has been read. The round must end without waiting for it to
// restart, and the others must still be adjusted.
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
	runGroup(t, clockstest.Averaging{
		Machines: []clockstest.Hardware{{}, {Ahead: 3 * time.Second}, {Ahead: 6 * time.Second}},
		Link:     labrpc.Link{Delay: labrpc.Fixed(10 * ms)},
	}, func(g *clockstest.Group) {
		var outage sync.WaitGroup
		outage.Go(func() {
			g.Sleep(25 * ms) // the adjustments are on their way
			g.Net().Crash(1)
			g.Sleep(5 * g.Net().CallTimeout())
			g.Net().Restart(1)
		})
		g.Round()
		g.Expect(clockstest.Average, 3*time.Second, 0, 0, 2)
		outage.Wait()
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

// One clock is wrong by an hour or by years. It must not count for the average, but it must be adjusted. Another one
// differs from the median by exactly Outlier, so it counts. With some seeds, hundreds of other machines already show
// the average time. In the second run, all adjustments are 0, but the averager must still send them.
func TestOutlierIsLeftOut1B(t *testing.T) {
	const year = 365 * 24 * time.Hour
	machines := []clockstest.Hardware{
		{Ahead: 10 * time.Second}, {Ahead: -10 * time.Second}, {Ahead: simtest.Vary(t, 30*year, -time.Hour)},
		{Ahead: -30 * time.Second}, {Ahead: 70 * time.Second},
	}
	for range simtest.Vary(t, 0, 300) {
		machines = append(machines, clockstest.Hardware{Ahead: 10 * time.Second})
	}
	o := clockstest.Averaging{Machines: machines, Outlier: time.Minute, Averager: simtest.Vary(t, 0, 1)}
	runGroup(t, o, func(g *clockstest.Group) {
		g.Round()
		// A sum of hundreds of times is not exact in floats.
		g.Expect(clockstest.OutlierLeftOut, 10*time.Second, ms, 0, 1, 2, 3, 4)
	})
	runGroup(t, clockstest.Averaging{Machines: make([]clockstest.Hardware, 3)}, func(g *clockstest.Group) {
		g.Round()
		if sent := g.Net().Counts().Methods["Machine.Adjust"].Requests; sent < 2 {
			g.Fail(clockstest.Rules.Broken(clockstest.AdjustOnce, "two machines with the average time replied, but "+
				"the averager sent %d adjustments; a machine that isn't sent one will still accept a late adjustment "+
				"from an earlier round",
				sent).
				Because("Send the adjustment even if it is 0, because it carries the round number."))
		}
	})
}

// The averager's own clock is wrong by an hour. It must not count for the average, but it must be adjusted. The number
// of clocks is even, so the median is the earlier of the two in the middle. In the second run, the averager is the
// only machine that is up, so its clock must not change.
func TestAveragerIsTheOutlier1B(t *testing.T) {
	runGroup(t, clockstest.Averaging{
		Machines: []clockstest.Hardware{
			{Ahead: -time.Hour}, {Ahead: 0}, {Ahead: 2 * time.Second}, {Ahead: 61 * time.Second},
			{Ahead: 0}, {Ahead: 2 * time.Second}, {Ahead: 0}, {Ahead: 2 * time.Second},
		},
		Outlier: time.Minute,
	}, func(g *clockstest.Group) {
		g.Round()
		g.Expect(clockstest.OutlierLeftOut, time.Second, 0, 0, 1, 2, 3)
	})
	machines := make([]clockstest.Hardware, simtest.Vary(t, 200, 1))
	machines[0].Ahead = time.Hour
	runGroup(t, clockstest.Averaging{Machines: machines}, func(g *clockstest.Group) {
		for down := 1; down < len(machines); down++ {
			g.Net().Crash(labrpc.NodeID(down))
		}
		g.Round()
		g.Expect(clockstest.Average, time.Hour, 0, 0)
	})
}

// Each machine has a different delay, which is the same in both directions. The averager must add half of the
// round-trip time to each reading. The slowest round trip takes almost a whole call timeout, so there is no time for
// extra calls. Then a machine crashes, and its earlier reading must not count in the next round.
func TestReadingsAreCompensated1B(t *testing.T) {
	runGroup(t, clockstest.Averaging{
		Machines:    []clockstest.Hardware{{Ahead: 100 * ms}, {Ahead: -500 * ms}, {Ahead: 300 * ms}, {Ahead: 901 * ms}},
		CallTimeout: 700 * ms,
	}, func(g *clockstest.Group) {
		for to, delay := range []time.Duration{0, 10 * ms, 80 * ms, 330 * ms} {
			link := labrpc.Link{Delay: labrpc.Fixed(delay)}
			g.Net().SetLink(0, labrpc.NodeID(to), link)
			g.Net().SetLink(labrpc.NodeID(to), 0, link)
		}
		g.Round()
		g.Expect(clockstest.DelayCompensated, 200*ms+ms/4, 0, 0, 1, 2, 3)
		g.Net().Crash(3)
		g.Round()
		g.Expect(clockstest.LiveOnly, 200*ms+ms/4, 0, 0, 1, 2)
	})
}
