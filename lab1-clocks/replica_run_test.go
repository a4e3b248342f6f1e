package clocks_test

import (
	"testing"

	clocks "distlabs/lab1-clocks"
	"distlabs/lab1-clocks/replicatest"
	"distlabs/labrpc"
)

// runReplicas runs a script with the servers of part 1R.
func runReplicas(t *testing.T, link labrpc.Link, script func(c *replicatest.Cluster)) {
	t.Helper()
	replicatest.Run(t, clocks.NewReplica, link, script)
}
