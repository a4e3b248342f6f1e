package raft_test

import (
	"testing"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// Server 0 has C_old,new in its log and does not know whether it is committed. It must become the leader only with a
// majority of Old and a majority of New. (Raft §6)
//
// In the second run, server 0 loses an election, and the winner makes it the only server. Then a refusal of a vote
// arrives. The election is over, so its own vote must not make server 0 a second leader of this term.
func TestElectionNeedsBothMajorities4E(t *testing.T) {
	run(t, tolerant(joining(3, 2)), func(c *cluster) {
		c.TeachLog(0, rafttest.With(rafttest.Log(1), 1, joint))
		c.NotElectedBy(0, 1, 1, 2)
		c.NotElectedBy(0, c.Term(0)+1, 3, 4)
		c.ElectedBy(0, c.Term(0)+1, 1, 3)
	})
	run(t, tolerant(alone(2)), func(c *cluster) {
		c.Link(2, 0, labrpc.Link{Delay: labrpc.Fixed(c.Heartbeat())})
		c.Answer(rafttest.Unwilling, 2)
		term := c.Peer(2).WaitForVoteRequest(0).Term
		log := rafttest.With(nil, term, raftapi.Config{Old: oldServers, New: nodes(0)})
		log = rafttest.With(log, term, raftapi.Config{Old: nodes(0)})
		c.Peer(1).AppendEntries(0, raftapi.AppendEntriesArgs{Term: term, LeaderId: 1, Entries: log, LeaderCommit: 1})
		c.Sleep(2 * c.Heartbeat())
		if now, leads := c.State(0); leads && now == term {
			c.Failf(rafttest.ElectionSafety,
				"server 0 reports that it is the leader of term %d, "+
					"but it has accepted entries from server 1 as the leader of this term",
				term)
		}
	})
}

// Three servers are replaced by nine others. A majority of all twelve servers is not enough unless it includes a
// majority of the three and a majority of the nine.
func TestOneMajorityIsNotTwo4E(t *testing.T) {
	run(t, tolerant(joining(3, 9)), func(c *cluster) {
		nine := nodes(3, 4, 5, 6, 7, 8, 9, 10, 11)
		c.TeachLog(0, rafttest.With(rafttest.Log(1), 1, raftapi.Config{Old: oldServers, New: nine}))
		c.NotElectedBy(0, 1, 3, 4, 5, 6, 7, 8)
		c.NotElectedBy(0, c.Term(0)+1, 1, 2, 3, 4, 5, 6)
		c.ElectedBy(0, c.Term(0)+1, 2, 3, 4, 5, 6, 7)
	})
}

// A leader has C_old,new in its log. An entry must not be committed until a majority of Old and a majority of New have
// stored it. C_new must then follow.
func TestCommitmentNeedsBothMajorities4E(t *testing.T) {
	run(t, tolerant(joining(3, 2)), func(c *cluster) {
		c.TeachLog(0, rafttest.With(rafttest.Log(1), 1, joint))
		for _, majority := range [][]labrpc.NodeID{{3, 4}, {1, 2}} {
			c.ElectedBy(0, c.Term(0)+1, 1, 2, 3, 4)
			c.Answer(rafttest.Willing, majority...)
			c.ProposeAt(0, "x")
			c.Idle(2)
			c.ExpectNotExecuted(rafttest.QuorumOfBoth, "x")
			c.ExpectConfig(rafttest.OneChangeAtATime, 0, joint)
		}
		c.Answer(rafttest.Willing, 3)
		c.WaitForAgreement("x")
		c.WaitForConfig(rafttest.ChangesEnd, 0, confirmed)
	})
}

// A later leader removes C_old,new before it is committed. The server must then use the configuration before it, even
// if this is not the first one, if the server has restarted, or if it has taken a snapshot that ends before C_old,new.
// The same holds if the leader's snapshot replaces the whole log, or contains the configuration before the removed one.
func TestRemovedConfigurationIsForgotten4E(t *testing.T) {
	run(t, tolerant(joining(3, 2)), func(c *cluster) {
		c.TeachLog(0, rafttest.With(rafttest.Log(1), 1, joint))
		c.Teach(0, 1, 2)
		c.NotElectedBy(0, 2, 3, 4)
		c.ElectedBy(0, c.Term(0)+1, 2)
	})
	for _, restarts := range []bool{false, true} {
		run(t, tolerant(joining(3, 2)), func(c *cluster) {
			changed := rafttest.With(rafttest.With(rafttest.Log(1), 1, joint), 1, confirmed)
			send(c, 0, 1, rafttest.With(changed, 1, raftapi.Config{Old: newServers, New: oldServers}), 0, 3)
			if restarts { // the server no longer knows that the first change is committed
				c.Crash(0)
				c.Restart(0)
			}
			replaced := append(changed, rafttest.Log(1, 1, 1, 2)[3])
			c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, 2, replaced, 3, 3), true)
			c.NotElectedBy(0, 2, 1, 2)
			c.ElectedBy(0, c.Term(0)+1, 3)
		})
	}
	o := joining(3, 2)
	o.SnapshotEvery = 3
	run(t, tolerant(o), func(c *cluster) {
		send(c, 0, 1, rafttest.With(rafttest.Log(1, 1, 1), 1, joint), 0, 3)
		trimmed := func() bool { return len(c.Terms(0)) == 1 }
		c.WaitFor(rafttest.LogIsTrimmed, "the Save of the snapshot without the entries that it contains",
			rafttest.Patience*c.Timeout(), trimmed)
		c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, 2, rafttest.Log(1, 1, 1, 2), 3, 3), true)
		c.NotElectedBy(0, 2, 3, 4)
		c.ElectedBy(0, c.Term(0)+1, 2)
	})
	t.Run("replaced log", func(t *testing.T) {
		// A snapshot may name the first configuration, or leave it out.
		named := rafttest.With(rafttest.Log(1, 2), 2, raftapi.Config{Old: oldServers})
		snapshot := simtest.Vary(t, named, rafttest.Log(1, 2))
		run(t, tolerant(joining(3, 2)), func(c *cluster) {
			c.TeachLog(0, rafttest.With(rafttest.Log(1, 1, 1), 1, joint))
			install(c, 0, 2, snapshot)
			c.ElectedBy(0, 2, 2)
		})
	})
	t.Run("received snapshot", func(t *testing.T) {
		for _, restarts := range []bool{false, true} {
			run(t, tolerant(joining(3, 2)), func(c *cluster) { expectConfigurationOfTheSnapshot(c, restarts) })
		}
	})
}

