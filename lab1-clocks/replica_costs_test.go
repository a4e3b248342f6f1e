package clocks_test

import (
	"fmt"
	"testing"

	"distlabs/lab1-clocks/replicatest"
	"distlabs/labrpc"
)

// 200 new clients make 400 more writes, which leave no further values: 150 keys are written and deleted. Meanwhile, one
// server is cut off and another restarts. Once all servers have been connected and idle for a minute, their disks may
// have grown by at most 2,000 bytes together.
func TestStateIsBounded1R(t *testing.T) {
	runReplicas(t, replicatest.Uneven, func(c *replicatest.Cluster) {
		client := 0
		serve := func(clients int) {
			p, q, r, s, _ := c.Round()
			c.Connect(p, q, r, s)
			for i := range clients {
				client++
				server := labrpc.NodeID(i % replicatest.Servers)
				if key := fmt.Sprint("cart", client); i%4 > 0 {
					c.Write(client, server, key)
					c.Erase(client, server, key)
				} else {
					c.Write(client, server, "x")
					c.Write(client, server, "y")
				}
				c.Sleep(10 * ms)
			}
			c.Restart(p)
		}
		serve(10)
		c.CheckGrowth(func() { serve(200) })
	})
}

// The store holds 100 values of 1,000 bytes. Neither idle servers nor a single write may send all of them.
func TestCosts1R(t *testing.T) {
	runReplicas(t, replicatest.Steady, func(c *replicatest.Cluster) { c.MeasureCosts() })
}
