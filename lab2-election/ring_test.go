package election_test

import (
	"math"
	"testing"
	"time"

	"distlabs/lab2-election/electiontest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// An election takes two messages for each process.
func TestOnceAroundTheRing2C(t *testing.T) {
	runRing(t, electiontest.Election{Processes: 5}, func(c *electiontest.Electorate) {
		c.Elect(1)
		c.WaitForCoordinator(electiontest.Agreement)
		c.Settle()
		c.ExpectSent(electiontest.RingCount, 5, "Ring.Election")
		c.ExpectSent(electiontest.RingCount, 5, "Ring.Coordinator")
	})
}

// Processes 2 and 3 are down. Process 1 sends the message to process 4 instead.
func TestDeadSuccessorsAreSkipped2C(t *testing.T) {
	runRing(t, electiontest.Election{Processes: 6, Tolerate: electiontest.AnySlip}, func(c *electiontest.Electorate) {
		c.Crash(2, 3)
		c.Elect(0)
		c.WaitForCoordinator(electiontest.NextThatIsUp)
		c.WaitUntilSent(electiontest.NextThatIsUp, 4, "Ring.Election") // guessing the winner isn't enough
		c.Settle()
		c.Expect(electiontest.Agreement, 1, 5)
	})
}

// Two processes start an election at the same time. Each election takes two messages for
// each of the four processes that are up, and two for process 4, which is down.
func TestTwoInitiators2C(t *testing.T) {
	o := electiontest.Election{Processes: 5, RealTime: true, Tolerate: electiontest.AnySlip}
	runRing(t, o, func(c *electiontest.Electorate) {
		c.Crash(4)
		c.Elect(0, 2)
		c.WaitForCoordinator(electiontest.EveryElectionEnds)
		c.Settle()
		c.ExpectSent(electiontest.RingCount, 2*(4+1), "Ring.Election")
		c.ExpectSent(electiontest.RingCount, 2*(4+1), "Ring.Coordinator")
	})
}

// The last process is the heaviest, and the first one starts the election. During the next election, Chosen must still
// return the winner.
func TestEveryoneIsOnTheList2C(t *testing.T) {
	o := electiontest.Election{Processes: 3, Tolerate: electiontest.AnySlip &^ electiontest.UnorderedLists}
	runRing(t, o, func(c *electiontest.Electorate) {
		c.Elect(0)
		c.WaitForCoordinator(electiontest.Agreement)
		c.WaitUntilSent(electiontest.ListIsTheLiving, 3, "Ring.Election") // guessing the winner isn't enough
		c.Settle()
		c.Expect(electiontest.Agreement, 0, 2)
		c.Elect(0)
		c.Expect(electiontest.Agreement, 0, 2)
	})
}

// Processes crash and restart during elections. After one more election without crashes, all
// agree. In the second run, process 1 crashes while its ELECTION is on its way, and restarts at
// once. The old ELECTION returns to it with process 4 on the list, which is down. Process 1 must
// recognise by the round that the message is old.
func TestCrashesDuringElections2C(t *testing.T) {
	o := electiontest.Election{Processes: 6, Random: true, Duplicate: 0.1, Tolerate: electiontest.AnySlip}
	runRing(t, o, func(c *electiontest.Electorate) {
		for range 5 {
			c.RandomFaults(4)
			c.Settle()
			c.ElectSome()
			c.WaitForCoordinator(electiontest.Agreement)
			c.Settle()
		}
	})
	runRing(t, electiontest.Election{Processes: 5, Tolerate: electiontest.AnySlip}, func(c *electiontest.Electorate) {
		c.Elect(1)
		c.Sleep(45 * time.Millisecond) // process 4 has sent it on
		c.Crash(4, 1)
		c.Restart(1)
		quick := labrpc.Fixed(100 * time.Microsecond) // a COORDINATOR can overtake the new ELECTION
		c.Net().SetLinks(labrpc.Link{Delay: quick})
		c.Settle()
		c.Expect(electiontest.Agreement, 0, 3)
	})
}

// The heaviest process must become the coordinator wherever it is on the list, and the second heaviest must replace it
// after a crash. The weights are negative, or so far apart that subtracting them overflows. Config.Bound is 70 ms.
func TestHeaviestOfTheList2C(t *testing.T) {
	weights := simtest.Vary(t, []int{-50, -12, -3, -3, -9}, []int{math.MinInt, -1, math.MaxInt, math.MaxInt, 0})
	o := electiontest.Election{Processes: 5, Weights: weights, Bound: 70 * ms, Tolerate: electiontest.AnySlip}
	runRing(t, o, func(c *electiontest.Electorate) {
		c.Elect(0)
		c.WaitForChosen(electiontest.Agreement, 3)
		c.Elect(3) // now process 2 is the last one on the list
		c.Settle()
		c.WaitForChosen(electiontest.Agreement, 3)
		c.Crash(3)
		c.Elect(4)
		c.WaitForChosen(electiontest.Agreement, 2)
	})
}

// An election takes two messages for each process that is up, and two for process 6, which is
// down. After that no more messages are sent. In the second run, process 0 crashes before the
// COORDINATOR reaches it, so the message comes back with fewer hops than the length of its list.
// The initiator must still discard it. In the third run, a finished election's two-turn timeout expires during the
// next election, and must not make the initiator start over.
func TestMessagesAreRemoved2C(t *testing.T) {
	o := electiontest.Election{Processes: 7, Random: true, Tolerate: electiontest.AnySlip}
	runRing(t, o, func(c *electiontest.Electorate) {
		c.Crash(6)
		c.Elect(3, 3) // the second call has no effect
		c.WaitForCoordinator(electiontest.Agreement)
		c.Settle()
		c.ExpectSent(electiontest.RingCount, 2*6+2, "Ring.Election", "Ring.Coordinator")
	})
	runRing(t, electiontest.Election{Processes: 5, Tolerate: electiontest.AnySlip}, func(c *electiontest.Electorate) {
		c.Elect(1)
		c.WaitUntilSent(electiontest.Agreement, 1, "Ring.Coordinator")
		c.Crash(0)
		c.Settle()
		c.ExpectSent(electiontest.OneTurn, 4+1, "Ring.Coordinator")
	})
	runRing(t, electiontest.Election{Processes: 5, Tolerate: electiontest.AnySlip}, func(c *electiontest.Electorate) {
		c.Elect(1)
		c.Sleep(2*c.Config.Turn() - 3*c.Config.Bound)
		c.Elect(1)
		c.Settle()
		c.ExpectSent(electiontest.RingCount, 2*5, "Ring.Election")
	})
}

// Each message from process 2 to process 0 arrives a second time 9 ms later, which is still within the bound. By then
// the winner, process 1, has crashed, and process 0 has started another election. The old messages must not affect the
// new election, which process 2 must win.
func TestMessagesOfAnEarlierRound2C(t *testing.T) {
	o := electiontest.Election{Processes: 3, Weights: []int{0, 2, 1}, Tolerate: electiontest.AnySlip}
	runRing(t, o, func(c *electiontest.Electorate) {
		quick := labrpc.Fixed(ms / 10)
		c.Net().SetLinks(labrpc.Link{Delay: quick})
		c.Net().SetLink(2, 0, labrpc.Link{Delay: quick, Duplicate: 1, ReorderBy: labrpc.Fixed(9 * ms)})
		c.Elect(0)
		c.WaitForChosen(electiontest.Agreement, 1)
		c.Crash(1)
		c.Elect(0)
		c.Settle()
		c.WaitForChosen(electiontest.Agreement, 2)
	})
}

// All the other processes are down, so process 1 must become the coordinator. Before its election, Chosen must return
// false. In the second run, the ring has only one process.
func TestAlone2C(t *testing.T) {
	o := electiontest.Election{Processes: 8, Tolerate: electiontest.AnySlip &^ electiontest.ElectionAtStart}
	runRing(t, o, func(c *electiontest.Electorate) {
		c.Crash(0, 2, 3, 4, 5, 6, 7)
		c.ExpectNone(electiontest.Agreement, 1)
		c.Elect(1)
		c.WaitForCoordinator(electiontest.Agreement)
		c.Settle()
	})
	o = electiontest.Election{Processes: 1, Tolerate: electiontest.AnySlip &^ electiontest.ElectionAtStart}
	runRing(t, o, func(c *electiontest.Electorate) {
		c.Elect(0)
		c.WaitForCoordinator(electiontest.Agreement)
		c.Settle()
	})
}

// A message is lost because its sender and its receiver both crash, so the initiator must start over. In the first run,
// the ELECTION is lost in two rounds in a row. In the second run, the COORDINATOR is lost before it reaches processes 4
// and 0. Both times, the processes that are up must agree on a coordinator.
func TestCarrierDies2C(t *testing.T) {
	runRing(t, electiontest.Election{Processes: 7, Tolerate: electiontest.AnySlip}, func(c *electiontest.Electorate) {
		c.Elect(1)
		c.WaitUntilSent(electiontest.Agreement, 3, "Ring.Election") // from process 3 to process 4
		c.Sleep(12 * ms)                                            // process 4 has sent it on
		c.Crash(4, 5)                                               // before it arrives at process 5
		c.Count()
		// From process 3 to process 6, in the next round.
		c.WaitUntilSent(electiontest.EveryElectionEnds, 5, "Ring.Election")
		c.Sleep(12 * ms)
		c.Crash(6, 0)
		c.WaitForCoordinator(electiontest.EveryElectionEnds)
		c.Settle()
		c.Expect(electiontest.Agreement, 1, 3)
	})
	runRing(t, electiontest.Election{Processes: 5, Tolerate: electiontest.AnySlip}, func(c *electiontest.Electorate) {
		c.Elect(1)
		c.WaitUntilSent(electiontest.Agreement, 1, "Ring.Coordinator") // from process 1 to process 2
		c.Sleep(12 * ms)                                               // process 2 has sent it on
		c.Crash(2, 3)                                                  // before it arrives at process 3
		c.WaitForCoordinator(electiontest.EveryElectionEnds)
		c.Settle()
		c.Expect(electiontest.Agreement, 0, 4)
	})
}

// The heaviest process restarts twice and becomes the coordinator each time. Its first election after a restart must
// succeed, and take exactly two messages for each process.
func TestRecoveredProcessElects2C(t *testing.T) {
	o := electiontest.Election{Processes: 4, Random: true, Tolerate: electiontest.AnySlip}
	runRing(t, o, func(c *electiontest.Electorate) {
		elect := func(p labrpc.NodeID) {
			c.Elect(p)
			c.WaitForCoordinator(electiontest.Agreement)
			c.Settle()
		}
		for range 2 {
			elect(3)
			elect(3)
			c.Crash(3)
			elect(0)
			c.Count()
			c.Restart(3)
			c.WaitForCoordinator(electiontest.RecoveredElects)
			c.Settle()
			c.ExpectSent(electiontest.RingCount, 2*4, "Ring.Election", "Ring.Coordinator")
		}
	})
}
