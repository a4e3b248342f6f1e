package election_test

import (
	"testing"
	"time"

	"distlabs/lab2-election/electiontest"
	"distlabs/labrpc"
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
	runRing(t, electiontest.Election{Processes: 6}, func(c *electiontest.Electorate) {
		c.Crash(2, 3)
		c.Elect(0)
		c.WaitForCoordinator(electiontest.NextThatIsUp)
		c.Settle()
		c.Expect(electiontest.Agreement, 1, 5)
	})
}

// Two processes start an election at the same time. Each election takes two messages for
// each of the four processes that are up, and two for process 4, which is down.
func TestTwoInitiators2C(t *testing.T) {
	runRing(t, electiontest.Election{Processes: 5, RealTime: true}, func(c *electiontest.Electorate) {
		c.Crash(4)
		c.Elect(0, 2)
		c.WaitForCoordinator(electiontest.EveryElectionEnds)
		c.Settle()
		c.ExpectSent(electiontest.RingCount, 2*(4+1), "Ring.Election")
		c.ExpectSent(electiontest.RingCount, 2*(4+1), "Ring.Coordinator")
	})
}

// The last process is the heaviest, and the first one starts the election.
func TestEveryoneIsOnTheList2C(t *testing.T) {
	runRing(t, electiontest.Election{Processes: 3}, func(c *electiontest.Electorate) {
		c.Elect(0)
		c.WaitForCoordinator(electiontest.Agreement)
		c.Settle()
		c.Expect(electiontest.Agreement, 0, 2)
	})
}

// Processes crash and restart during elections. After one more election without crashes, all
// agree. In the second run, process 1 crashes while its ELECTION is on its way, and restarts at
// once. The old ELECTION returns to it with process 4 on the list, which is down. Process 1 must
// recognise by the round that the message is old.
func TestCrashesDuringElections2C(t *testing.T) {
	runRing(t, electiontest.Election{Processes: 6, Random: true, Duplicate: 0.1}, func(c *electiontest.Electorate) {
		for range 5 {
			c.RandomFaults(4)
			c.Settle()
			c.ElectSome()
			c.WaitForCoordinator(electiontest.Agreement)
			c.Settle()
		}
	})
	runRing(t, electiontest.Election{Processes: 5}, func(c *electiontest.Electorate) {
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
