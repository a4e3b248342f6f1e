package clocks_test

import (
	"testing"
	"time"

	"distlabs/lab1-clocks/replicatest"
	"distlabs/labrpc"
)

// One client changes a key. Another sees this at a second server, and then changes another key. The remaining servers
// hear of both only from the second server, and must never show the second change without the first.
func TestCauses1R(t *testing.T) {
	runReplicas(t, replicatest.Uneven, func(c *replicatest.Cluster) {
		changes := []func(int, labrpc.NodeID, string){c.Write, c.Erase}
		for round := range 8 {
			p, q, r, s, u := c.Round()
			first, second, cause, effect := 2*round, 2*round+1, "x", "y"
			if round >= 4 { // a design may send the keys in their order
				cause, effect = effect, cause
			}
			c.Write(first, p, cause)
			c.Write(first, p, effect)
			c.Converge()
			c.Get(second, q, cause)
			c.Connect(p, q)
			changes[round%2](first, p, cause)
			c.Converge()
			c.Get(second, q, cause)
			changes[round/2%2](second, q, effect)
			c.Connect(q, r, s, u)
			c.Converge()
			c.Settle()
		}
	})
}

// A server is cut off for over three minutes, while the others delete and replace its values. It then hears of this only
// from a server that has never seen one of these values. No deleted value may return, and none may stay.
func TestLongAbsence1R(t *testing.T) {
	runReplicas(t, replicatest.Uneven, func(c *replicatest.Cluster) {
		p, q, r, s, away := c.Round()
		c.Write(1, p, "x")
		c.Write(1, p, "y")
		c.Converge()
		c.Sleep(3 * time.Second) // for the acknowledgements
		c.Connect(p, away)
		c.Write(1, p, "z")
		c.Converge()
		c.Connect()
		c.Sleep(time.Second)
		for _, key := range []string{"x", "y", "z"} {
			c.Erase(1, p, key)
		}
		c.Write(2, away, "w")
		c.Connect(p, q, r, s)
		// This outlasts every wait in TestStateIsBounded1R, so a record can't simply expire.
		c.Sleep(3 * replicatest.Quiet)
		c.Write(3, q, "y") // a design may clean up only after a write
		c.Sleep(40 * time.Second)
		c.Connect(r, away)
		c.Converge()
	})
}

// A client reads, writes or deletes, and then tries a server that has missed this. That server may refuse, but it must
// not take the client back in time. The client's own server must still answer, and so must the other one once it has
// caught up.
func TestMovingClients1R(t *testing.T) {
	runReplicas(t, replicatest.Uneven, func(c *replicatest.Cluster) {
		for round, change := range []func(int, labrpc.NodeID, string){c.Write, c.Erase} {
			p, q, r, _, _ := c.Round()
			writer, reader, mover := 3*round, 3*round+1, 3*round+2
			c.Write(writer, p, "x")
			c.Converge()
			c.Get(reader, q, "x")
			c.Connect(p, q)
			for range 3 { // r's own counter is then ahead
				c.Write(9+round, r, "z")
			}
			change(writer, p, "x")
			c.Converge()
			c.Get(writer, r, "x")
			c.Get(reader, q, "x")
			c.Get(reader, q, "y") // the token must still include x
			c.Get(reader, r, "x")
			c.Put(reader, r)
			c.Put(reader, q)
			c.Get(mover, q, "x")
			c.Put(mover, r)
			c.Settle()
			c.Insist(mover, r) // with a token that is old by now
			c.Converge()
		}
	})
}
