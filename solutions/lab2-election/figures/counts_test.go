package figures_test

import (
	"flag"
	"fmt"
	"testing"
	"time"

	"distlabs/lab2-election/electiontest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"

	election "distlabs/solutions/lab2-election"
)

// These tests print the number of messages and compare it with the formula:
//
//	go test ./solutions/lab2-election/figures -run Figure -v
//
// With -heavy they include the longest election of a thousand processes, which takes a
// million messages.
var heavy = flag.Bool("heavy", false, "run a bully election of a thousand processes that process 0 starts")

var limits = simtest.Limits{Real: 10 * time.Minute, Events: 20_000_000}

// A bully election takes (n-1-i)² + n-2 messages if the last of n processes is down and only
// process i starts an election.
func TestFigureBully(t *testing.T) {
	for _, n := range []int{3, 8, 20, 50} {
		for _, i := range []int{0, n / 2, n - 2} {
			bully(t, n, i)
		}
	}
	bully(t, 1000, 980)
}

func TestFigureBullyMillion(t *testing.T) {
	if !*heavy {
		t.Skip("it takes a million messages; run it with -heavy")
	}
	bully(t, 1000, 0)
}

func bully(t *testing.T, n, i int) {
	t.Run(fmt.Sprintf("%d of %d", i, n), func(t *testing.T) {
		begin := time.Now()
		messages := []string{"Bully.Election", "Bully.TakeOver", "Bully.Victory"}
		want, sent := (n-1-i)*(n-1-i)+n-2, int64(0)
		o := electiontest.Election{Processes: n, Limits: limits}
		electiontest.RunBully(t, election.NewBully, o, func(c *electiontest.Electorate) {
			c.Crash(labrpc.NodeID(n - 1))
			c.Elect(labrpc.NodeID(i))
			c.WaitForCoordinator(electiontest.Agreement)
			c.Settle()
			sent = c.Sent(messages...)
			c.ExpectSent(electiontest.BullyCount, want, messages...)
		})
		t.Logf("bully, %4d processes, process %3d starts: %7d messages, formula %7d (%v)",
			n, i, sent, want, time.Since(begin).Round(time.Millisecond))
	})
}

// Each ring election takes two messages for each process, including the one that is down.
func TestFigureRing(t *testing.T) {
	for _, n := range []int{3, 8, 50} {
		for _, initiators := range []int{1, 2, n - 1} {
			ring(t, n, initiators)
		}
	}
	ring(t, 1000, 1)
}

func ring(t *testing.T, n, initiators int) {
	t.Run(fmt.Sprintf("%d of %d", initiators, n), func(t *testing.T) {
		begin := time.Now()
		messages := []string{"Ring.Election", "Ring.Coordinator"}
		want, sent := 2*initiators*n, int64(0) // n-1 processes are up, and 1 is down
		o := electiontest.Election{Processes: n, Limits: limits}
		electiontest.RunRing(t, election.NewRing, o, func(c *electiontest.Electorate) {
			c.Crash(labrpc.NodeID(n - 1))
			for i := range initiators {
				c.Elect(labrpc.NodeID(i))
			}
			c.WaitForCoordinator(electiontest.Agreement)
			c.Settle()
			sent = c.Sent(messages...)
			c.ExpectSent(electiontest.RingCount, want, messages...)
		})
		t.Logf("ring, %4d processes, %2d initiators: %6d messages, formula %6d (%v)",
			n, initiators, sent, want, time.Since(begin).Round(time.Millisecond))
	})
}
