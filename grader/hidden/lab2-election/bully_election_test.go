package election_test

import (
	"testing"

	"distlabs/lab2-election/electiontest"
	"distlabs/labrpc/simtest"
)

// Weights are compared as numbers, not as text: 10 is more than 9. There may be hundreds of processes, and messages may
// take longer than in other tests.
func TestTenIsMoreThanNine2B(t *testing.T) {
	n := simtest.Rarely(t, 201, 11)
	bound := simtest.Vary(t, 10*ms, 600*ms, 10*ms, 70*ms)
	o := electiontest.Election{Processes: n, Bound: bound, Tolerate: electiontest.AnySlip}
	runBully(t, o, func(c *electiontest.Electorate) {
		c.Elect(node(n - 3))
		c.WaitForCoordinator(electiontest.Agreement)
		c.Settle()
		c.Expect(electiontest.HeaviestWins, node(n-2), node(n-1))
	})
}

// Processes restart one after the other, from the lightest to the heaviest, which restarts twice. All have the weight
// 0, so their numbers decide. Each must take over from the lighter coordinator.
func TestRecoveredOneByOne2B(t *testing.T) {
	o := electiontest.Election{Processes: 6, Weights: make([]int, 6), Random: true, Tolerate: electiontest.AnySlip}
	runBully(t, o, func(c *electiontest.Electorate) {
		c.Crash(3, 4, 5)
		c.Elect(0)
		c.WaitForCoordinator(electiontest.Agreement)
		for _, p := range nodes(1, 3, 4, 5, 5) {
			if c.Up(p) {
				c.Crash(p)
			}
			c.Settle()
			c.Restart(p)
			c.WaitForCoordinator(electiontest.RecoveredElects)
		}
		c.Settle()
		c.Expect(electiontest.LighterYields, 4, 5)
	})
}
