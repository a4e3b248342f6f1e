package election_test

import (
	"testing"

	"distlabs/lab2-election/electiontest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

func nodes(processes ...labrpc.NodeID) []labrpc.NodeID { return processes }

// The last process, the heaviest, is down and must not be on the list. There may be hundreds of processes, of which the
// last twelve are down, and messages may take longer than in other tests.
func TestDeadAreNotOnTheList2C(t *testing.T) {
	n := simtest.Rarely(t, 200, 5)
	down := simtest.Rarely(t, 12, 1)
	bound := simtest.Vary(t, 10*ms, 70*ms)
	runRing(t, electiontest.Election{Processes: n, Bound: bound}, func(c *electiontest.Electorate) {
		for i := range down {
			c.Crash(node(n - 1 - i))
		}
		heaviest := node(n - 1 - down)
		c.Elect(2)
		c.WaitForCoordinator(electiontest.Agreement)
		c.Settle()
		c.Expect(electiontest.ListIsTheLiving, 0, heaviest)
		c.Elect(0)
		c.Expect(electiontest.Agreement, 0, heaviest) // until the next election ends
	})
}

// All processes start an election at the same time. Each ELECTION and each COORDINATOR must go around the ring once,
// and all must agree on the heaviest process.
func TestAllInitiate2C(t *testing.T) {
	const n = 6
	runRing(t, electiontest.Election{Processes: n, Random: true}, func(c *electiontest.Electorate) {
		c.Elect(0, 1, 2, 3, 4, 5)
		c.WaitForCoordinator(electiontest.EveryElectionEnds)
		c.Settle()
		c.ExpectSent(electiontest.EveryElectionEnds, n*n, "Ring.Election")
		c.ExpectSent(electiontest.EveryElectionEnds, n*n, "Ring.Coordinator")
	})
}

// The initiator crashes while its ELECTION travels around the ring. The message must not travel for ever, and the
// others must agree on a coordinator. Later that one crashes, and so does the initiator of the next election, twice.
func TestInitiatorDies2C(t *testing.T) {
	runRing(t, electiontest.Election{Processes: 8}, func(c *electiontest.Electorate) {
		for initiator, coordinator := range nodes(7, 6, 5) {
			c.Count()
			c.Elect(node(initiator))
			c.WaitUntilSent(electiontest.Agreement, 3, "Ring.Election")
			c.Crash(node(initiator))
			c.WaitForCoordinator(electiontest.Agreement)
			c.Settle()
			c.Expect(electiontest.Agreement, 3, coordinator)
			c.Crash(coordinator)
		}
	})
}

// The initiator crashes while its COORDINATOR travels around the ring. The message must not
// travel for ever.
func TestInitiatorDiesTelling2C(t *testing.T) {
	runRing(t, electiontest.Election{Processes: 5}, func(c *electiontest.Electorate) {
		c.Elect(1)
		c.WaitUntilSent(electiontest.Agreement, 2, "Ring.Coordinator")
		c.Crash(1)
		c.WaitForCoordinator(electiontest.Agreement)
		c.Settle()
		c.Expect(electiontest.Agreement, 0, 4)
	})
}

// Processes crash before they send the message on. Its initiator starts again. In the first run it is the
// ELECTION, twice, and in the second run the COORDINATOR, which processes 4 and 0 have not received. In both, the
// processes that are up must agree on a coordinator.
func TestCarrierDies2C(t *testing.T) {
	runRing(t, electiontest.Election{Processes: 7}, func(c *electiontest.Electorate) {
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
	runRing(t, electiontest.Election{Processes: 5}, func(c *electiontest.Electorate) {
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
	runRing(t, electiontest.Election{Processes: 4, Random: true}, func(c *electiontest.Electorate) {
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
