package raft_test

import (
	"testing"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
)

// The followers of Figure 7 must refuse AppendEntries until PrevLogIndex is small enough. Afterwards their logs must be
// identical with the leader's. (Raft §5.3)
func TestFollowersOfFigure7_4B(t *testing.T) {
	leader := rafttest.Log(1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8)
	for _, f := range []struct {
		name     string
		log      []raftapi.Term
		refusals int
	}{
		{"a", []raftapi.Term{1, 1, 1, 4, 4, 5, 5, 6, 6}, 1},
		{"b", []raftapi.Term{1, 1, 1, 4}, 6},
		{"c", []raftapi.Term{1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6}, 0},
		{"d", []raftapi.Term{1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7}, 0},
		{"e", []raftapi.Term{1, 1, 1, 4, 4, 4, 4}, 5},
		{"f", []raftapi.Term{1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3}, 7},
	} {
		t.Run(f.name, func(t *testing.T) {
			run(t, tolerant(alone(2)), func(c *cluster) {
				c.Teach(0, f.log...)
				prev := len(leader) - 1
				for !send(c, 0, 8, leader, prev, 0).Success && prev > 0 {
					prev--
				}
				if refused := len(leader) - 1 - prev; refused != f.refusals {
					c.Failf(rafttest.ConsistencyCheck,
						"server 0, whose log had the terms %v, refused %d AppendEntries until one matched; "+
							"it should refuse %d",
						f.log, refused, f.refusals)
				}
				c.ExpectWholeLog(rafttest.ConflictRemoved, 0, 8, 1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8)
			})
		})
	}
}

// An AppendEntries arrives after a newer one, and one arrives twice. Both match the log, and neither may remove
// entries. (Raft, Figure 2) Then a heartbeat reaches less far than what has been executed already, and nothing may be
// executed twice.
func TestOldAppendTakesNothingAway4B(t *testing.T) {
	run(t, tolerant(alone(2)), func(c *cluster) {
		log := rafttest.Log(1, 1, 1, 1)
		c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, 1, log, 0, 0), true)
		c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, 1, log[:2], 0, 0), true)
		c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, 1, log[:2], 2, 0), true)
		c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, 1, log, 0, 0), true)
		for _, sent := range []struct{ prev, commit int }{{4, 3}, {2, 4}, {4, 4}} {
			c.ExpectSuccess(rafttest.AcceptsWhatFits, send(c, 0, 1, log[:sent.prev], sent.prev, sent.commit), true)
			c.Sleep(10 * ms)
		}
		c.ExpectWholeLog(rafttest.AppendKeepsWhatFits, 0, 1, 1, 1, 1, 1)
	})
}
