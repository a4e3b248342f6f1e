package paxostest

import (
	"slices"
	"time"

	"distlabs/lab4-raft/paxosapi"
	"distlabs/labrpc"
)

// Outbid prevents a proposer from succeeding until it has made the given number of
// proposals. Whenever it has sent an Accept, the scripted proposer by obtains
// promises for a larger number from all acceptors first. The links of by must be
// faster. The test fails with a violation of [BacksOff] if the proposer repeats
// its proposals at a fixed pace.
func (s *Synod) Outbid(p, by labrpc.NodeID, proposals int) {
	n := paxosapi.Number(0)
	s.WaitUntilSent(p, prepareMethod, 1)
	for done := 0; len(s.sent.proposals(int(p))) < proposals; s.Sleep(time.Millisecond) {
		if s.Now() > patience {
			s.Failf(Termination,
				"proposer %d has made only %d proposals within %v; all were refused, and it should have made %d",
				p, len(s.sent.proposals(int(p))), patience, proposals)
		}
		if now := s.Sent(p, acceptMethod); now > done {
			done = now
			for _, a := range s.acceptors {
				n = s.promise(by, a, n+1)
			}
		}
	}
	s.expectRandomPauses(p)
}

// expectRandomPauses checks [BacksOff]: the intervals between the proposals of a proposer must differ by at least a
// millisecond.
func (s *Synod) expectRandomPauses(p labrpc.NodeID) {
	begun := s.sent.proposals(int(p))
	var paces []time.Duration
	for i := 1; i < len(begun); i++ {
		paces = append(paces, begun[i]-begun[i-1])
	}
	if least, most := slices.Min(paces), slices.Max(paces); most-least < time.Millisecond {
		s.Failf(BacksOff, "proposer %d started a new proposal every %v after refusals; the pauses should be random",
			p, least.Round(time.Millisecond))
	}
}

// promise obtains the promise of an acceptor for number n or a larger one, and
// returns the number.
func (s *Synod) promise(p, acceptor labrpc.NodeID, n paxosapi.Number) paxosapi.Number {
	for {
		reply := s.Prepare(p, acceptor, n)
		if reply.Promised {
			return n
		}
		n = reply.Highest + 1000
	}
}

// Prepare sends a Prepare from a scripted proposer and returns the reply.
func (s *Synod) Prepare(p, acceptor labrpc.NodeID, n paxosapi.Number) (reply paxosapi.PrepareReply) {
	s.ask(p, acceptor, prepareMethod, &paxosapi.PrepareArgs{Number: n}, &reply)
	return reply
}

// Accept sends an Accept from a scripted proposer and returns the reply.
func (s *Synod) Accept(p, acceptor labrpc.NodeID, n paxosapi.Number, value string) (reply paxosapi.AcceptReply) {
	s.ask(p, acceptor, acceptMethod, &paxosapi.AcceptArgs{Number: n, Value: value}, &reply)
	return reply
}

func (s *Synod) ask(p, acceptor labrpc.NodeID, method string, args, reply any) {
	if !s.Net().Ends(p)[acceptor].Call(method, args, reply) {
		s.Fail(Rules.Broken(Termination, "acceptor %d is up but did not reply to %s", acceptor, method).
			Because("For this, an acceptor must reply to every request."))
	}
}

// ExpectPromised fails the test with a violation of [RefusedForAHigher] unless an
// acceptor has promised.
func (s *Synod) ExpectPromised(acceptor labrpc.NodeID, reply paxosapi.PrepareReply) {
	if !reply.Promised {
		s.Failf(RefusedForAHigher, "acceptor %d refused a Prepare, although it has not received a larger number",
			acceptor)
	}
}

// ExpectAccepted fails the test with a violation of [RefusedForAHigher] unless an
// acceptor has accepted.
func (s *Synod) ExpectAccepted(acceptor labrpc.NodeID, reply paxosapi.AcceptReply) {
	if !reply.Accepted {
		s.Failf(RefusedForAHigher, "acceptor %d refused an Accept, although it has not received a larger number",
			acceptor)
	}
}

// ExpectRefused fails the test with a violation of [PromiseKept] if an acceptor
// has agreed.
func (s *Synod) ExpectRefused(acceptor labrpc.NodeID, yes bool) {
	if yes {
		s.Failf(PromiseKept, "acceptor %d agreed, although it has promised or accepted a larger number", acceptor)
	}
}

// ExpectTold fails the test with a violation of [PromiseTells] unless a promise
// contains the accepted proposal with this number and value.
func (s *Synod) ExpectTold(acceptor labrpc.NodeID, reply paxosapi.PrepareReply, n paxosapi.Number, value string) {
	s.ExpectPromised(acceptor, reply)
	if reply.AcceptedNumber != n || reply.AcceptedValue != value {
		s.Failf(PromiseTells, "acceptor %d reported %s as its last accepted proposal; it should report %s",
			acceptor, acceptedText(reply.AcceptedNumber, reply.AcceptedValue), acceptedText(n, value))
	}
}
