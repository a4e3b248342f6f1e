package clocks_test

import (
	"testing"
	"time"

	"distlabs/lab1-clocks/replicatest"
	"distlabs/labrpc"
)

// Clients write, replace and delete values at one server. Two of them keep writing the same key without seeing each
// other's last value, so it must always have exactly two siblings.
func TestSiblings1R(t *testing.T) {
	runReplicas(t, replicatest.Uneven, func(c *replicatest.Cluster) {
		c.Write(1, 0, "x")
		c.Write(1, 0, "y")
		c.Write(2, 0, "x")
		c.Erase(1, 0, "x")
		c.Erase(1, 0, "z")
		c.Get(2, 0, "x")
		for range 3 {
			c.Get(1, 0, "x")
			c.Put(2, 0)
			c.Get(2, 0, "x")
			c.Put(1, 0)
		}
		c.Delete(2, 0) // it hasn't seen client 1's last value
	})
}

// Both sides of a partition replace or delete the same values. Afterwards, all servers must show exactly the values that
// nobody has replaced.
func TestPartition1R(t *testing.T) {
	runReplicas(t, replicatest.Uneven, func(c *replicatest.Cluster) {
		for round := range 3 {
			p, q, r, s, _ := c.Round()
			left, right := 2*round, 2*round+1
			for _, key := range []string{"x", "y", "z"} {
				c.Write(left, p, key)
			}
			c.Converge()
			c.Partition(replicatest.Group{p, q}, replicatest.Group{r, s})
			c.Write(left, p, "x")
			c.Write(right, r, "x")
			c.Write(right, r, "x")
			c.Write(left, p, "y")
			c.Erase(right, r, "y")
			c.Erase(left, p, "z")
			c.Converge()
			c.Settle()
		}
	})
}

// The servers form a line with slow links, and both ends write. Then a write reaches only one other server before its
// own server is cut off, and that one must pass it on.
func TestRelay1R(t *testing.T) {
	runReplicas(t, labrpc.Link{Delay: labrpc.Uniform(80*ms, 100*ms)}, func(c *replicatest.Cluster) {
		for round := range 3 {
			p, q, r, s, u := c.Round()
			c.ConnectInLine(p, q, r, s, u)
			c.Write(2*round, p, "x")
			c.Erase(2*round+1, u, "y")
			c.Converge()
			c.Connect(p, q)
			c.Write(2*round, p, "y")
			c.Converge()
			c.Connect(q, r, s, u)
			c.Converge()
			c.Settle()
		}
	})
}

// One server accepts a write every 50 ms. It must still send and receive the earlier writes.
func TestNeverQuiet1R(t *testing.T) {
	runReplicas(t, labrpc.Link{Delay: labrpc.Uniform(40*ms, 60*ms)}, func(c *replicatest.Cluster) {
		for round := range 2 {
			p, q, _, _, _ := c.Round()
			keepWriting := func() { c.Write(2*round, p, "x") }
			keepWriting()
			c.Write(2*round+1, q, "y")
			c.ConvergeWhile(keepWriting)
		}
	})
}

// All links fail for three to five minutes. Once they work again, a write must spread as quickly as ever.
func TestLongOutage1R(t *testing.T) {
	runReplicas(t, replicatest.Uneven, func(c *replicatest.Cluster) {
		p, _, _, _, _ := c.Round()
		c.Connect()
		c.Write(1, p, "x")
		// A random length keeps a design's retries from matching the outage by luck.
		c.Sleep(3*time.Minute + time.Duration(c.Rand().Int64N(int64(2*time.Minute))))
		c.Settle()
	})
}
