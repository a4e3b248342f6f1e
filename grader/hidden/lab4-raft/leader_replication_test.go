package raft_test

import (
	"slices"
	"strings"
	"testing"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
)

// The leader of Figure 7 must make the logs of all followers identical with its own, although their refusals contain no
// information about the conflict. (Raft §5.3) It must not wait for a new command before it sends the entries that a
// follower lacks.
//
// Once a follower has caught up, the leader must not send it the whole log with the next command.
func TestLeaderOfFigure7_4B(t *testing.T) {
	run(t, tolerant(alone(6)), func(c *cluster) {
		c.Teach(0, 1, 1, 1, 4, 4, 5, 5, 6, 6, 6)
		c.Hail(0, 7)
		var followers []*plain
		for i, log := range [][]raftapi.Term{
			{1, 1, 1, 4, 4, 5, 5, 6, 6},
			{1, 1, 1, 4},
			{1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6},
			{1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7},
			{1, 1, 1, 4, 4, 4, 4},
			{1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3},
		} {
			f := &plain{log: rafttest.Log(log...)}
			followers = append(followers, f)
			c.Peer(labrpc.NodeID(i + 1)).Answers(f.script())
		}
		matches := func(terms []raftapi.Term) bool {
			return len(terms) >= 10 && slices.Equal(terms[:10], []raftapi.Term{1, 1, 1, 4, 4, 5, 5, 6, 6, 6})
		}
		c.WaitForLeaderAmong(c.Group(0))
		caughtUp := func(raftapi.AppendEntriesArgs) bool {
			terms, _ := followers[1].terms()
			return matches(terms)
		}
		c.Peer(2).WaitForAppend("the entries that its log lacks, which must not wait for a new command", caughtUp)
		term := c.ProposeAt(0, "new").Term
		for i, f := range followers {
			hasAll := func(raftapi.AppendEntriesArgs) bool {
				terms, _ := f.terms()
				return matches(terms) && terms[len(terms)-1] == term
			}
			c.Peer(labrpc.NodeID(i+1)).WaitForAppend("all entries that its log lacks", hasAll)
			if _, refusals := f.terms(); refusals > 14 {
				c.Failf(rafttest.BackUpIsFast,
					"server %d rejected %d AppendEntries before its log matched the leader's; eleven entries should "+
						"take at most eleven steps back",
					i+1, refusals)
			}
		}
		expectLeaderMovesOn(c, followers[0])
	})
}

// Followers refuse an entry or do not reply. They have not confirmed anything, so the leader must not commit it.
func TestOnlySuccessCounts4B(t *testing.T) {
	lossy := &plain{loses: true}
	for _, tc := range []struct {
		name   string
		script rafttest.Script
	}{
		{"refused", rafttest.Unwilling},
		{"unanswered", lossy.script()},
	} {
		t.Run(tc.name, func(t *testing.T) {
			run(t, tolerant(alone(2)), func(c *cluster) {
				c.Teach(0, 1, 1) // from server 2
				c.MakeLeader(0, 1)
				c.Peer(1).Answers(tc.script)
				c.ProposeAt(0, "x")
				c.Peer(1).WaitForAppend("any entries", func(a raftapi.AppendEntriesArgs) bool {
					return len(a.Entries) > 0
				})
				c.TryPropose(0, "y") // a leader without replies may have stepped down
				c.Idle(1)
				c.ExpectNotExecuted(rafttest.CommitRule, "x", "y")
			})
		})
	}
}

// Followers acknowledge the first command after the leader has accepted the second one. The leader must commit only the
// first: the second was not in the messages that they acknowledge.
func TestAcknowledgedIsWhatWasSent4B(t *testing.T) {
	run(t, tolerant(alone(4)), func(c *cluster) {
		c.MakeLeader(0, 1)
		for _, p := range c.Others(0) {
			c.Link(p, 0, labrpc.Link{Delay: labrpc.Fixed(30 * ms)})
			c.Peer(p).Answers(rafttest.Willing)
		}
		c.ProposeAt(0, "x")
		first := func(a raftapi.AppendEntriesArgs) bool {
			return len(a.Entries) > 0 && a.Entries[len(a.Entries)-1].Command == "x"
		}
		for _, p := range c.Others(0) {
			c.Peer(p).WaitForAppend("x", first)
			c.Peer(p).Answers(rafttest.Silent)
		}
		c.ProposeAt(0, "y")
		c.WaitForAgreementAmong(c.Group(0), "x")
		c.Idle(1)
		c.ExpectNotExecuted(rafttest.CommitRule, "y")
	})
}

