package rafttest

import (
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// CheckerOptions describe the run that the checkers observe.
type CheckerOptions struct {
	Servers  []labrpc.NodeID // the first configuration
	Machines int             // number of nodes, which are numbered from 0
	Played   []labrpc.NodeID // scripted servers: their messages and disks are not checked

	// Volatile means that servers need not save their state (4A, 4B). Saved states
	// are checked until a server sends a message that depends on unsaved state.
	Volatile bool
	// BlackBox means that messages and saved states may have any form. Only what
	// the services receive is checked.
	BlackBox bool
	// ElectionMax is how long a leader must wait for a reply. If it is 0, the leader must handle every reply.
	ElectionMax time.Duration
	// Tolerate contains the mistakes that the checkers overlook.
	Tolerate Slips
}

// NewCheckers returns checkers of all rules that must hold in every run, whatever
// faults occur. They belong to one run and must observe all of its events in
// order.
//
// They use only what can be observed: messages, saved states, and what the
// services receive. They do not know what was on a disk before the first start, or
// what a test writes to a disk.
func NewCheckers(o CheckerOptions) []trace.Checker {
	s := newView(o)
	checks := []trace.CheckerFunc{s.checkUnsavedSnapshot, s.checkTerms, s.checkVotes, s.checkLeaders, s.checkDisks,
		s.checkLogs, s.checkRemovals, s.checkSnapshots, s.checkCommits, s.checkConfigs, s.checkApplied}
	if o.BlackBox {
		checks = []trace.CheckerFunc{s.checkApplied}
	}
	checkers := []trace.Checker{s}
	for _, check := range checks {
		checkers = append(checkers, check)
	}
	return checkers
}
