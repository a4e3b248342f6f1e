package raft_test

import (
	"slices"
	"sync/atomic"
	"testing"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
)

// A server that hears from no leader must request votes from all others, and send the index and term of its last entry.
// (Raft §5.4.1)
func TestCandidateSaysHowFarItsLogGoes4B(t *testing.T) {
	run(t, tolerant(alone(2)), func(c *cluster) {
		c.Teach(0, 1, 1, 3)
		term := c.MakeCandidate(0, 3)
		for _, p := range nodes(1, 2) {
			asked := c.Peer(p).WaitForVoteRequest(3)
			c.Expect(rafttest.CandidateAsksAll, asked,
				raftapi.RequestVoteArgs{Term: term, CandidateId: 0, LastLogIndex: 3, LastLogTerm: 3})
		}
	})
}

// A server with the log 1 1 2 4 receives the entries of a leader with the log 1 1 3. It must replace its entries from
// index 3 on, so that both logs are equal. The entries at index 3 have the same command, because a
// client may repeat it.
//
// In the second run, the leader's log is 1 1 3 5, and it first sends only its last entry. The server must reject this
// request, because that is how the leader learns of the conflict.
func TestConflictIsRemoved4B(t *testing.T) {
	run(t, tolerant(alone(2)), func(c *cluster) {
		c.Teach(0, 1, 1, 2, 4)
		c.Hail(0, 5)
		entry := raftapi.Entry{Index: 3, Term: 3, Command: rafttest.Command(3, 2)}
		reply, _ := c.LeaderOf(5).AppendEntries(0, raftapi.AppendEntriesArgs{
			Term:         5,
			LeaderId:     1,
			PrevLogIndex: 2,
			PrevLogTerm:  1,
			Entries:      []raftapi.Entry{entry},
		})
		c.ExpectSuccess(rafttest.AcceptsWhatFits, reply, true)
		c.ExpectWholeLog(rafttest.ConflictRemoved, 0, 5, 1, 1, 3)
	})
	run(t, tolerant(alone(2)), func(c *cluster) {
		c.Teach(0, 1, 1, 2, 4)
		leader := rafttest.Log(1, 1, 3, 5)
		c.ExpectSuccess(rafttest.ConsistencyCheck, send(c, 0, 5, leader, 3, 0), false)
		c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, 5, leader, 2, 0), true)
		c.ExpectWholeLog(rafttest.ConflictRemoved, 0, 5, 1, 1, 3, 5)
	})
}

// A leader must send a new command to all followers. The requests are lost. It must repeat them, although further
// commands arrive all the time, or else step down because it has heard nothing.
//
// Once the followers have acknowledged the entries, the leader must stop repeating them.
func TestLeaderSendsWhatItWasGiven4B(t *testing.T) {
	run(t, tolerant(alone(11)), func(c *cluster) {
		c.Teach(0, 1, 2)
		term := c.MakeLeader(0, 2)
		followers := &plain{log: rafttest.Log(1, 2), loses: true}
		c.Answer(followers.script(), c.Others(0)...)
		c.ProposeAt(0, "x")
		for _, p := range c.Others(0) {
			c.Peer(p).WaitForAppend("x in its own term", func(a raftapi.AppendEntriesArgs) bool {
				return len(a.Entries) > 0 && a.Entries[len(a.Entries)-1].Command == "x" && a.Term == term
			})
		}
		followers = &plain{log: rafttest.Log(1, 2)}
		c.Answer(followers.script(), c.Others(0)...)
		for began := c.Now(); c.Leads(0) && !c.Executed(0, "x"); c.Sleep(c.Heartbeat() / 2) {
			if c.Now()-began > rafttest.Patience*c.Timeout() {
				c.Failf(rafttest.LeaderReplicates,
					"the first requests with x were lost, and server 0 didn't commit x within %d election timeouts, "+
						"during which it accepted a command every %v",
					rafttest.Patience, c.Heartbeat()/2)
			}
			c.TryPropose(0, c.Next())
		}
		expectLeaderMovesOn(c, followers)
	})
}