// A reply to an old heartbeat arrives late. The leader must not send entries again that the follower has acknowledged
// since. If there are no new commands, the refused heartbeat has the same PrevLogIndex as the next one.
func TestLateAnswersChangeNothing4B(t *testing.T) {
	for _, tc := range []struct {
		name, reply string
		log         []raftapi.Entry
		commands    []any
	}{
		{"a success", "a success", rafttest.Log(1, 1), []any{"a", "b", "c", "d"}},
		{"a refusal", "a refusal", nil, []any{"a", "b", "c", "d"}},
		{"no new commands", "a refusal", nil, nil},
	} {
		t.Run(tc.name, func(t *testing.T) {
			run(t, tolerant(alone(2)), func(c *cluster) {
				c.Teach(0, 1, 1)
				c.MakeLeader(0, 1)
				c.Peer(2).Answers(rafttest.Willing)
				c.Link(1, 0, labrpc.Link{Delay: labrpc.Fixed(400 * ms)})
				follower := &plain{log: tc.log}
				c.Peer(1).Answers(follower.script())
				c.Peer(1).Forget()
				c.Peer(1).WaitForAppend("any contents", func(raftapi.AppendEntriesArgs) bool { return true })
				c.Link(1, 0, labrpc.Link{})

				acknowledged := 2
				if tc.commands == nil {
					c.Peer(1).WaitForAppend("entry 2", func(raftapi.AppendEntriesArgs) bool {
						return follower.length() >= 2
					})
					c.Sleep(c.Heartbeat())
				} else {
					c.Peer(2).Answers(rafttest.Silent)
					last := c.ProposeAt(0, tc.commands...)
					c.WaitForProposal(last, c.Group(0))
					acknowledged = last.Index
				}
				// The leader has server 1's acknowledgement, and the late reply arrives during this wait.
				c.Peer(1).ExpectNoResend(acknowledged, 500*ms, "the reply to an older request, "+tc.reply+", arrived late")
			})
		})
	}
}

// A new leader must keep all entries of its log.
//
// The followers reject them until the leader has backed up to the start of its log. After they have accepted the
// entries, the leader must move forward again.
func TestLeaderKeepsItsLog4B(t *testing.T) {
	run(t, tolerant(alone(3)), func(c *cluster) {
		c.Teach(0, 1, 1, 2) // from servers 2 and 3
		c.MakeLeader(0, 2)
		c.Answer(rafttest.Unwilling, 1, 2, 3)
		c.ProposeAt(0, "x")
		sent := c.Peer(1).WaitForAppend("all entries of server 0", func(a raftapi.AppendEntriesArgs) bool {
			return a.PrevLogIndex == 0 && len(a.Entries) > 0
		})
		var terms []raftapi.Term
		for _, e := range sent.Entries {
			terms = append(terms, e.Term)
		}
		had := []raftapi.Term{1, 1, 2}
		n := min(len(terms), len(had))
		c.Expect(rafttest.LeaderAppendOnly, slices.Equal(terms[:n], had[:n]), true)
		follower := new(plain)
		c.Peer(1).Answers(follower.script())
		c.Answer(new(plain).script(), 2, 3)
		expectLeaderMovesOn(c, follower)
	})
}

// Server 0 was the leader of an earlier term, and server 1 acknowledged six entries, which have been replaced since.
// These acknowledgements, one of which arrives late, must not count in the next term of server 0. It must also send
// server 1 what replaced them.
func TestAcknowledgedInThisTerm4B(t *testing.T) {
	run(t, tolerant(alone(4)), func(c *cluster) {
		term := c.MakeLeader(0, 1)
		c.Peer(1).Answers(rafttest.Willing)
		lossy := &plain{loses: true}
		c.Answer(lossy.script(), 2, 3, 4)
		c.ProposeAt(0, "a", "b", "c", "d", "e")
		c.Peer(1).WaitForAppend("e", func(a raftapi.AppendEntriesArgs) bool {
			return len(a.Entries) > 0 && a.Entries[len(a.Entries)-1].Command == "e"
		})
		c.Link(1, 0, labrpc.Link{Delay: labrpc.Fixed(900 * ms)})
		f := c.ProposeAt(0, "f")
		// If its heartbeats carry entries, the leader gets too few replies and may step down before sending f. Once it is
		// re-elected, server 1 acknowledges f by accepting a heartbeat.
		c.Peer(1).WaitForAppend("f", func(a raftapi.AppendEntriesArgs) bool {
			return a.PrevLogIndex+len(a.Entries) >= f.Index
		})
		c.Link(1, 0, labrpc.Link{}) // the last reply is still on its way
		next := term + 3
		c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, next, rafttest.Log(next), 0, 0), true)
		c.MakeLeader(0, next)
		c.Peer(2).Answers(rafttest.Willing)
		c.Answer(lossy.script(), 3, 4)
		c.ProposeAt(0, "x")
		c.Idle(3)
		c.ExpectNotExecuted(rafttest.CommitRule, "x")
		old := &plain{log: rafttest.Log(term, term, term, term, term)}
		c.Peer(1).Answers(old.script())
		c.Peer(1).WaitForAppend("the first entry", func(a raftapi.AppendEntriesArgs) bool {
			return a.PrevLogIndex == 0 && len(a.Entries) > 0
		})
	})
}

