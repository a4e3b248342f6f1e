package election_test

import (
	"testing"

	"distlabs/lab2-election/electiontest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

func nodes(processes ...labrpc.NodeID) []labrpc.NodeID { return processes }

// The last process, the heaviest, is down and must not be on the list. There may be 130 processes, of which the last
// twelve are down, and messages may take longer than in other tests. A larger ring would bring programs that poll close
// to the time limit, because their CPU time grows with the square of its size.
func TestDeadAreNotOnTheList2C(t *testing.T) {
	n := simtest.Rarely(t, 130, 5)
	down := simtest.Rarely(t, 12, 1)
	bound := simtest.Vary(t, 10*ms, 70*ms)
	o := electiontest.Election{Processes: n, Bound: bound, Tolerate: electiontest.AnySlip}
	runRing(t, o, func(c *electiontest.Electorate) {
		for i := range down {
			c.Crash(node(n - 1 - i))
		}
		heaviest := node(n - 1 - down)
		c.Elect(2)
		c.WaitForCoordinator(electiontest.Agreement)
		c.Settle()
		c.Expect(electiontest.ListIsTheLiving, 0, heaviest)
	})
}

// All processes start an election at the same time. Each ELECTION and each COORDINATOR must go around the ring once,
// and all must agree on the heaviest process. In the second run, half of the ring is down. If the messages wait for
// each other, they don't come back within two turns.
func TestAllInitiate2C(t *testing.T) {
	const n = 6
	o := electiontest.Election{Processes: n, Random: true, Tolerate: electiontest.AnySlip}
	runRing(t, o, func(c *electiontest.Electorate) {
		c.Elect(0, 1, 2, 3, 4, 5)
		c.WaitForCoordinator(electiontest.EveryElectionEnds)
		c.Settle()
		c.ExpectSent(electiontest.EveryElectionEnds, n*n, "Ring.Election")
		c.ExpectSent(electiontest.EveryElectionEnds, n*n, "Ring.Coordinator")
	})
	o = electiontest.Election{Processes: 2 * n, Random: true, Tolerate: electiontest.AnySlip}
	runRing(t, o, func(c *electiontest.Electorate) {
		c.Crash(6, 7, 8, 9, 10, 11)
		c.Elect(0, 1, 2, 3, 4, 5)
		c.WaitForCoordinator(electiontest.EveryElectionEnds)
		c.Settle()
	})
}

// The initiator crashes while its ELECTION travels around the ring. The message must not travel forever, and the
// others must agree on a coordinator. Later that one crashes, and so does the initiator of the next election, twice.
func TestInitiatorDies2C(t *testing.T) {
	runRing(t, electiontest.Election{Processes: 8, Tolerate: electiontest.AnySlip}, func(c *electiontest.Electorate) {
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
// travel forever.
func TestInitiatorDiesTelling2C(t *testing.T) {
	o := electiontest.Election{Processes: 5, Tolerate: electiontest.AnySlip &^ electiontest.WrongHops}
	runRing(t, o, func(c *electiontest.Electorate) {
		c.Elect(1)
		c.WaitUntilSent(electiontest.Agreement, 2, "Ring.Coordinator")
		c.Crash(1)
		c.WaitForCoordinator(electiontest.Agreement)
		c.Settle()
		c.Expect(electiontest.Agreement, 0, 4)
	})
}
