package clocks_test

import (
	"testing"

	"distlabs/lab1-clocks/replicatest"
	"distlabs/labrpc/simtest"
)

// Clients keep changing servers, while links come and go.
func TestChangingLinks1R(t *testing.T) {
	runReplicas(t, replicatest.Uneven, func(c *replicatest.Cluster) {
		c.Weather(replicatest.Storm{Calls: 300, Cuts: true})
	})
}

// The network loses, duplicates and delays messages.
func TestBadNetwork1R(t *testing.T) {
	runReplicas(t, replicatest.Bad, func(c *replicatest.Cluster) {
		c.Weather(replicatest.Storm{Calls: 200})
		c.Calm()
	})
}

// Servers crash and links come and go, while the network loses, duplicates and delays messages. The servers that are
// still connected must then agree, and finally all of them.
func TestEverything1R(t *testing.T) {
	runReplicas(t, replicatest.Bad, func(c *replicatest.Cluster) {
		c.Weather(replicatest.Storm{Calls: 400, Cuts: true, Restarts: true})
		c.Calm()
		c.Converge()
	})
}

// In random schedules, messages are reordered or lost, links are cut, and servers crash at any point.
func TestRandomSchedules1R(t *testing.T) {
	simtest.Explore(t, 6_000, func(t *testing.T) {
		runReplicas(t, replicatest.Uneven, func(c *replicatest.Cluster) { c.Write(0, 0, "x") })
	})
}
