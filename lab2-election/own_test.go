package election_test

import (
	"testing"

	"distlabs/lab2-election/electiontest"
	"distlabs/labrpc"
)

// This file is yours: updates of the course do not change it, and its tests have no points.
// Copy an example, and change its name, its steps and the network. The name must begin
// with TestOwn and end with the part. This command runs your tests with 200 seeds:
//
//	go tool lab stress lab2-election -run TestOwn -runs 200

// Three clients use the lock on a network that loses and duplicates messages.
func TestOwnSlowNetwork2A(t *testing.T) {
	network := labrpc.Link{Delay: labrpc.Uniform(0, 20*ms), Loss: 0.1, Duplicate: 0.1}
	runLock(t, electiontest.Desk{Clients: 3, Link: network}, func(c *electiontest.Clients) {
		c.Want(1)
		c.WaitForHolder(1)
		c.Want(2, 3)
		c.Sleep(100 * ms)
		c.Leave(1)
		c.WaitForServed(2, 3)
	})
}

// The heaviest of four processes is down, and the lightest starts an election.
func TestOwnHeaviestIsDown2B(t *testing.T) {
	runBully(t, electiontest.Election{Processes: 4}, func(c *electiontest.Electorate) {
		c.Crash(3)
		c.Elect(0)
		c.WaitForChosen(electiontest.Agreement, 2)
	})
}

// Process 1 is down, so the messages of an election must skip it.
func TestOwnGapInTheRing2C(t *testing.T) {
	runRing(t, electiontest.Election{Processes: 4}, func(c *electiontest.Electorate) {
		c.Crash(1)
		c.Elect(0)
		c.WaitForChosen(electiontest.Agreement, 3)
	})
}
