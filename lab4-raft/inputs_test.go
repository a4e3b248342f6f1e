package raft_test

import (
	"strings"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc/simtest"
)

// slow makes all times several times as long as usual.
var slow = raftapi.Options{ElectionMin: 600 * ms, ElectionMax: 900 * ms, Heartbeat: 200 * ms}

// texts has everything that is unusual in a text.
var texts = strings.Join(simtest.Texts(), " ")
