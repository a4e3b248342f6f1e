package raft_test

import (
	"testing"

	"distlabs/lab4-raft/paxostest"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
)

// This file is yours: updates of the course do not change it, and its tests have no points.
// Copy an example, and change its name, its steps and the network. The name must begin
// with TestOwn and end with the part. This command runs your tests with 200 seeds:
//
//	go tool lab stress lab4-raft -run TestOwn -runs 200

// The leader fails on a bad network. When the network is good again, the others
// elect a leader, and the old one returns.
func TestOwnLeaderFails4A(t *testing.T) {
	bad := labrpc.Link{Delay: labrpc.Uniform(1*ms, 25*ms), Loss: 0.1, Duplicate: 0.1, Reorder: 0.2, ReorderBy: labrpc.Uniform(20*ms, 200*ms)}
	run(t, options{Servers: 5, Link: bad}, func(c *cluster) {
		c.Idle(5) // five election timeouts
		c.SetLinks(rafttest.Good)
		leader := c.WaitForLeader()
		c.Isolate(leader)
		c.WaitForLeaderAmong(c.Others(leader))
		c.Heal()
		c.WaitForLeader()
	})
}

// One of three acceptors is down, and the network loses messages. A value is chosen nevertheless.
func TestOwnAcceptorIsDown4P(t *testing.T) {
	lossy := labrpc.Link{Delay: labrpc.Uniform(0, 5*ms), Loss: 0.1}
	runPaxos(t, paxostest.Setup{Proposers: 1, Acceptors: 3, Link: lossy}, func(s *paxostest.Synod) {
		s.Crash(s.Acceptor(2))
		s.Propose(0, "pear")
		s.WaitForChosen(0)
	})
}
