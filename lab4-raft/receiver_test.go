package raft_test

import (
	"testing"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
)

// nodes returns servers as a slice.
func nodes(servers ...labrpc.NodeID) []labrpc.NodeID { return servers }

// alone describes a single server whose peers are scripted. Messages take no time.
func alone(peers int) options {
	o := options{Servers: peers + 1, Instant: true}
	for p := 1; p <= peers; p++ {
		o.Played = append(o.Played, labrpc.NodeID(p))
	}
	return o
}

// send sends a server the entries of a log after the first prev ones, from the
// leader of a term.
func send(
	c *cluster, server labrpc.NodeID, term raftapi.Term, log []raftapi.Entry, prev int, commit raftapi.Index,
) raftapi.AppendEntriesReply {
	args := raftapi.AppendEntriesArgs{
		Term:         term,
		LeaderId:     c.LeaderOf(term).ID(),
		Entries:      log[prev:],
		LeaderCommit: commit,
	}
	if prev > 0 {
		args.PrevLogIndex, args.PrevLogTerm = log[prev-1].Index, log[prev-1].Term
	}
	reply, _ := c.LeaderOf(term).AppendEntries(server, args)
	return reply
}

// The consistency check compares the entry at PrevLogIndex by index and term, and
// fails if the log is too short. It also applies to heartbeats. (Raft §5.3)
func TestConsistencyCheck4B(t *testing.T) {
	t.Run("match", func(t *testing.T) {
		run(t, tolerant(alone(2)), func(c *cluster) {
			c.Teach(0, 1, 1, 2)
			c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, 3, rafttest.Log(1, 1, 2, 3), 3, 0), true)
			c.ExpectWholeLog(rafttest.AppendKeepsWhatFits, 0, 3, 1, 1, 2, 3)
		})
	})
	t.Run("no match", func(t *testing.T) {
		run(t, tolerant(alone(2)), func(c *cluster) {
			log := rafttest.Log(1, 1, 2, 2, 2, 3)
			c.Teach(0, 1, 1, 1)
			c.ExpectSuccess(rafttest.ConsistencyCheck, send(c, 0, 3, log, 5, 0), false) // too short
			c.ExpectSuccess(rafttest.ConsistencyCheck, send(c, 0, 3, log, 3, 0), false) // another term
			for _, prev := range []int{5, 3} {                                          // the same without entries
				c.ExpectSuccess(rafttest.ConsistencyCheck, send(c, 0, 3, log[:prev], prev, 0), false)
			}
			c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, 3, log, 2, 0), true)
			c.ExpectWholeLog(rafttest.ConflictRemoved, 0, 3, 1, 1, 2, 2, 2, 3)
		})
	})
}

// One of several new entries conflicts with the log. The entries before it remain,
// and those after it are removed.
//
// In the second run, the leader's first request starts after the conflict. The server must reject it, or the
// conflicting entry would stay in its log.
func TestConflictInTheMiddle4B(t *testing.T) {
	run(t, tolerant(alone(2)), func(c *cluster) {
		c.Teach(0, 1, 1, 2, 2, 2, 2)
		c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, 3, rafttest.Log(1, 1, 2, 3), 1, 0), true)
		c.ExpectWholeLog(rafttest.ConflictRemoved, 0, 3, 1, 1, 2, 3)
	})
	run(t, tolerant(alone(2)), func(c *cluster) {
		c.Teach(0, 1, 1, 2, 2, 2, 2)
		leader := rafttest.Log(1, 1, 2, 3, 3)
		c.ExpectSuccess(rafttest.ConsistencyCheck, send(c, 0, 3, leader, 4, 0), false)
		c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, 3, leader, 1, 0), true)
		c.ExpectWholeLog(rafttest.ConflictRemoved, 0, 3, 1, 1, 2, 3, 3)
	})
}

// A follower executes only committed entries, not all that it has stored. It learns
// what is committed from heartbeats, and from requests with entries that it has
// already. A late heartbeat with a smaller LeaderCommit has no effect.
func TestFollowerWaitsForCommit4B(t *testing.T) {
	run(t, tolerant(alone(2)), func(c *cluster) {
		log := rafttest.Log(1, 1, 1, 1)
		send(c, 0, 1, log, 0, 0)
		c.Sleep(20 * ms)
		c.ExpectNotExecuted(rafttest.CommitWithinReach, rafttest.Command(1, 1))
		send(c, 0, 1, log, 0, 2)
		c.WaitForAgreementAmong(c.Group(0), rafttest.Command(2, 1))
		send(c, 0, 1, log, 4, 3)
		c.WaitForAgreementAmong(c.Group(0), rafttest.Command(3, 1))
		send(c, 0, 1, log, 4, 1)
		send(c, 0, 1, log, 4, 4)
		c.WaitForAgreementAmong(c.Group(0), rafttest.Command(4, 1))
	})
}

// A heartbeat confirms the log only up to PrevLogIndex. The entries after it come
// from an old leader and are not committed, although LeaderCommit is larger.
// (Raft, Figure 2)
//
// In the second run, the entry at PrevLogIndex is itself from the old leader, so the request doesn't confirm it.
func TestCommitReachesAsFarAsTheLastNewEntry4B(t *testing.T) {
	run(t, tolerant(alone(2)), func(c *cluster) {
		c.Teach(0, 1, 1, 2, 2, 2)
		leader := rafttest.Log(1, 1, 3, 3)
		send(c, 0, 3, leader[:2], 2, 4)
		c.WaitForAgreementAmong(c.Group(0), rafttest.Command(2, 1))
		c.Sleep(20 * ms)
		c.ExpectNotExecuted(rafttest.CommitWithinReach, rafttest.Command(3, 2), rafttest.Command(4, 2))
		send(c, 0, 3, leader[:3], 2, 4)
		c.WaitForAgreementAmong(c.Group(0), rafttest.Command(3, 3))
		c.ExpectNotExecuted(rafttest.CommitWithinReach, rafttest.Command(4, 2))
		send(c, 0, 3, leader, 3, 4)
		c.WaitForAgreementAmong(c.Group(0), rafttest.Command(4, 3))
	})
	run(t, tolerant(alone(2)), func(c *cluster) {
		c.Teach(0, 1, 1, 2)
		leader := rafttest.Log(1, 1, 3, 3)
		c.ExpectSuccess(rafttest.ConsistencyCheck, send(c, 0, 3, leader, 3, 4), false)
		c.Sleep(20 * ms)
		c.ExpectNotExecuted(rafttest.CommitWithinReach, rafttest.Command(3, 2))
	})
}

// After a crash a follower has all entries that it has acknowledged, and none that
// it has removed.
func TestLogSurvivesCrash4C(t *testing.T) {
	run(t, tolerant(alone(2)), func(c *cluster) {
		c.Teach(0, 1, 1, 2, 2, 2)
		c.Crash(0)
		c.Restart(0)
		c.ExpectWholeLog(rafttest.PersistBeforePromise, 0, 2, 1, 1, 2, 2, 2)
		c.Hail(0, 9)
		replaced := rafttest.Log(1, 1, 9, 9, 9) // as many entries as before
		c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, 9, replaced, 2, 0), true)
		c.Crash(0)
		c.Restart(0)
		c.ExpectWholeLog(rafttest.PersistBeforePromise, 0, 9, 1, 1, 9, 9, 9)
		term := c.Term(0) + 9
		c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, term, rafttest.Log(1, 1, term), 2, 0), true) // fewer
		c.Crash(0)
		c.Restart(0)
		c.ExpectWholeLog(rafttest.PersistBeforePromise, 0, term, 1, 1, term)
	})
}
