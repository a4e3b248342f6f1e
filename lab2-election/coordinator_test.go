package election_test

import (
	"testing"
	"time"

	"distlabs/lab2-election/electiontest"
	"distlabs/labrpc"
)

// One process uses the lock twice. It must get the lock each time, with three messages: REQUEST, GRANT and RELEASE.
func TestOneClient2A(t *testing.T) {
	runLock(t, electiontest.Desk{Clients: 1}, func(c *electiontest.Clients) {
		for range 2 {
			c.Want(1)
			c.WaitForHolder(1)
			c.Leave(1)
		}
		c.ExpectThreeMessagesAnEntry()
	})
}

// Process 1 holds the lock for a minute, and process 2 waits. It must get the lock only after the release. Each of the
// two uses must take exactly three messages: REQUEST, GRANT and RELEASE.
func TestSecondClientWaits2A(t *testing.T) {
	runLock(t, electiontest.Desk{Clients: 2}, func(c *electiontest.Clients) {
		c.WantInTurn(1, 2)
		c.WaitForHolder(1)
		c.Sleep(time.Minute)
		c.ExpectOutside(electiontest.AtMostOneHolder, 2)
		c.Leave(1)
		c.WaitForHolder(2)
		c.Leave(2)
		c.ExpectThreeMessagesAnEntry()
	})
}

// Four processes request the lock and get it in this order.
func TestFirstComeFirstServed2A(t *testing.T) {
	runLock(t, electiontest.Desk{Clients: 4}, func(c *electiontest.Clients) {
		c.WantInTurn(4, 2, 3, 1)
		for _, next := range []int{4, 2, 3, 1} {
			p := node(next)
			c.WaitForHolder(p)
			c.Leave(p)
		}
	})
}

// The RELEASE of process 1 arrives again while process 2 holds the lock and process 3 waits for it. It must not free
// the lock: process 3 must wait.
func TestLateReleaseIsHarmless2A(t *testing.T) {
	runLock(t, electiontest.Desk{Clients: 3}, func(c *electiontest.Clients) {
		c.Want(1)
		c.WaitForHolder(1)
		c.Leave(1)
		c.WantInTurn(2, 3)
		c.WaitForHolder(2)
		c.SayRelease(1, 1)
		c.Sleep(100 * ms)
		c.ExpectOutside(electiontest.AtMostOneHolder, 3)
		c.Leave(2)
		c.WaitForHolder(3)
	})
}

// A quarter of the messages are lost, a quarter arrive twice, and a quarter are late. All
// processes use the lock, one at a time. Then all messages are lost for five seconds, in which
// the holder releases the lock and another process requests it.
func TestLockOnABadNetwork2A(t *testing.T) {
	bad := labrpc.Link{
		Delay:     labrpc.Uniform(0, 10*ms),
		Loss:      0.25,
		Duplicate: 0.25,
		Reorder:   0.25,
		ReorderBy: labrpc.Uniform(10*ms, 60*ms),
	}
	runLock(t, electiontest.Desk{Clients: 4, Link: bad}, func(c *electiontest.Clients) {
		for p := 1; p <= 4; p++ {
			c.Visit(node(p), 5, 10*ms)
		}
		c.WaitForVisits()

		c.Want(1)
		c.WaitForHolder(1)
		c.Net().SetLinks(labrpc.Link{Loss: 1})
		c.Leave(1)
		c.Want(2)
		c.Sleep(5 * time.Second)
		c.Net().SetLinks(bad)
		c.WaitForHolder(2)
	})
}
