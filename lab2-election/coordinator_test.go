package election_test

import (
	"testing"
	"time"

	"distlabs/lab2-election/electiontest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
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
	runLock(t, electiontest.Desk{Clients: 4, Tolerate: electiontest.AnySlip}, func(c *electiontest.Clients) {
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
	runLock(t, electiontest.Desk{Clients: 3, Tolerate: electiontest.AnySlip}, func(c *electiontest.Clients) {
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

// Every message arrives twice. The coordinator must not queue a duplicate REQUEST or answer it with another GRANT, so
// each use of the lock must still take exactly three messages. At the end, the clients' very first messages arrive
// once more and must be ignored too.
func TestRepeatedRequestIsOneRequest2A(t *testing.T) {
	desk := electiontest.Desk{
		Clients:  3,
		Link:     labrpc.Link{Delay: labrpc.Uniform(ms, 10*ms), Duplicate: 1},
		Limits:   simtest.Limits{Virtual: 2 * time.Hour},
		Tolerate: electiontest.AnySlip,
	}
	times := simtest.Rarely(t, 120, 12)
	runLock(t, desk, func(c *electiontest.Clients) {
		for p := 1; p <= 3; p++ {
			c.Visit(node(p), times, 5*ms)
		}
		c.WaitForVisits()
		c.ExpectThreeMessagesAnEntry()
		c.SayRequest(1, 1)
		c.WantInTurn(2, 3)
		c.WaitForHolder(2)
		c.SayRequest(2, 1)
		c.SayRelease(2, 1)
		c.SayGrant(3, 1)
		c.Sleep(100 * ms)
		c.ExpectOutside(electiontest.AtMostOneHolder, 3)
		c.Leave(2)
		c.WaitForHolder(3)
	})
}

// The first RELEASE of process 1 arrives again while it holds the lock for the second time. It must not free the lock:
// process 2 must wait.
func TestReleaseOfAnEarlierEntry2A(t *testing.T) {
	runLock(t, electiontest.Desk{Clients: 2, Tolerate: electiontest.AnySlip}, func(c *electiontest.Clients) {
		c.Want(1)
		c.WaitForHolder(1)
		c.Leave(1)
		c.WantInTurn(1, 2)
		c.WaitForHolder(1)
		c.SayRelease(1, 1)
		c.Sleep(100 * ms)
		c.ExpectOutside(electiontest.AtMostOneHolder, 2)
		c.Leave(1)
		c.WaitForHolder(2)
	})
}

// A process may take the lock only with the GRANT for its current request, and the coordinator must resend a GRANT
// until it is acknowledged. In "late", process 1's first GRANT arrives again during its second call to Lock, which has
// to wait for up to six minutes. In "unacknowledged", all of process 1's acknowledgements are lost for three seconds
// while it holds the lock. Then every GRANT for process 2 is lost for up to four minutes.
func TestRepeatedGrantIsHarmless2A(t *testing.T) {
	t.Run("late", func(t *testing.T) {
		runLock(t, electiontest.Desk{Clients: 2, Tolerate: electiontest.AnySlip}, func(c *electiontest.Clients) {
			c.Want(1)
			c.WaitForHolder(1)
			c.Leave(1)
			c.SayGrant(1, 1) // it is not waiting
			c.WantInTurn(2, 1)
			c.WaitForHolder(2)
			c.SayGrant(1, 1)
			c.Sleep(simtest.Rarely(t, 6*time.Minute, time.Second))
			c.ExpectOutside(electiontest.AtMostOneHolder, 1)
			c.Leave(2)
			c.WaitForHolder(1)
			c.SayGrant(1, 2)
			c.Leave(1)
			c.Want(1)
			c.WaitForHolder(1)
		})
	})
	t.Run("unacknowledged", func(t *testing.T) {
		runLock(t, electiontest.Desk{Clients: 2, Tolerate: electiontest.AnySlip}, func(c *electiontest.Clients) {
			c.WantInTurn(2, 1)
			c.WaitForHolder(2)
			c.Net().SetLink(1, 0, labrpc.Link{Loss: 1})
			c.Leave(2)
			c.Sleep(5 * ms)
			c.Want(2)
			c.WaitForHolder(1)
			c.Sleep(3 * time.Second)
			c.ExpectOutside(electiontest.AtMostOneHolder, 2)
			c.Net().SetLink(1, 0, labrpc.Link{Delay: labrpc.Fixed(10 * ms)})
			c.Net().SetLink(0, 2, labrpc.Link{Loss: 1})
			c.Leave(1)
			c.Sleep(simtest.Rarely(t, 4*time.Minute, 3*time.Second))
			c.Net().SetLink(0, 2, labrpc.Link{Delay: labrpc.Fixed(10 * ms)})
			c.WaitForHolder(2)
		})
	})
}
