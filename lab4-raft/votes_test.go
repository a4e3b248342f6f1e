package raft_test

import (
	"testing"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// ask requests the vote of a server for a scripted candidate whose last entry has
// this index and term.
func ask(
	c *cluster, candidate, server labrpc.NodeID, term raftapi.Term, index raftapi.Index, last raftapi.Term,
) raftapi.RequestVoteReply {
	reply, _ := c.Peer(candidate).RequestVote(server,
		raftapi.RequestVoteArgs{Term: term, CandidateId: candidate, LastLogIndex: index, LastLogTerm: last})
	return reply
}

// A server votes for only one candidate in a term. It repeats this vote if the
// candidate asks again, even if the candidate has become the leader meanwhile.
// (Raft §5.2)
func TestOneVoteATerm4A(t *testing.T) {
	run(t, alone(4), func(c *cluster) {
		term := c.MakeCandidate(0, 1)
		c.ExpectVote(rafttest.OneVotePerTerm, ask(c, 1, 0, term, 0, 0), false) // the server has voted for itself
		for range 3 {
			term++
			granted := raftapi.RequestVoteReply{Term: term, VoteGranted: true}
			c.Expect(rafttest.NewerTermTakenUp, ask(c, 1, 0, term, 0, 0), granted)
			c.Expect(rafttest.OneVotePerTerm, ask(c, 2, 0, term, 0, 0), raftapi.RequestVoteReply{Term: term})
			c.Expect(rafttest.OneVotePerTerm, ask(c, 1, 0, term, 0, 0), granted)
		}
		for range 3 {
			c.Idle(2.1) // a follower may refuse its vote until its timer expires, which can take two timeouts
			term = c.Term(0) + 5
			c.ExpectVote(rafttest.NewerTermTakenUp, ask(c, 1, 0, term, 0, 0), true)
			reply, _ := c.Peer(1).AppendEntries(0, raftapi.AppendEntriesArgs{Term: term, LeaderId: 1})
			c.ExpectReplyTerm(rafttest.NewerTermTakenUp, reply.Term, term)
			c.Idle(0.51)
			c.ExpectVote(rafttest.OneVotePerTerm, ask(c, 2, 0, term, 0, 0), false)
		}
	})
}

// Five servers have different logs. Each votes only for candidates whose logs are
// at least as up to date as its own. After it has refused its vote, it can still
// vote for another candidate of the same term. (Raft §5.4.1)
func TestVoteFollowsTheLog4B(t *testing.T) {
	logs := [][]raftapi.Term{
		{1, 1, 1, 2, 2, 3, 3, 3},
		{1, 1, 1, 2, 2, 3, 3},
		{1, 1, 1, 2, 2, 3, 3, 3, 3},
		{1, 1, 1, 2, 2, 3, 3, 3},
		{1, 1, 1, 2, 2, 2, 2, 2, 2},
	}
	votes := [][]bool{ // by candidate and voter
		{true, true, false, true, true},
		{false, true, false, false, true},
		{true, true, true, true, true},
		{true, true, false, true, true},
		{false, false, false, false, true},
	}
	run(t, options{Servers: 7, Played: nodes(5, 6), Instant: true}, func(c *cluster) {
		for p := range labrpc.NodeID(5) {
			for q := range p {
				c.Cut(p, q)
				c.Cut(q, p)
			}
		}
		for voter, log := range logs {
			c.Teach(labrpc.NodeID(voter), log...)
		}
		c.Idle(2.1) // a follower may refuse its vote until its timer expires, which can take two timeouts
		for voter, log := range logs {
			p := labrpc.NodeID(voter)
			for candidate, other := range logs {
				term := c.Term(p) + 2 // the server may start an election with the next term
				reply := ask(c, 5, p, term, len(other), other[len(other)-1])
				if want := votes[candidate][voter]; reply.VoteGranted != want {
					c.Failf(rafttest.VoteUpToDate,
						"server %d had confirmed a log with the terms %v; "+
							"for a candidate with the terms %v its reply was VoteGranted=%t, but should be %t",
						p, log, other, reply.VoteGranted, want)
				}
				if reply.VoteGranted {
					continue
				}
				if again := ask(c, 6, p, term, 9, 3); again.Term == term { // otherwise it has started another election
					c.ExpectVote(rafttest.VoteUpToDate, again, true)
				}
			}
		}
	})
}

// A server adopts the larger term of a vote request and then handles the request
// as usual. (Raft §5.1)
func TestNewerTermIsProcessed4A(t *testing.T) {
	run(t, alone(2), func(c *cluster) {
		term := c.MakeCandidate(0, 3)
		granted := raftapi.RequestVoteReply{Term: term + 6, VoteGranted: true}
		c.Expect(rafttest.NewerTermTakenUp, ask(c, 2, 0, term+6, 0, 0), granted)
		reply, _ := c.Peer(1).AppendEntries(0, raftapi.AppendEntriesArgs{Term: term + 9, LeaderId: 1})
		c.ExpectReplyTerm(rafttest.NewerTermTakenUp, reply.Term, term+9)
	})
}

// Requests with an old term are refused, and do not restart the election timer.
// (Raft §5.1)
func TestOlderTermIsRefused4A(t *testing.T) {
	run(t, alone(2), func(c *cluster) {
		term := c.MakeCandidate(0, 5)
		c.Expect(rafttest.StaleTermRefused, ask(c, 2, 0, 3, 9, 3), raftapi.RequestVoteReply{Term: term})
		for range 20 {
			stale := raftapi.AppendEntriesArgs{Term: 4, LeaderId: 1, Entries: rafttest.Log(4)}
			reply, _ := c.Peer(1).AppendEntries(0, stale)
			c.ExpectSuccess(rafttest.StaleTermRefused, reply, false)
			if reply.Term < term {
				c.ExpectReplyTerm(rafttest.StaleTermRefused, reply.Term, term)
			}
			c.Sleep(100 * ms)
		}
		c.ExpectTerms(rafttest.StaleTermRefused, 0)
		if c.Term(0) == term {
			c.Peer(2).WaitForVoteRequest(term) // otherwise the old requests are not the reason
			c.Fail(rafttest.Rules.Broken(rafttest.StaleTermRefused,
				"server 0, a candidate in term %d, received only requests from the old term 4, one every 100ms, but "+
					"it didn't start an election for 2s",
				term).
				Because("A request from an old term does not restart the election timer. Otherwise a deposed " +
					"leader could prevent elections."))
		}
	})
}

// A candidate that receives a heartbeat from the leader of its term stops
// requesting votes. Votes that arrive later do not count. (Raft §5.2)
func TestCandidateYieldsToLeader4A(t *testing.T) {
	run(t, alone(4), func(c *cluster) {
		term := c.MakeCandidate(0, 1)
		reply, _ := c.Peer(1).AppendEntries(0, raftapi.AppendEntriesArgs{Term: term, LeaderId: 1})
		c.ExpectReplyTerm(rafttest.NewerTermTakenUp, reply.Term, term)
		for _, p := range c.Others(0) {
			c.Peer(p).Forget()
			c.Peer(p).Answers(rafttest.Voting)
		}
		c.Sleep(140 * ms)
		for _, p := range c.Others(0) {
			for _, a := range c.Peer(p).Votes() {
				if a.Term == term {
					c.Failf(rafttest.StepsDown,
						"server 0 received a heartbeat from the leader of its term %d, but then asked server %d for "+
							"its vote again",
						term, p)
				}
			}
		}
		if now, leads := c.State(0); leads && now == term {
			c.Failf(rafttest.StepsDown,
				"server 0 received a heartbeat from server 1, the leader of term %d, "+
					"but then counted votes and became the leader of term %d",
				term, now)
		}
	})
}

// No peer replies. Each election has a new term and starts after a new random
// timeout. Until then the candidate repeats its requests. (Raft §5.2)
func TestElectionsRepeat4A(t *testing.T) {
	run(t, alone(1), func(c *cluster) {
		const elections = 300
		began := c.Peer(1).WaitForElections(elections + 1)
		if began[0] < 130*ms {
			c.Failf(rafttest.ElectionTimeouts,
				"server 0 started its first election %v after starting up; election timeouts are 150ms to 300ms",
				began[0])
		}
		shortest, longest := time.Hour, time.Duration(0)
		for i, at := range began[1:] {
			took := at - began[i]
			shortest, longest = min(shortest, took), max(longest, took)
		}
		const look = 50 * ms // the longest interval at which a server may check its timer
		if shortest < 130*ms || longest > 300*ms+look {
			b := rafttest.Rules.Broken(rafttest.ElectionTimeouts,
				"elections without replies started after %v to %v; election timeouts are 150ms to 300ms",
				shortest, longest)
			// A loop that compares with > sleeps twice before each election.
			if shortest >= 2*130*ms && longest > 300*ms+look && longest <= 2*(300*ms+look) {
				b.Show(nil, "%s", simtest.ExactSleep)
			}
			c.Fail(b)
		}
		if longest-shortest < 40*ms {
			c.Fail(rafttest.Rules.Broken(rafttest.ElectionTimeouts,
				"%d elections started after %v to %v; election timeouts must be random between 150ms and 300ms",
				elections, shortest, longest).
				Because("With equal timeouts, the servers would start their elections at the same time and split " +
					"the votes again and again."))
		}
		// The average of 300 uniformly distributed numbers is in the middle of their range. It
		// is below 40 % of the range in one of a billion runs.
		average := (began[elections] - began[0]) / elections
		if average < shortest+(longest-shortest)*40/100 {
			c.Failf(rafttest.ElectionTimeouts,
				"%d elections started after %v to %v, and after %v on average; "+
					"the timeout must be drawn once for each election, not each time that the server checks its timer",
				elections, shortest, longest, average)
		}
		// With a heartbeat interval of 50 ms, a candidate sends three to six requests in an election.
		if requests := len(c.Peer(1).Votes()); requests < 2*elections {
			c.Fail(rafttest.Rules.Broken(rafttest.CandidateAsksAll,
				"server 0 sent %d RequestVotes in %d elections to server 1, which never replied; it should resend "+
					"the request every heartbeat interval until the election is over",
				requests, elections).
				Because("An unanswered Call takes a second to return, so the next request must not wait for it. Make " +
					"each Call in its own goroutine."))
		}
	})
}

// A server grants its vote again and again, before its election timeout is over. Each
// vote restarts its timer, so it starts no election. (Raft §5.2)
func TestVotesDelayElections4A(t *testing.T) {
	run(t, alone(2), func(c *cluster) {
		first := c.MakeCandidate(0, 1) + 100
		for round := range raftapi.Term(20) {
			candidate := labrpc.NodeID(1 + round%2)
			c.ExpectVote(rafttest.NewerTermTakenUp, ask(c, candidate, 0, first+100*round, 0, 0), true)
			c.Sleep(100 * ms)
			for _, a := range c.Peer(1).Votes() {
				if a.Term > first {
					c.Failf(rafttest.ElectionTimeouts,
						"server 0 granted its vote every 100ms, but started an election in term %d; "+
							"each vote restarts the election timer, whose timeout is at least 150ms",
						a.Term)
				}
			}
		}
	})
}

// A server votes for server 0, crashes and restarts. It does not vote for another
// candidate in the same term. (Question 6 of the quiz in the Raft user study.)
func TestVoteSurvivesCrash4C(t *testing.T) {
	run(t, options{Servers: 3, Played: nodes(0, 1), Instant: true}, func(c *cluster) {
		term := c.MakeCandidate(2, 1) + 1
		c.ExpectVote(rafttest.NewerTermTakenUp, ask(c, 0, 2, term, 0, 0), true)
		c.Crash(2)
		c.Restart(2)
		c.ExpectVote(rafttest.OneVotePerTerm, ask(c, 1, 2, term, 0, 0), false)
		c.ExpectVote(rafttest.OneVotePerTerm, ask(c, 0, 2, term, 0, 0), true)
	})
}

// A server does not return to an older term after a crash.
func TestTermSurvivesCrash4C(t *testing.T) {
	run(t, alone(2), func(c *cluster) {
		c.Hail(0, 7)
		c.Crash(0)
		c.Restart(0)
		c.Expect(rafttest.TermsNeverDecrease, ask(c, 2, 0, 6, 9, 6), raftapi.RequestVoteReply{Term: 7})
		c.ExpectTerm(rafttest.TermsNeverDecrease, 0, 7)
	})
}