// A follower without entries receives a snapshot and the entry after it. It must pass on both, in this order.
func TestFollowerTakesASnapshotAndGoesOn4D(t *testing.T) {
	run(t, tolerant(alone(2)), func(c *cluster) {
		leader := c.LeaderOf(2)
		log := rafttest.Log(1, 1, 2, 2)
		leader.InstallSnapshot(0, raftapi.InstallSnapshotArgs{
			Term:              2,
			LeaderId:          leader.ID(),
			LastIncludedIndex: 3,
			LastIncludedTerm:  2,
			Data:              rafttest.Snapshot(log[:3]...),
		})
		expectAcceptedAfterSnapshot(c, 2, log, 3, 4)
		for _, e := range log {
			c.WaitForAgreement(e.Command)
		}
	})
	// The snapshot arrives while the service executes the first of five commands. It contains
	// all five, so the others must not be sent to the service after it. If the service makes a
	// snapshot of its own before it receives the newer one, the older one has no effect.
	t.Run("slow service", func(t *testing.T) {
		o := alone(2)
		o.ServiceTime = 30 * ms
		o.SnapshotEvery = 3
		run(t, tolerant(o), func(c *cluster) {
			log := rafttest.Log(2, 2, 2, 2, 2, 2, 2, 2, 20, 20)
			send(c, 0, 2, log[:5], 0, 5)
			c.Sleep(10 * ms)
			install(c, 0, 2, log[:8])
			c.WaitForAgreementAmong(c.Group(0), rafttest.Command(8, 2))
			// The server may have started elections meanwhile, so the next leader is of a much later term.
			for last := 9; last <= 10; last++ {
				send(c, 0, 20, log[:last], last-1, last)
				c.WaitForAgreementAmong(c.Group(0), rafttest.Command(last, 20))
			}
		})
	})
	// Two snapshots arrive while the service executes a command. Another command is committed between them. The
	// service must receive the second snapshot last, whether it receives the first one and this command or not.
	t.Run("two snapshots", func(t *testing.T) {
		o := alone(2)
		o.ServiceTime = 30 * ms
		run(t, tolerant(o), func(c *cluster) {
			log := rafttest.Log(2, 2, 2, 2, 2, 2)
			send(c, 0, 2, log[:1], 0, 1)
			c.Sleep(10 * ms)
			install(c, 0, 2, log[:3])
			send(c, 0, 2, log[:4], 3, 4)
			c.Sleep(10 * ms)
			install(c, 0, 2, log[:5])
			c.WaitForAgreementAmong(c.Group(0), rafttest.Command(5, 2))
			send(c, 0, 2, log, 5, 6)
			c.WaitForAgreementAmong(c.Group(0), rafttest.Command(6, 2))
		})
	})
}

// A follower without entries refuses everything. It needs entries that the leader's log no longer has, so the leader
// must send the snapshot.
func TestLeaderSendsItsSnapshot4D(t *testing.T) {
	o := alone(2)
	o.SnapshotEvery = 3
	run(t, tolerant(o), func(c *cluster) {
		log := rafttest.Log(1, 1, 1)
		c.Teach(0, 1, 1, 1) // from server 2
		term := c.MakeLeader(0, 1)
		c.Peer(2).Answers(rafttest.Willing)
		for _, command := range []any{1, 2, 3, 4} {
			p := c.ProposeAt(0, command)
			log = append(log, raftapi.Entry{Index: p.Index, Command: command})
			c.WaitForProposal(p, c.Group(0))
		}
		c.Link(1, 0, rafttest.Good) // time must pass even if the leader resends its snapshot after every refusal
		c.Peer(1).Answers(rafttest.Unwilling)
		sent := c.Peer(1).WaitForSnapshot()
		c.Expect(rafttest.LeaderReplicates, sent.Term, term)
		log = slices.DeleteFunc(log, func(e raftapi.Entry) bool { return e.Index > sent.LastIncludedIndex })
		c.Expect(rafttest.SnapshotIsWhole, sent.Data, rafttest.Snapshot(log...))

		// The reply arrives when the leader has a newer snapshot. It confirms only the one that was sent.
		c.Link(1, 0, labrpc.Link{Delay: labrpc.Fixed(200 * ms)})
		c.Peer(1).Answers(rafttest.Script{Append: rafttest.Unwilling.Append, Snapshot: rafttest.Willing.Snapshot})
		c.Peer(1).Forget()
		acknowledged := c.Peer(1).WaitForSnapshot().LastIncludedIndex
		c.Peer(1).Answers(rafttest.Silent)
		c.WaitForProposal(c.ProposeAt(0, 5, 6, 7, 8, 9, 10, 11), c.Group(0))
		c.Sleep(300 * ms) // the reply arrives
		c.Link(1, 0, rafttest.Good)
		expectLeaderBacksUp(c, acknowledged)

		var hasRefused atomic.Bool
		refuseSnapshots := func(with raftapi.Term) {
			refuse := func(raftapi.InstallSnapshotArgs) raftapi.InstallSnapshotReply {
				hasRefused.Store(true)
				return raftapi.InstallSnapshotReply{Term: with}
			}
			c.Peer(1).Answers(rafttest.Script{Append: rafttest.Unwilling.Append, Snapshot: refuse})
			c.Peer(1).Forget()
		}

		// Another snapshot is refused with a larger term. When the reply arrives, server 0 leads this term. The reply
		// confirms nothing. A leader that doesn't wait for such slow replies may send no snapshot here.
		c.Link(1, 0, labrpc.Link{Delay: labrpc.Fixed(600 * ms)})
		refuseSnapshots(term + 6)
		c.Await(5*c.Timeout(), hasRefused.Load)
		c.Peer(1).Answers(rafttest.Silent)
		c.Link(1, 0, rafttest.Good)
		term = c.MakeLeader(0, term+5)
		c.Peer(2).Answers(rafttest.Willing)
		c.Sleep(600 * ms)

		// The next refusal arrives in time. The leader must step down, and has not voted in the new term.
		refuseSnapshots(term + 5)
		c.Peer(1).WaitForSnapshot()
		c.Peer(1).Answers(rafttest.Silent)
		adopted := func() bool { return c.Term(0) > term }
		c.WaitFor(rafttest.StepsDown, "server 0's switch to the larger term in the reply to its snapshot",
			c.Timeout()/2, adopted)
		// A server that has just been the leader may refuse its vote.
		c.Idle(0.55)
		reply := ask(c, 2, 0, term+5, 99, term+4)
		if reply.Term == term+5 { // otherwise it has started another election
			c.ExpectVote(rafttest.NewerTermTakenUp, reply, true)
		}
	})
}
