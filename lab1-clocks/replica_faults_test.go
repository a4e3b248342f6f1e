package clocks_test

import (
	"testing"
	"time"

	"distlabs/lab1-clocks/replicatest"
	"distlabs/labrpc"
)

// Every request arrives again after 25 s, when its values have long been replaced or deleted.
func TestEcho1R(t *testing.T) {
	echo := labrpc.Link{Delay: replicatest.Uneven.Delay, Duplicate: 1, ReorderBy: labrpc.Fixed(25 * time.Second)}
	runReplicas(t, echo, func(c *replicatest.Cluster) {
		c.Weather(replicatest.Storm{Calls: 40})
		c.Converge()
		c.Erase(9, 0, "x")
		c.Erase(9, 0, "y")
		c.Net().SetLinks(replicatest.Uneven)
		c.Sleep(26 * time.Second)
	})
}

// Servers restart while they are cut off. Each must keep what it has accepted or shown, accept its old tokens, and pass
// on its writes. Its new writes must not be mistaken for old ones, even if those have been deleted.
func TestRestarts1R(t *testing.T) {
	runReplicas(t, replicatest.Uneven, func(c *replicatest.Cluster) {
		for round := range 2 {
			p, q, r, s, u := c.Round()
			writer, reader := 2*round, 2*round+1
			c.Write(writer, p, "x")
			c.Erase(writer, p, "x")
			c.Converge()
			c.Sleep(3 * time.Second)
			c.Connect()
			c.Restart(p)
			c.Write(10+round, p, "x")
			c.Write(writer, p, "y")
			c.Restart(p)
			c.Connect(p, q)
			c.Converge()
			c.Get(reader, q, "y")
			c.Net().Crash(p)
			c.Restart(q)
			c.Get(reader, q, "x")
			c.Connect(q, r, s, u)
			c.Converge()
			c.Settle()
		}
	})
}

// A writer or a receiver crashes before or after each of its first saves, and after its first messages. A Put that is
// interrupted must take effect completely or not at all.
func TestCrashPoints1R(t *testing.T) {
	points := []labrpc.CrashPoint{
		labrpc.BeforeSave(1), labrpc.AfterSave(1), labrpc.AfterSave(2), labrpc.AfterSave(3),
		labrpc.AfterRequest("", 1), labrpc.AfterReply("", 1),
	}
	runReplicas(t, replicatest.Uneven, func(c *replicatest.Cluster) {
		for i := range 2 * len(points) {
			p, q, _, _, _ := c.Round()
			c.Write(i, p, "x")
			c.Converge()
			victim := replicatest.Group{p, q}[i%2]
			reached := c.Net().CrashAt(victim, points[i/2])
			c.Write(i, p, "x")
			c.Write(i, p, "y")
			select {
			case <-reached:
			case <-time.After(2 * time.Second):
			}
			c.Net().CancelCrash(victim)
			c.Restart(victim)
			c.Write(100+i, victim, "z")
			c.Converge()
		}
	})
}
