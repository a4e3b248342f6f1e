package paxostest

import (
	"slices"
	"time"

	"distlabs/lab4-raft/paxosapi"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
)

// Outbid prevents a proposer from succeeding until it has made the given number of
// proposals. Whenever it has sent an Accept, the scripted proposer by obtains
// promises for a larger number from all acceptors first. The links of by must be
// faster. The test fails with a violation of [BacksOff] if the proposer repeats
// its proposals at a fixed pace.
//
// The handout does not limit the pauses, which may double each time. So if they
// differ, Outbid ends after a few seconds, even with fewer proposals.
func (s *Synod) Outbid(p, by labrpc.NodeID, proposals int) {
	s.WaitUntilSent(p, prepareMethod, 1)
	enough := s.Now() + patience/4
	for accepts := 0; ; {
		begun := s.sent.proposals(int(p))
		if len(begun) >= proposals {
			s.expectRandomPauses(p, begun)
			return
		}
		if s.Now() > enough && pacesDiffer(begun) {
			return
		}
		if s.Now() > begun[len(begun)-1]+patience {
			s.Failf(Termination,
				"proposer %d made only %d proposals, all of which were refused, and then didn't try again for %v",
				p, len(begun), patience)
		}
		if now := s.Sent(p, acceptMethod); now > accepts {
			accepts = now
			s.obtainPromises(by, s.sent.largestNumber()+1000)
		}
		s.Await(time.Second, func() bool {
			return s.Sent(p, acceptMethod) > accepts || len(s.sent.proposals(int(p))) > len(begun)
		})
	}
}

// obtainPromises sends the same Prepare to all acceptors. Its number must be larger than all earlier ones.
func (s *Synod) obtainPromises(p labrpc.NodeID, n paxosapi.Number) {
	for _, a := range s.acceptors {
		s.ExpectPromised(a, s.Prepare(p, a, n))
	}
}

// expectRandomPauses checks [BacksOff] for a proposer whose proposals began at these times.
func (s *Synod) expectRandomPauses(p labrpc.NodeID, begun []time.Duration) {
	if !pacesDiffer(begun) {
		s.Failf(BacksOff, "proposer %d started a new proposal every %v after refusals; the pauses should be random",
			p, (begun[1] - begun[0]).Round(time.Millisecond))
	}
}

// pacesDiffer reports whether two of the intervals between these times differ by at least a millisecond.
func pacesDiffer(begun []time.Duration) bool {
	var paces []time.Duration
	for i := 1; i < len(begun); i++ {
		paces = append(paces, begun[i]-begun[i-1])
	}
	return len(paces) > 1 && slices.Max(paces)-slices.Min(paces) >= time.Millisecond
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
			Because("To make progress possible, an acceptor must reply to every request."))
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
			acceptor, about.Value(acceptor, "reported", acceptedText(reply.AcceptedNumber, reply.AcceptedValue)),
			about.Value(acceptor, "expected", acceptedText(n, value)))
	}
}
