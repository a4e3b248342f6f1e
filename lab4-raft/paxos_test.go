package raft_test

import (
	"fmt"
	"testing"
	"time"

	"distlabs/lab4-raft/paxostest"
	"distlabs/labrpc"
)

// A proposer gets its value chosen. Later proposals return the same value.
func TestOneProposer4P(t *testing.T) {
	runPaxos(t, paxostest.Setup{Proposers: 2, Acceptors: 3}, func(s *paxostest.Synod) {
		s.Propose(0, "apple")
		s.WaitForChosen(0)
		s.Propose(1, "pear")
		s.WaitForChosen(1)
		s.Propose(0, "plum")
		s.WaitForChosen(0)
	})
}

// Two of five acceptors are down, and the network loses one message in ten for a second.
func TestTwoAcceptorsAreDown4P(t *testing.T) {
	lossy := labrpc.Link{Delay: labrpc.Uniform(0, 5*time.Millisecond), Loss: 0.1, Duplicate: 0.1}
	runPaxos(t, paxostest.Setup{Proposers: 1, Acceptors: 5, Link: lossy}, func(s *paxostest.Synod) {
		s.Crash(s.Acceptor(1), s.Acceptor(3))
		s.Propose(0, "apple")
		s.EndFaultsAfter(time.Second)
		s.WaitForChosen(0)
	})
}

// Two proposers start at the same time.
func TestTwoProposersAtOnce4P(t *testing.T) {
	runPaxos(t, paxostest.Setup{Proposers: 2, Acceptors: 3, RealTime: true}, func(s *paxostest.Synod) {
		s.Propose(0, "apple")
		s.Propose(1, "pear")
		s.WaitForChosen(0, 1)
	})
}

// The Accept of proposal 10 arrives after proposal 20 has been promised.
func TestLateAcceptIsRefused4P(t *testing.T) {
	runPaxos(t, paxostest.Setup{Proposers: 2, Acceptors: 3, Played: []labrpc.NodeID{0, 1}}, func(s *paxostest.Synod) {
		a := s.Acceptor(0)
		s.ExpectPromised(a, s.Prepare(0, a, 10))
		s.ExpectPromised(a, s.Prepare(1, a, 20))
		s.ExpectRefused(a, s.Accept(0, a, 10, "late").Accepted)
		s.ExpectRefused(a, s.Prepare(0, a, 15).Promised)
		s.ExpectAccepted(a, s.Accept(1, a, 20, "apple"))
	})
}

// The Accept of the first proposer reaches only one acceptor, and the proposer
// crashes. Its value is the empty string, which is a valid value.
func TestValueOfAMinorityIsFound4P(t *testing.T) {
	slow := labrpc.Link{Delay: labrpc.Fixed(10 * time.Millisecond)}
	runPaxos(t, paxostest.Setup{Proposers: 2, Acceptors: 3, Link: slow}, func(s *paxostest.Synod) {
		s.Propose(0, "")
		s.WaitUntilSent(0, "Acceptor.Accept", 1)
		s.CutOff(0, s.Acceptor(1), s.Acceptor(2))
		s.Sleep(15 * time.Millisecond)
		s.Crash(0, s.Acceptor(2))
		s.Propose(1, "pear")
		s.WaitForChosen(1)
	})
}

// There are three proposers and five acceptors. The network loses, duplicates and
// reorders messages, and the disks are slow. A proposer and two acceptors may be
// down at the same time. When the faults have ended, every Propose must return.
func TestPaxosOnABadNetwork4P(t *testing.T) {
	bad := labrpc.Link{Delay: labrpc.Uniform(0, 10*time.Millisecond), Loss: 0.1, Duplicate: 0.2,
		Reorder: 0.2, ReorderBy: labrpc.Uniform(0, 100*time.Millisecond)}
	slow := labrpc.Disk{Latency: labrpc.Uniform(0, 20*time.Millisecond)}
	runPaxos(t, paxostest.Setup{Proposers: 3, Acceptors: 5, Link: bad, Disk: slow}, func(s *paxostest.Synod) {
		proposers := []labrpc.NodeID{0, 1, 2}
		var down []labrpc.NodeID
		for round := range 20 {
			p := proposers[s.Rand().IntN(3)]
			if s.Up(p) {
				s.Crash(p)
			}
			s.Restart(p)
			s.Propose(p, fmt.Sprintf("%d in round %d", p, round))
			if len(down) == 2 {
				s.Restart(down[0])
				down = down[1:]
			}
			if a := s.Acceptor(s.Rand().IntN(5)); s.Up(a) {
				s.Crash(a)
				down = append(down, a)
			}
			s.Sleep(time.Duration(s.Rand().Int64N(int64(60 * time.Millisecond))))
		}
		for _, p := range proposers {
			s.Crash(p)
			s.Restart(p)
			s.Propose(p, "at last")
		}
		s.EndFaultsAfter(time.Second)
		s.WaitForChosen(proposers...)
	})
}