// A server has received a snapshot with C_new, and then an older one with C_old,new. It must use the next change in
// its log, also after a restart. When a later leader removes this entry, C_new counts again.
func expectConfigurationOfTheSnapshot(c *cluster, restarts bool) {
	changed := rafttest.With(rafttest.With(rafttest.Log(1), 1, joint), 1, confirmed)
	install(c, 0, 1, changed)
	install(c, 0, 1, changed[:2])
	next := raftapi.Config{Old: newServers, New: oldServers}
	expectAcceptedAfterSnapshot(c, 1, rafttest.With(changed, 1, next), 3, 3)
	term := 2
	if restarts {
		c.Crash(0)
		c.Restart(0)
		c.NotElectedBy(0, 1, 3, 4)
		c.Answer(rafttest.Silent, 3, 4)
		term = c.Term(0) + 10
	}
	replaced := append(changed[:3:3], rafttest.Log(1, 1, 1, term)[3])
	c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, term, replaced, 3, 3), true)
	c.NotElectedBy(0, term, 1, 2)
	c.ElectedBy(0, c.Term(0)+1, 3)
}

// New servers must receive the log first. Until both have it, there must be no C_old,new, and their replies must not
// count for a majority.
func TestNewServersCatchUpFirst4E(t *testing.T) {
	first := raftapi.Config{Old: oldServers}
	run(t, tolerant(joining(3, 2)), func(c *cluster) {
		c.MakeLeader(0, 0)
		one, two := new(plain), new(plain)
		c.Answer(one.script(), 1)
		c.Answer(two.script(), 2)
		c.WaitForProposal(c.ProposeAt(0, "x"), nodes(0))
		c.ExpectChange(rafttest.ChangesEnd, 0, newServers, raftapi.UnderWay)
		for _, p := range newServers[1:] {
			c.Peer(p).WaitForAppend("any entries", func(raftapi.AppendEntriesArgs) bool { return true })
		}
		c.Idle(1)
		c.ExpectConfig(rafttest.NewServersCatchUp, 0, first)

		one.lose()
		c.WaitForProposal(c.ProposeAt(0, "y"), nodes(0))
		c.Answer(rafttest.Willing, 3)
		c.Idle(1)
		c.ExpectConfig(rafttest.NewServersCatchUp, 0, first)

		two.lose()
		c.Answer(rafttest.Willing, 4)
		c.BeginChange(newServers) // once more: the leader may have given up
		c.WaitForConfig(rafttest.ChangesEnd, 0, joint)
		c.Answer(rafttest.Willing, 1)
		c.WaitForConfig(rafttest.ChangesEnd, 0, confirmed)
		c.Change(newServers)
	})
}

