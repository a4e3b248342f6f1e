package raft_test

import (
	"testing"
	"time"

	raft "distlabs/lab4-raft"
	"distlabs/lab4-raft/rafttest"
)

const ms = time.Millisecond

type (
	options = rafttest.Options
	cluster = rafttest.Cluster
)

func run(t *testing.T, o options, body func(c *cluster)) {
	t.Helper()
	rafttest.Run(t, raft.MakeWith, o, body)
}
