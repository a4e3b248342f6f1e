package bad

import (
	"testing"

	"distlabs/lab4-raft/paxostest"
	"distlabs/lab4-raft/rafttest"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"

	raft "distlabs/solutions/lab4-raft"
	kvraft "distlabs/solutions/lab5-kvraft"
)

// These tests wait for something that no correct program does. The message must say so.

func hopeless(t *testing.T, body func(c *rafttest.Cluster)) {
	rafttest.Run(t, raft.MakeWith, rafttest.Options{Servers: 4}, body)
}

func TestHalfIsIsolated(t *testing.T) {
	hopeless(t, func(c *rafttest.Cluster) {
		leader := c.WaitForLeader()
		c.Partition(c.Others(leader)[:2])
		c.Commit("a")
	})
}

func TestFollowerIsAwaited(t *testing.T) {
	hopeless(t, func(c *rafttest.Cluster) { c.WaitForLeaderAmong(c.Others(c.WaitForLeader())) })
}

func TestLeaderHearsNothing(t *testing.T) {
	hopeless(t, func(c *rafttest.Cluster) {
		leader := c.WaitForLeader()
		for _, p := range c.Others(leader) {
			c.Cut(p, leader)
		}
		c.Commit("a")
	})
}

func TestEarlierSerial(t *testing.T) {
	made := kvtest.Of(raft.MakeWith, kvraft.MakeKV, kvraft.MakeClerk)
	kvtest.OnLogs(t, made, 1, kvapi.Options{}, func(s *kvtest.Stage) {
		s.Log(0).Lead(1)
		c := s.Client()
		c.Do(0, 1, kvtest.Append("x", "a"))
		c.Do(0, 2, kvtest.Append("x", "b"))
		c.Do(0, 1, kvtest.Append("x", "a"))
	})
}

func TestProposerIsCutOff(t *testing.T) {
	o := paxostest.Setup{Proposers: 1, Acceptors: 4}
	paxostest.Run(t, raft.NewAcceptor, raft.NewProposer, o, func(s *paxostest.Synod) {
		s.CutOff(0, s.Acceptor(0), s.Acceptor(2))
		s.Propose(0, "a")
		s.WaitForChosen(0)
	})
}

func TestServiceHasNoMajority(t *testing.T) {
	made := kvtest.Of(raft.MakeWith, kvraft.MakeKV, kvraft.MakeClerk)
	kvtest.Run(t, made, kvtest.Options{Servers: 3, Clients: 1}, func(c *kvtest.Cluster) {
		c.Crash(0, 1)
		c.WaitForLeader()
	})
}
