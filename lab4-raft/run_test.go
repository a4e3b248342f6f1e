package raft_test

import (
	"strings"
	"testing"
	"time"

	raft "distlabs/lab4-raft"
	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc/simtest"
)

const ms = time.Millisecond

type (
	options = rafttest.Options
	cluster = rafttest.Cluster
)

// slow makes all times several times as long as usual.
var slow = raftapi.Options{ElectionMin: 600 * ms, ElectionMax: 900 * ms, Heartbeat: 200 * ms}

// texts has everything that is unusual in a text.
var texts = strings.Join(simtest.Texts(), " ")

func run(t *testing.T, o options, body func(c *cluster)) {
	t.Helper()
	rafttest.Run(t, raft.MakeWith, o, body)
}
