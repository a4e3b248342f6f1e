package raft_test

import (
	"cmp"
	"testing"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
)

// install sends a server the snapshot of a log from the leader of a term.
func install(c *cluster, server labrpc.NodeID, term raftapi.Term, log []raftapi.Entry) {
	last := log[len(log)-1]
	var config *raftapi.Config // the newest one
	for _, e := range log {
		config = cmp.Or(e.Config, config)
	}
	reply, ok := c.LeaderOf(term).InstallSnapshot(server, raftapi.InstallSnapshotArgs{
		Term:              term,
		LeaderId:          c.LeaderOf(term).ID(),
		LastIncludedIndex: last.Index,
		LastIncludedTerm:  last.Term,
		Config:            config,
		Data:              rafttest.Snapshot(log...),
	})
	if ok && reply.Term < term {
		c.Failf(rafttest.NewerTermTakenUp,
			"server %d replied to an InstallSnapshot from the leader of term %d with term %d", server, term, reply.Term)
	}
}

// A snapshot ends in the middle of a log that matches it. The entries after it
// remain, also if the snapshot comes from a new leader. (Raft, Figure 13, step 6)
func TestSnapshotKeepsWhatFollows4D(t *testing.T) {
	o := alone(2)
	o.Tolerate = rafttest.AnySlip &^ rafttest.WrongSnapshotTerm
	for _, term := range []raftapi.Term{2, 3} {
		run(t, o, func(c *cluster) {
			log := rafttest.Log(1, 1, 1, 2, 2)
			c.Teach(0, 1, 1, 1, 2, 2)
			install(c, 0, term, log[:3])
			c.WaitForAgreementAmong(c.Group(0), rafttest.Command(3, 1))
			c.ExpectEntry(rafttest.SnapshotKeepsWhatFollows, 0, term, 5, 2, true)
			send(c, 0, term, log, 5, 5)
			c.WaitForAgreementAmong(c.Group(0), rafttest.Command(5, 2))
		})
	}
}

// A snapshot arrives late: the server has already executed more commands than it
// contains. A newer snapshot must still reach the service.
func TestLateSnapshotChangesNothing4D(t *testing.T) {
	o := alone(2)
	o.Tolerate = rafttest.AnySlip &^ rafttest.OldReplyTerms
	run(t, o, func(c *cluster) {
		log := rafttest.Log(1, 1, 1, 2, 2, 2)
		send(c, 0, 2, log[:5], 0, 5)
		c.WaitForAgreementAmong(c.Group(0), rafttest.Command(5, 2))
		install(c, 0, 2, log[:3])
		c.Sleep(20 * ms)
		c.ExpectEntry(rafttest.SnapshotNeverGoesBack, 0, 2, 5, 2, true)
		if !c.Executed(0, rafttest.Command(5, 2)) {
			c.Failf(rafttest.SnapshotNeverGoesBack,
				"server 0's service had executed the commands up to index 5, but it lost command 5 when a snapshot "+
					"up to index 3 arrived")
		}
		send(c, 0, 2, log, 5, 6)
		c.WaitForAgreementAmong(c.Group(0), rafttest.Command(6, 2))
		install(c, 0, c.Term(0)+5, rafttest.Log(1, 1, 1, 2, 2, 2, 2))
		c.WaitForAgreementAmong(c.Group(0), rafttest.Command(7, 2))
	})
}

// expectAcceptedAfterSnapshot is like send, for server 0 that has just received a snapshot of the log up to prev. The
// server may refuse the entries until its service has received the snapshot. Then it must accept them.
func expectAcceptedAfterSnapshot(c *cluster, term raftapi.Term, log []raftapi.Entry, prev int, commit raftapi.Index) {
	if send(c, 0, term, log, prev, commit).Success {
		return
	}
	c.WaitForAgreementAmong(c.Group(0), log[0].Command)
	c.Sleep(ms) // the server may note only afterwards that its service has the snapshot
	c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, term, log, prev, commit), true)
}
