package raft_test

import (
	"testing"

	"distlabs/lab4-raft/paxostest"
	"distlabs/labrpc/simtest"
)

// After a first proposal, random schedules follow: messages arrive in any order or never, and proposers and acceptors
// crash and restart at any time. Only one value may be chosen.
func TestRandomSchedules4P(t *testing.T) {
	simtest.ExploreTolerantly(t, 300, func(t *testing.T) {
		o := paxostest.Setup{Proposers: 2, Acceptors: 3, Tolerate: paxostest.VagueRefusals}
		runPaxos(t, o, func(s *paxostest.Synod) {
			s.Propose(0, "first")
			s.WaitForChosen(0)
		})
	})
}
