package owntests

import (
	"testing"

	"distlabs/lab2-election/electiontest"
	"distlabs/labrpc"
	election "distlabs/solutions/lab2-election"
)

func TestLockSurvivesFaults(t *testing.T) {
	desk := electiontest.Desk{Clients: 3}
	electiontest.RunLock(t, election.NewCoordinator, election.NewClient, desk, func(c *electiontest.Clients) {
		c.Net().Partition(without(3, 4), []labrpc.NodeID{3})
		c.Want(3, 1)
		c.WaitForServed(1)
		c.Net().Heal()
		c.WaitForServed(3)
		c.Want(1)
		c.WaitForHolder(1)
		c.Want(2)
		c.Sleep(100 * ms)
		c.Net().Crash(2) // while it waits
		c.Leave(1)
		c.Sleep(100 * ms)
	})
}

// A process is down, comes back, and is cut off. The process may be the coordinator.
func TestElectionsSurviveFaults(t *testing.T) {
	body := func(p labrpc.NodeID) func(c *electiontest.Electorate) {
		return func(c *electiontest.Electorate) {
			elect := func() {
				c.Elect(without(p, 5)...)
				c.WaitForCoordinator(electiontest.Agreement)
				c.Settle()
			}
			c.Net().Crash(p)
			elect()
			c.Net().Restart(p)
			c.WaitForCoordinator(electiontest.RecoveredElects)
			c.Settle()
			c.Crash(p)
			elect()
			c.Restart(p)
			c.WaitForCoordinator(electiontest.RecoveredElects)
			c.Net().Partition(without(p, 5), []labrpc.NodeID{p})
			elect()
			c.Net().Heal()
			elect()
		}
	}
	for _, p := range []labrpc.NodeID{0, 2, 4} {
		electiontest.RunBully(t, election.NewBully, electiontest.Election{Processes: 5}, body(p))
		electiontest.RunRing(t, election.NewRing, electiontest.Election{Processes: 5}, body(p))
	}
}

func TestMembersSurviveFaults(t *testing.T) {
	electiontest.RunMembers(t, election.NewMember, electiontest.Members{Count: 4}, func(g *electiontest.Group) {
		g.Want(0)
		g.WaitForHolder(0)
		g.Want(1, 2)
		g.Sleep(100 * ms)
		g.Net().Crash(3)
		g.Coordinator()
		g.Net().Crash(1) // while it waits
		g.Leave(0)
		g.WaitForServed(2)
		g.Net().Restart(3)
		g.Net().Restart(1)
		g.Coordinator()
		g.Want(3)
		g.WaitForHolder(3)
		g.Visit(0, 10, 10*ms)
		g.Net().Crash(3) // while it holds the lock
		g.WaitForVisits()
		g.Coordinator() // no member waits for the lock, so none need notice the crash
		g.Net().Partition(without(2, 4), []labrpc.NodeID{2})
		g.Coordinator()
		g.Want(0)
		g.Coordinator()
		g.WaitForServed(0)
	})
}
