package raft_test

import (
	"testing"

	"distlabs/lab4-raft/paxostest"
	"distlabs/labrpc"
)

// The third acceptor accepts proposal 20 without having received its Prepare. Then the Accept of proposal 10 arrives,
// which it had promised before. It must refuse this one, because accepting a proposal is also a promise.
func TestAcceptIsAPromise4P(t *testing.T) {
	runPaxos(t, paxostest.Setup{Proposers: 2, Acceptors: 3, Played: []labrpc.NodeID{0, 1}}, func(s *paxostest.Synod) {
		for i := range 3 {
			a := s.Acceptor(i)
			s.ExpectPromised(a, s.Prepare(0, a, 10))
		}
		for i := range 2 {
			a := s.Acceptor(i)
			s.ExpectPromised(a, s.Prepare(1, a, 20))
		}
		last := s.Acceptor(2)
		s.ExpectAccepted(last, s.Accept(1, last, 20, "apple"))
		s.ExpectRefused(last, s.Accept(0, last, 10, "late").Accepted)
		s.ExpectRefused(last, s.Prepare(0, last, 15).Promised)
		s.ExpectTold(last, s.Prepare(0, last, 30), 20, "apple")
	})
}

// An acceptor promises, accepts, and promises again. Before each step it crashes and restarts. It must still know what
// it has promised and accepted.
func TestRestartedAcceptorRemembers4P(t *testing.T) {
	runPaxos(t, paxostest.Setup{Proposers: 2, Acceptors: 3, Played: []labrpc.NodeID{0, 1}}, func(s *paxostest.Synod) {
		a := s.Acceptor(1)
		again := func() {
			s.Crash(a)
			s.Restart(a)
		}
		s.ExpectTold(a, s.Prepare(0, a, 10), 0, "")
		again()
		s.ExpectTold(a, s.Prepare(1, a, 20), 0, "")
		again()
		s.ExpectRefused(a, s.Accept(0, a, 10, "late").Accepted)
		s.ExpectAccepted(a, s.Accept(1, a, 20, "apple"))
		again()
		s.ExpectTold(a, s.Prepare(0, a, 30), 20, "apple")
		again()
		s.ExpectRefused(a, s.Accept(1, a, 20, "apple").Accepted)
		s.ExpectAccepted(a, s.Accept(0, a, 30, ""))
		again()
		s.ExpectTold(a, s.Prepare(1, a, 40), 30, "")
	})
}

// An acceptor must accept a proposal that it has promised, even if it has refused another one in between. It may
// refuse a repeated Prepare, but it must accept a repeated Accept.
func TestPromisedProposalIsAccepted4P(t *testing.T) {
	runPaxos(t, paxostest.Setup{Proposers: 2, Acceptors: 1, Played: []labrpc.NodeID{0, 1}}, func(s *paxostest.Synod) {
		a := s.Acceptor(0)
		s.ExpectPromised(a, s.Prepare(1, a, 20))
		s.ExpectRefused(a, s.Prepare(0, a, 10).Promised)
		s.Prepare(1, a, 20)
		s.ExpectAccepted(a, s.Accept(1, a, 20, "apple"))
		s.ExpectAccepted(a, s.Accept(1, a, 20, "apple"))
		s.Prepare(1, a, 20) // a promise must now report the proposal
		s.ExpectTold(a, s.Prepare(0, a, 30), 20, "apple")
	})
}
