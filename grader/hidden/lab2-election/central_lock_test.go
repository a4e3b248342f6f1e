package election_test

import (
	"testing"

	"distlabs/lab2-election/electiontest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// Forty or hundreds of clients use the lock, and one of them twelve times. Each time must take exactly three messages:
// REQUEST, GRANT and RELEASE, although messages may overtake each other. The coordinator is the last process.
func TestThreeMessagesAnEntry2A(t *testing.T) {
	clients := simtest.Rarely(t, 300, 40)
	desk := electiontest.Desk{
		Clients:     clients,
		Coordinator: node(clients),
		RealTime:    true,
		Link:        labrpc.Link{Delay: labrpc.Uniform(ms/10, 10*ms)},
	}
	runLock(t, desk, func(c *electiontest.Clients) {
		for p := range clients {
			times := 1
			if p == 1 {
				times = 12
			}
			c.Visit(node(p), times, 8*ms)
		}
		c.WaitForVisits()
		c.ExpectThreeMessagesAnEntry()
	})
}
