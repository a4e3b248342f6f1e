package raft_test

import (
	"testing"
	"time"

	"distlabs/grader/skip"
	"distlabs/lab4-raft/paxostest"
	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
)

// The grader compiles the tests of this folder together with the public tests and without
// this file. It declares what they use from the public tests, so that editors and go vet
// work, and makes "go test" skip them.

//lint:file-ignore U1000 Instructors' own hidden tests may use any of these names.

func TestMain(m *testing.M) { skip.Hidden(m) }

const ms = time.Millisecond

type (
	options = rafttest.Options
	cluster = rafttest.Cluster
)

// nodes has a body, because variables of the suite call it before TestMain runs.
func nodes(servers ...labrpc.NodeID) []labrpc.NodeID { return servers }

var (
	run      func(*testing.T, options, func(*cluster))
	runPaxos func(*testing.T, paxostest.Setup, func(*paxostest.Synod))

	tolerant func(options) options
	alone    func(peers int) options
	joining  func(servers, more int) options
	ask      func(c *cluster, candidate, server labrpc.NodeID,
		term raftapi.Term, index raftapi.Index, last raftapi.Term) raftapi.RequestVoteReply
	send func(c *cluster, server labrpc.NodeID, term raftapi.Term,
		log []raftapi.Entry, prev int, commit raftapi.Index) raftapi.AppendEntriesReply
	install func(c *cluster, server labrpc.NodeID, term raftapi.Term, log []raftapi.Entry)

	expectAcceptedAfterSnapshot func(c *cluster, term raftapi.Term, log []raftapi.Entry, prev int, commit raftapi.Index)
	expectLeaderBacksUp         func(c *cluster, last raftapi.Index)

	slow  raftapi.Options
	texts string
)

// The configurations of the tests in configuration_test.go.
var (
	oldServers, newServers []labrpc.NodeID
	joint, confirmed       raftapi.Config
)

type plain struct {
	loses bool
	log   []raftapi.Entry
}

func (f *plain) script() rafttest.Script { return rafttest.Script{} }

func (f *plain) length() int { return len(f.log) }

func (f *plain) terms() (terms []raftapi.Term, refusals int) { return nil, 0 }