// A removed server requests the vote of server 0 with a much larger term. Server 0 must ignore it while it hears from a
// leader and while it is the leader itself. Each request of the leader counts: also a snapshot, an old snapshot, and
// entries that do not fit. When the leader is silent, the removed server must receive the vote. All times are several
// times as long as usual. Finally, the undisturbed leader must be able to remove another server.
func TestCandidateDoesNotDisturbALeader4E(t *testing.T) {
	o := joining(3, 1)
	o.Timing = slow
	run(t, tolerant(o), func(c *cluster) {
		removed := c.Peer(3)
		asks := func(term raftapi.Term) raftapi.RequestVoteReply {
			args := raftapi.RequestVoteArgs{Term: term, CandidateId: 3, LastLogIndex: 9, LastLogTerm: 1}
			reply, _ := removed.RequestVote(0, args)
			return reply
		}
		log := rafttest.Log(1, 1, 1, 1, 1)
		for _, request := range []func(){
			func() { c.Teach(0, 1) },
			func() { install(c, 0, 1, log[:3]) },
			func() { send(c, 0, 1, log, 4, 3) },
			func() { install(c, 0, 1, log[:2]) },
		} {
			request()
			c.Idle(0.4)
			c.ExpectVote(rafttest.RemovedDoNotDisrupt, asks(50), false)
			c.ExpectTerm(rafttest.RemovedDoNotDisrupt, 0, 1)
		}
		c.Idle(2.1) // a follower may refuse its vote until its timer expires, which can take two timeouts
		c.ExpectVote(rafttest.AnyoneMayVote, asks(60), true)

		term := c.MakeLeader(0, 60)
		c.Answer(rafttest.Willing, 1, 2)
		c.Idle(2)
		c.ExpectVote(rafttest.RemovedDoNotDisrupt, asks(100), false)
		c.ExpectUndisturbed(0, 1)
		c.ExpectTerm(rafttest.RemovedDoNotDisrupt, 0, term)
		c.Change(nodes(0, 1))
		c.ExpectSavedConfig(nodes(0, 1))
	})
}

// Server 0 is the only server and is replaced by server 1. It crashes when no
// other server has C_new. Although it is not in C_new, only server 0 can be
// elected, so it must request votes. A removed leader that knows that C_new is committed must not request votes.
// Finally, a leader leaves, and is needed after its return.
func TestWhoLeavesMayStillBeNeeded4E(t *testing.T) {
	run(t, tolerant(joining(1, 1)), func(c *cluster) {
		c.WaitForLeaderAmong(c.Group(0))
		c.Answer(rafttest.NotNew(), 1)
		c.ExpectChange(rafttest.ChangesEnd, 0, nodes(1), raftapi.UnderWay)
		c.Peer(1).WaitForNew()
		c.Crash(0)
		c.Restart(0)
		c.Answer(rafttest.Willing, 1)
		c.Peer(1).Forget()
		c.Peer(1).WaitForVoteRequest(0)
	})
	t.Run("committed", func(t *testing.T) {
		run(t, tolerant(joining(3, 0)), func(c *cluster) {
			c.MakeLeader(0, 0)
			c.Answer(rafttest.Willing, 1, 2)
			c.BeginChange(nodes(1, 2))
			c.WaitUntilItStepsDown(0)
			c.Peer(1).Forget()
			c.Idle(5)
			if votes := c.Peer(1).Votes(); len(votes) > 0 {
				c.Failf(rafttest.RemovedLeaderStepsDown,
					"server 0 committed C_new, which doesn't include it, and stepped down, "+
						"but then it started an election for term %d",
					votes[0].Term)
			}
		})
	})
	t.Run("after its return", func(t *testing.T) { run(t, tolerant(options{Servers: 3}), expectReturnedLeaderServes) })
}

// A leader is removed and added again, without a restart. Then the next leader crashes, and one of the two remaining
// servers lacks a committed entry. Only the other one can be elected, and it needs the vote of the first. The server
// that has returned has each of the two roles once.
func expectReturnedLeaderServes(c *cluster) {
	c.Commit("first")
	for _, mustLead := range []bool{true, false} {
		returned := c.WaitForLeader()
		c.Change(c.Others(returned))
		c.CommitAmong(c.Others(returned), c.Next())
		c.Change(c.All())
		c.Commit(c.Next())
		leader := c.WaitForLeader()
		if leader == returned {
			continue // it has already won another election
		}
		behind, ahead := returned, c.Others(returned, leader)[0]
		if mustLead {
			behind, ahead = ahead, behind
		}
		c.Isolate(behind)
		c.CommitAmong(nodes(leader, ahead), c.Next())
		c.Crash(leader)
		c.Heal()
		c.CommitAmong(nodes(behind, ahead), c.Next())
		c.Restart(leader)
		c.Commit(c.Next())
	}
}
