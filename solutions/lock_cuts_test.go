package solutions

import (
	"testing"
	"time"

	"distlabs/lab2-election/electiontest"
	"distlabs/labrpc"

	election "distlabs/solutions/lab2-election"
)

// Each direction of each link is cut independently, so a message may arrive many times without ever being acknowledged.
// The checkers watch the lock throughout, and every client must be served once the links have healed.
func TestCentralLockDuringOneWayCuts2A(t *testing.T) {
	const coordinator, clients = 0, 3
	repeatAsSubtests(t, func(t *testing.T) {
		desk := electiontest.Desk{Clients: clients}
		electiontest.RunLock(t, election.NewCoordinator, election.NewClient, desk, func(c *electiontest.Clients) {
			cutOrMend := func(from, to labrpc.NodeID) {
				if c.Rand().IntN(3) == 0 {
					c.Net().Cut(from, to)
				} else {
					c.Net().Mend(from, to)
				}
			}
			timeout := c.Net().CallTimeout()
			useExtremeDelays(c.World, time.Millisecond, timeout)
			for p := labrpc.NodeID(1); p <= clients; p++ {
				c.Visit(p, 4, timeout/2)
			}
			for range 10 {
				for p := labrpc.NodeID(1); p <= clients; p++ {
					cutOrMend(p, coordinator)
					cutOrMend(coordinator, p)
				}
				sleepUpTo(c.World, 4*timeout)
			}
			c.Net().Heal()
			c.Net().SetLinks(labrpc.Link{Delay: labrpc.Fixed(time.Millisecond)})
			c.WaitForVisits()
		})
	})
}
