package election_test

import (
	"testing"

	"distlabs/lab2-election/electiontest"
	"distlabs/labrpc/simtest"
)

// After a first use of the lock, random schedules follow: three clients request and release it, and their messages
// arrive in any order, twice or never. At most one client may hold the lock.
func TestRandomSchedules2A(t *testing.T) {
	simtest.ExploreTolerantly(t, 500, func(t *testing.T) {
		runLock(t, electiontest.Desk{Clients: 3, Tolerate: electiontest.AnySlip}, func(c *electiontest.Clients) {
			c.Want(1)
			c.WaitForHolder(1)
		})
	})
}

// After a first election, random schedules follow: processes crash, restart and start bully elections at any time.
// Every message to a process that is up arrives within the bound.
func TestRandomSchedules2B(t *testing.T) {
	o := electiontest.Election{Processes: 4, Tolerate: electiontest.AnySlip | electiontest.ExtraTakeOvers}
	simtest.ExploreTolerantly(t, 1000, func(t *testing.T) { runBully(t, o, electFirst) })
}

// After a first election, random schedules follow: processes crash, restart and start ring elections at any time. Every
// message to a process that is up arrives within the bound.
func TestRandomSchedules2C(t *testing.T) {
	simtest.ExploreTolerantly(t, 1000, func(t *testing.T) {
		runRing(t, electiontest.Election{Processes: 4, Tolerate: electiontest.AnySlip}, func(c *electiontest.Electorate) {
			electFirst(c)
			c.WaitUntilSent(electiontest.ListIsTheLiving, 4, "Ring.Election") // guessing the winner isn't enough
		})
	})
}

func electFirst(c *electiontest.Electorate) {
	c.Elect(0)
	c.WaitForCoordinator(electiontest.Agreement)
}

// After a first use of the lock, random schedules follow: members request and release the lock, crash and restart
// at any time. Every message to a member that is up arrives within the bound. At most one member may hold the
// lock.
func TestRandomSchedules2D(t *testing.T) {
	simtest.ExploreTolerantly(t, 6000, func(t *testing.T) {
		runMembers(t, electiontest.Members{Count: 3, Random: true}, func(g *electiontest.Group) {
			g.Want(0)
			g.WaitForHolder(0)
		})
	})
}