// An old leader learns that a majority has stored its entry after another leader
// has been elected, of which it does not know. It may execute the entry: the new
// leader must have it. (Question 7 of the quiz in the Raft user study.) The old
// leader may also have stepped down before, because it had heard from no majority,
// and even before it sent the entry.
func TestOldLeaderFinishesACommit4B(t *testing.T) {
	run(t, tolerant(options{Servers: 5}), func(c *cluster) {
		c.Commit("first")
		old := c.WaitForLeader()
		others := c.Others(old)
		near, far := others[:2], others[2:]
		for _, p := range far {
			c.Cut(old, p)
			c.Cut(p, old)
		}
		for _, p := range near {
			c.Link(p, old, labrpc.Link{Delay: labrpc.Fixed(500 * ms)})
		}
		// The entry is so long that the counted bytes show when it has been sent.
		x := strings.Repeat("x", 10_000)
		before := c.Count()
		sent := false
		c.ProposeAt(old, x)
		sentOrDeposed := func() bool {
			now := c.Count()
			sent = !slices.ContainsFunc(near, func(p labrpc.NodeID) bool {
				link := [2]labrpc.NodeID{old, p}
				return now.Links[link].Bytes-before.Links[link].Bytes < int64(len(x))
			})
			return sent || !c.Leads(old)
		}
		if limit := rafttest.Patience * c.Timeout(); !c.Await(limit, sentOrDeposed) {
			c.Failf(rafttest.LeaderReplicates, "server %d didn't send its new command to %v within %v", old, near, limit)
		}
		c.Sleep(10 * ms) // the near servers have it, and their replies are on their way
		for _, p := range near {
			c.Cut(old, p)
		}
		next := c.WaitForLeaderAmong(others)
		c.Sleep(500 * ms) // the replies have arrived
		if c.Leads(old) {
			c.WaitForAgreementAmong(c.Group(old), x)
		}
		c.ExpectLeader(next, c.Term(next))
		c.SetLinks(rafttest.Good)
		c.Heal()
		c.Commit("last")
		if sent { // otherwise the old leader has stepped down before, and the command may be lost
			c.WaitForAgreement(x)
		}
	})
}

// expectLeaderMovesOn lets server 1, which follower plays, acknowledge a command, and checks that server 0 doesn't send
// its whole log with the next one. A majority must be replying without delay.
//
// A leader may resend an unanswered request, so only a request with the new command shows what it has learned.
func expectLeaderMovesOn(c *cluster, follower *plain) {
	acknowledged := c.CommitAmong(c.Group(0), "acknowledged")
	c.Peer(1).WaitForAppend("all entries that its log lacks", func(a raftapi.AppendEntriesArgs) bool {
		return a.PrevLogIndex+len(a.Entries) >= acknowledged && follower.length() >= acknowledged
	})
	c.Sleep(2 * c.Heartbeat()) // the leader handles the reply
	c.CommitAmong(c.Group(0), "next")
	sent := c.Peer(1).WaitForAppend("the next command", func(a raftapi.AppendEntriesArgs) bool {
		return slices.ContainsFunc(a.Entries, func(e raftapi.Entry) bool { return e.Command == "next" })
	})
	if sent.PrevLogIndex == 0 {
		c.Fail(rafttest.Rules.Broken(rafttest.MatchGoesForward,
			"server 1 had acknowledged all entries up to index %d, but server 0 sent it the whole log with the next "+
				"command; expected PrevLogIndex %d", acknowledged, acknowledged).
			Because("After a successful reply, raise the follower's nextIndex and send only the entries from there on."))
	}
}
