package raft_test

import (
	"slices"
	"testing"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
)

// A snapshot ends after the log, perhaps after millions of entries, or at an index where the log has another entry. The
// server must remove the whole log.
// (Raft, Figure 13, step 7)
func TestSnapshotReplacesWhatDoesNotFit4D(t *testing.T) {
	for _, tc := range []struct {
		name  string
		terms []raftapi.Term
		after raftapi.Index // the snapshot replaces this many further entries at the beginning
	}{
		{name: "too short", terms: []raftapi.Term{1, 1}},
		{name: "far too short", terms: []raftapi.Term{1, 1}, after: 5_000_000},
		{name: "another entry", terms: []raftapi.Term{1, 1, 2, 2, 2, 2}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			run(t, tolerant(alone(2)), func(c *cluster) {
				log := rafttest.Log(1, 1, 3, 3, 9)
				for i := range log {
					log[i].Index += tc.after
				}
				c.Teach(0, tc.terms...)
				install(c, 0, 3, log[:4])
				c.WaitForAgreementAmong(c.Group(0), rafttest.Command(4, 3))
				c.ExpectLast(rafttest.ConflictRemoved, 0, 3, tc.after+4, 3)
				c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, 9, log, 4, tc.after+5), true)
				c.WaitForAgreementAmong(c.Group(0), rafttest.Command(5, 9))
			})
		})
	}
}

// A snapshot from the leader of an old term must be refused, and must not delay elections. A snapshot from a new leader
// must then be saved.
func TestSnapshotOfAnOlderTerm4D(t *testing.T) {
	run(t, tolerant(alone(2)), func(c *cluster) {
		c.Teach(0, 1, 3)
		install(c, 0, 2, rafttest.Log(1, 2, 2, 2))
		c.Sleep(20 * ms)
		c.ExpectNotExecuted(rafttest.StaleTermRefused, rafttest.Command(4, 2))
		c.ExpectWholeLog(rafttest.StaleTermRefused, 0, 3, 1, 3)
		term := c.Term(0)
		c.Peer(1).Forget()
		for range 20 {
			install(c, 0, 2, rafttest.Log(1, 2, 2, 2))
			c.Sleep(100 * ms)
		}
		if !slices.ContainsFunc(c.Peer(1).Votes(), func(a raftapi.RequestVoteArgs) bool { return a.Term > term }) {
			c.Fail(rafttest.Rules.Broken(rafttest.StaleTermRefused,
				"server 0, a candidate in term %d, received a snapshot from the old term 2 every 100ms, but it "+
					"didn't start an election for 2s",
				term).
				Because("A request from an old term does not restart the election timer. Otherwise a deposed " +
					"leader could prevent elections."))
		}
		install(c, 0, c.Term(0)+5, rafttest.Log(1, 3, 3))
		c.ExpectSnapshot()
	})
}

// A server whose log begins after a snapshot must still have the term of the snapshot's last entry. It needs this term
// as a voter, as a candidate and as the leader.
func TestSnapshotKeepsTheTermOfItsEnd4D(t *testing.T) {
	o := alone(2)
	o.SnapshotEvery = 3
	run(t, tolerant(o), func(c *cluster) {
		send(c, 0, 2, rafttest.Log(1, 1, 2), 0, 3)
		c.WaitForAgreementAmong(c.Group(0), rafttest.Command(3, 2))
		trimmed := func() bool { return len(c.Terms(0)) == 0 }
		c.WaitFor(rafttest.LogIsTrimmed, "the Save of the snapshot without the entries that it contains",
			rafttest.Patience*c.Timeout(), trimmed)
		c.Idle(2.1) // a follower may refuse its vote until its timer expires, which can take two timeouts
		asked := c.Term(0) + 9
		c.ExpectVote(rafttest.VoteUpToDate, ask(c, 2, 0, asked, 2, 2), false)
		c.ExpectVote(rafttest.VoteUpToDate, ask(c, 2, 0, asked, 9, 1), false)
		c.ExpectVote(rafttest.VoteUpToDate, ask(c, 2, 0, asked, 3, 2), true)
		for life := range 2 {
			term := c.MakeCandidate(0, raftapi.Term(30+10*life))
			c.Expect(rafttest.CandidateAsksAll, c.Peer(1).WaitForVoteRequest(term-1),
				raftapi.RequestVoteArgs{Term: term, CandidateId: 0, LastLogIndex: 3, LastLogTerm: 2})
			c.Crash(0)
			c.Restart(0)
		}
		c.MakeLeader(0, 60)
		c.Answer(rafttest.Willing, 1, 2)
		c.Peer(1).WaitForAppend("PrevLogIndex 3 (an up-to-date follower would accept it and wouldn't need a snapshot)",
			func(a raftapi.AppendEntriesArgs) bool { return a.PrevLogIndex >= 3 })
		c.ProposeAt(0, "x")
		c.Peer(1).WaitForAppend("x after entry 3 of term 2", func(a raftapi.AppendEntriesArgs) bool {
			return a.PrevLogIndex == 3 && a.PrevLogTerm == 2 && len(a.Entries) > 0
		})
	})
}

// A follower receives only snapshots from its leader. Each one must restart its election timer, also if the follower
// does not need it. (Raft, Figure 13, step 1) The first one must also end the election of a candidate of the same term.
func TestSnapshotsDelayElections4D(t *testing.T) {
	run(t, tolerant(alone(2)), func(c *cluster) {
		term := c.MakeCandidate(0, 1)
		log := rafttest.Log(slices.Repeat([]raftapi.Term{1}, 20)...)
		for round := range 2 * len(log) {
			sent := c.Now()
			install(c, 0, term, log[:min(round+1, len(log))])
			if round == 0 {
				c.Peer(1).Forget()
			}
			// The reply may wait for the service, and the election timer keeps running meanwhile.
			waited := c.Now() - sent
			if waited >= 150*ms {
				break
			}
			c.Sleep(max(0, 100*ms-waited))
			for _, a := range c.Peer(1).Votes() {
				if a.Term == term {
					c.Failf(rafttest.StepsDown,
						"server 0 received a snapshot from the leader of its term %d, but then asked server 1 for its vote again",
						term)
				}
				if a.Term > term {
					c.Failf(rafttest.ElectionTimeouts,
						"server 0 received a snapshot from the leader of term %d every 100ms, but started an "+
							"election in term %d; each snapshot restarts the election timer, "+
							"whose timeout is at least 150ms",
						term, a.Term)
				}
			}
		}
		c.ExpectSnapshot()
	})
}
