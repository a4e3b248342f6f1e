package solutions

import (
	"strconv"
	"testing"
	"time"

	"distlabs/lab1-clocks/clocksapi"
	"distlabs/lab1-clocks/clockstest"
	"distlabs/lab2-election/electiontest"
	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"

	clocks "distlabs/solutions/lab1-clocks"
	election "distlabs/solutions/lab2-election"
	chord "distlabs/solutions/lab3-chord"
)

// useExtremeDelays makes every message take either the shortest or the longest delay. A whole conversation can then
// overtake one slow message, which hardly ever happens if the delays are spread evenly.
func useExtremeDelays(w *simtest.World, shortest, longest time.Duration) {
	slowShares := []float64{0.05, 0.2, 0.5}
	w.Net().SetLinks(labrpc.Link{
		Delay:     labrpc.Fixed(shortest),
		Reorder:   slowShares[w.Rand().IntN(len(slowShares))],
		ReorderBy: labrpc.Fixed(longest - shortest),
	})
}

func sleepUpTo(w *simtest.World, longest time.Duration) {
	w.Sleep(time.Duration(w.Rand().Int64N(int64(longest))))
}

// An estimate is worst if one direction takes MinDelay and the other takes the rest of MaxRTT. The clocks also drift
// apart as fast as they may.
func TestClocksWithExtremeDelays1A(t *testing.T) {
	const ms = time.Millisecond
	d := clocksapi.Discipline{Drift: 1e-3, MinDelay: 5 * ms, MaxRTT: 60 * ms, MaxSkew: 100 * ms, Slew: 0.1}
	site := clockstest.Physical{
		Clients:    []clockstest.Hardware{{Ahead: -100 * ms, Drift: d.Drift}, {Ahead: 50 * ms, Drift: -d.Drift}},
		Discipline: d,
	}
	repeatAsSubtests(t, func(t *testing.T) {
		clockstest.RunPhysical(t, clocks.NewTimeServer, clocks.NewClient, site, func(s *clockstest.Site) {
			useExtremeDelays(s.World, d.MinDelay, d.MaxRTT-d.MinDelay-ms/10) // a fast clock overestimates the round trip
			s.Keep(3*time.Minute, 500*ms)
		})
	})
}

// electAfterFaults checks that once the faults have stopped, one more election chooses the heaviest process.
func electAfterFaults(c *electiontest.Electorate) {
	useExtremeDelays(c.World, time.Microsecond, c.Config.Bound)
	c.RandomFaults(12)
	c.Settle()
	c.ElectSome()
	c.WaitForCoordinator(electiontest.Agreement)
}

func TestBullyWithExtremeDelays2B(t *testing.T) {
	repeatAsSubtests(t, func(t *testing.T) {
		electiontest.RunBully(t, election.NewBully, electiontest.Election{Processes: 4}, electAfterFaults)
	})
}

func TestRingElectionWithExtremeDelays2C(t *testing.T) {
	repeatAsSubtests(t, func(t *testing.T) {
		electiontest.RunRing(t, election.NewRing, electiontest.Election{Processes: 4}, electAfterFaults)
	})
}

// Members crash and restart while all of them compete for the lock.
func TestMembersWithExtremeDelays2D(t *testing.T) {
	const members = 3
	repeatAsSubtests(t, func(t *testing.T) {
		electiontest.RunMembers(t, election.NewMember, electiontest.Members{Count: members}, func(g *electiontest.Group) {
			useExtremeDelays(g.World, time.Microsecond, g.Config.Bound)
			for range 3 {
				for p := range labrpc.NodeID(members) {
					g.Visit(p, 3, 2*g.Config.Bound)
				}
				g.RandomFaults(6)
				g.WaitForVisits()
			}
		})
	})
}

// runChordWithExtremeDelays runs body on a ring of the given members, which has room for nodes 0 to 7 and already holds
// a key for each identifier. Afterwards the ring must heal and return the latest values.
func runChordWithExtremeDelays(t *testing.T, members []labrpc.NodeID, body func(c *chordtest.Ring, keys []string)) {
	setup := chordtest.RingSetup{Machines: 8, Members: members, Numbered: true, Bits: 3, Stabilise: 200 * time.Millisecond}
	repeatAsSubtests(t, func(t *testing.T) {
		chordtest.RunRing(t, chord.NewChord, setup, func(c *chordtest.Ring) {
			useExtremeDelays(c.World.World, 10*time.Microsecond, 10*time.Millisecond)
			keys := c.KeysFor(0, 1, 2, 3, 4, 5, 6, 7)
			for _, key := range keys {
				c.Put(c.AnyNode(), key, "first")
			}
			body(c, keys)
			c.WaitForRing(chordtest.RingHeals)
			c.GetAll()
		})
	})
}

// Each operation starts as soon as the previous one has returned, so the previous one's messages may still be in flight.
func TestChordHandoversWithExtremeDelays3D(t *testing.T) {
	runChordWithExtremeDelays(t, []labrpc.NodeID{0}, func(c *chordtest.Ring, keys []string) {
		for _, i := range c.Rand().Perm(7) {
			p := labrpc.NodeID(i + 1)
			c.Join(p, c.AnyNode())
			c.Put(p, keys[p], "second")
			if c.Rand().IntN(4) > 0 {
				c.Leave(c.AnyNode())
			}
			c.Get(c.AnyNode(), keys[p])
		}
	})
}

// rewriteKeys makes node 0 read and replace random keys.
func rewriteKeys(c *chordtest.Ring, keys []string) {
	for i := range 12 {
		key := keys[c.Rand().IntN(len(keys))]
		c.Get(0, key)
		c.Put(0, key, strconv.Itoa(i))
	}
}

// Neighbours join and leave at the same time, while a client uses their keys.
func TestChordChurnWithExtremeDelays3D(t *testing.T) {
	runChordWithExtremeDelays(t, []labrpc.NodeID{0, 2, 5, 6, 7}, func(c *chordtest.Ring, keys []string) {
		acts := []func(){
			func() { c.JoinAtOnce(0, 3, 4) },
			func() { c.LeaveAtOnce(2, 5) },
			func() { rewriteKeys(c, keys[1:6]) },
		}
		c.Together(len(acts), func(i int) { acts[i]() })
	})
}

// Nodes join the gap that a crash has left, so they start without a predecessor.
func TestChordRepairWithExtremeDelays3D(t *testing.T) {
	runChordWithExtremeDelays(t, []labrpc.NodeID{0, 1, 5, 6, 7}, func(c *chordtest.Ring, keys []string) {
		c.Crash(1)
		sleepUpTo(c.World.World, 200*time.Millisecond)
		c.While(func() { c.JoinAtOnce(0, 3, 4) }, func() { rewriteKeys(c, keys[2:6]) })
	})
}
