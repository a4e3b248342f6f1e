package raft_test

import (
	"testing"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
)

// Candidates that lack entries of server 0 request its vote again and again. They cannot win and must not prevent
// server 0 from starting an election. (Raft §5.2, Figure 2)
func TestRefusedCandidatesDoNotDelay4B(t *testing.T) {
	run(t, tolerant(alone(4)), func(c *cluster) {
		c.Teach(0, 1, 1, 2)
		term := c.MakeCandidate(0, 2)
		c.Peer(1).Forget()
		for round := range 20 {
			term += 100
			candidate := labrpc.NodeID(2 + round%3)
			lastIndex := []raftapi.Index{2, 1e9}[round%2]
			lastTerm := 2 - round%2
			c.ExpectVote(rafttest.VoteUpToDate, ask(c, candidate, 0, term, lastIndex, lastTerm), false)
			c.Sleep(100 * ms)
		}
		if len(c.Peer(1).Votes()) == 0 {
			c.Failf(rafttest.OnlyVotesDelay,
				"server 0 refused a vote request every 100ms because its own log was more up to date, but it didn't "+
					"start an election for 2s")
		}
	})
}

// A leader and a candidate learn of a larger term from a reply. They must become followers of this term, and may start
// an election only after their timeout. (Raft §5.1) A server that becomes a follower for another reason must keep its
// vote.
func TestNewerTermInAReply4A(t *testing.T) {
	refuses := func(term raftapi.Term) rafttest.Script {
		return rafttest.Script{
			Vote: func(raftapi.RequestVoteArgs) raftapi.RequestVoteReply {
				return raftapi.RequestVoteReply{Term: term}
			},
			Append: func(raftapi.AppendEntriesArgs) raftapi.AppendEntriesReply {
				return raftapi.AppendEntriesReply{Term: term}
			},
		}
	}
	run(t, tolerant(alone(2)), func(c *cluster) {
		c.MakeLeader(0, 1)
		c.Sleep(2 * c.Timeout()) // its election timer would have expired
		c.Answer(rafttest.Silent, 2)
		c.Peer(1).Answers(refuses(20))
		steppedDown := func() bool {
			term, leads := c.State(0)
			return term >= 20 && !leads
		}
		c.WaitFor(rafttest.StepsDown, "server 0's change from leader to follower after a reply with term 20",
			3*c.Timeout(), steppedDown)
		c.Peer(2).Forget()
		c.Peer(2).WaitForVoteRequest(0)
		c.MakeCandidate(0, 30)
		const far = 1 << 40
		c.Peer(1).Answers(refuses(far))
		adopted := func() bool { return c.Term(0) >= far }
		c.WaitFor(rafttest.StepsDown, "server 0's switch to a much larger term after a reply with that term",
			2*c.Timeout(), adopted)
		if reply := ask(c, 2, 0, far, 9, 49); reply.Term == far { // otherwise it has started another election
			c.ExpectVote(rafttest.NewerTermTakenUp, reply, true) // it has not voted in this term
		}
	})
	t.Run("the same term", func(t *testing.T) { run(t, tolerant(alone(2)), expectLeaderKeepsItsVote) })
}

// A leader receives a heartbeat from an earlier one, which it refuses. Then it hears nothing from the others. It may
// become a follower, but it keeps its vote, because the term is the same.
func expectLeaderKeepsItsVote(c *cluster) {
	term := c.MakeLeader(0, 1)
	c.Peer(1).AppendEntries(0, raftapi.AppendEntriesArgs{Term: term - 1, LeaderId: 1})
	c.ExpectLeader(0, term)
	c.Answer(rafttest.Silent, 1, 2)
	for range 20 {
		c.ExpectVote(rafttest.OneVotePerTerm, ask(c, 1, 0, term, 9, term-1), false)
		c.Sleep(c.Timeout() / 8)
	}
}

// The votes of the first election arrive when the candidate has already started the next one. They must not count: it
// must not become the leader.
func TestLateVotesDoNotCount4A(t *testing.T) {
	run(t, tolerant(alone(4)), func(c *cluster) {
		for _, p := range c.Others(0) {
			c.Net().SetLink(p, 0, labrpc.Link{Delay: labrpc.Fixed(400 * ms)})
			c.Peer(p).Answers(rafttest.Voting)
		}
		term := c.Peer(1).WaitForVoteRequest(0).Term
		for _, p := range c.Others(0) {
			c.Peer(p).Answers(rafttest.Silent)
		}
		c.Sleep(550 * ms)
		if now, leads := c.State(0); leads && now > term { // in the same term, the votes count
			c.Failf(rafttest.ElectionQuorum,
				"server 0 reports that it is the leader of term %d, but it has received only votes for term %d",
				now, term)
		}
	})
}

// One of four peers grants its vote several times: its replies are so slow that server 0 repeats the request before the
// first reply arrives. These votes must count once.
func TestOneVoterIsOneVote4A(t *testing.T) {
	run(t, tolerant(alone(4)), func(c *cluster) {
		c.Net().SetLink(1, 0, labrpc.Link{Delay: labrpc.Fixed(120 * ms)})
		c.Peer(1).Answers(rafttest.Voting)
		c.Peer(1).WaitForVoteRequest(0)
		for range 8 {
			c.Idle(0.25)
			if term, leads := c.State(0); leads {
				c.Failf(rafttest.ElectionQuorum,
					"server 0 reports that it is the leader of term %d, but out of five votes it has only its own "+
						"and server 1's, which was granted %d times",
					term, len(c.Peer(1).Votes()))
			}
		}
	})
}

// A candidate of four servers has two votes, with its own. This is not a majority, so it must not become the leader.
// With a third vote it must. The same applies to six and seven votes of thirteen.
func TestFourServersNeedThreeVotes4A(t *testing.T) {
	for _, peers := range []int{3, 12} {
		run(t, tolerant(alone(peers)), func(c *cluster) {
			c.Answer(rafttest.Voting, c.Others(0)[:(peers-1)/2]...)
			c.ExpectNoLeader(c.Group(0), 3)
			c.Peer(labrpc.NodeID(peers)).Answers(rafttest.Voting)
			c.WaitForLeaderAmong(c.Group(0))
		})
	}
}

// A candidate wins with its own vote and that of server 1, and crashes as the leader. After its restart it must not
// vote for another candidate of the same term. Neither may a candidate that crashes after it has received a heartbeat
// from the winner.
func TestOwnVoteSurvivesCrash4C(t *testing.T) {
	t.Run("loser", func(t *testing.T) {
		run(t, tolerant(alone(2)), func(c *cluster) {
			term := c.MakeCandidate(0, 2)
			reply, _ := c.Peer(1).AppendEntries(0, raftapi.AppendEntriesArgs{Term: term, LeaderId: 1})
			c.ExpectReplyTerm(rafttest.NewerTermTakenUp, reply.Term, term)
			c.Crash(0)
			c.Restart(0)
			c.ExpectVote(rafttest.OneVotePerTerm, ask(c, 2, 0, term, 9, 1), false)
		})
	})
	run(t, tolerant(alone(2)), func(c *cluster) {
		c.Hail(0, 2)
		c.Peer(1).Answers(rafttest.Voting)
		term := c.Peer(1).WaitForAppend("any contents", func(raftapi.AppendEntriesArgs) bool { return true }).Term
		c.Crash(0)
		c.Restart(0)
		c.ExpectVote(rafttest.OneVotePerTerm, ask(c, 2, 0, term, 9, 1), false)
	})
}
