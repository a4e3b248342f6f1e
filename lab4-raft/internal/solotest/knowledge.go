package solotest

import (
	"reflect"
	"slices"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// A reporter receives what the specification finds.
type reporter interface {
	// violates ends the run with the violation of a rule. It does not return.
	violates(rule, format string, args ...any)
	// tell adds a line to the story of the run.
	tell(format string, args ...any)
}

// newSpec returns the specification of a server that has not started yet.
func newSpec(u setup, r reporter) spec {
	blank := durable{vote: raftapi.Nobody, log: empty, snapshot: empty}
	return spec{
		setup:     u,
		reporter:  r,
		tree:      newTree(),
		leaders:   make(map[int]labrpc.NodeID),
		mayCommit: empty,
		disk:      blank,
		promised:  blank,
	}
}

// since returns the time since an instant, for a message.
func (s *spec) since(at time.Duration) time.Duration { return (s.now - at).Round(time.Millisecond) }

// majority reports whether a condition holds for the links of a majority of the servers.
func (s *spec) majority(holds func(link) bool) bool {
	count := 0
	for _, l := range s.links {
		if holds(l) {
			count++
		}
	}
	return 2*count > s.servers
}

// lastReply returns when a candidate last received a reply, or else when its election began.
func (s *spec) lastReply() time.Duration {
	last := s.lastElectionAt
	for _, l := range s.links {
		last = max(last, l.lastReplyAt)
	}
	return last
}

// storedByMajority returns the largest index that a majority has stored, if the leader has stored own.
func (s *spec) storedByMajority(own int) int {
	stored := make([]int, s.servers)
	for i, l := range s.links {
		stored[i] = l.match
	}
	stored[s.id] = own
	return quorum(stored)
}

// highestCommitSent returns the largest LeaderCommit that the leader has sent.
func (s *spec) highestCommitSent() (index int) {
	for _, l := range s.links {
		index = max(index, l.sentCommit.index)
	}
	return index
}

// setLogs replaces the logs that the server may have.
func (s *spec) setLogs(logs ...*entry) {
	if logs[0] != s.logs[0] {
		s.wrongLog = clue{}
	}
	s.logs = nil
	for _, log := range logs {
		if !slices.Contains(s.logs, log) {
			s.logs = append(s.logs, log)
		}
	}
}

// keepLogs keeps the logs that agree with an observation. If none does, the server has violated a rule.
func (s *spec) keepLogs(agrees func(log *entry) bool, rule, format string, args ...any) {
	if !slices.ContainsFunc(s.logs, agrees) {
		s.violatesByLog(agrees, rule, format, args...)
	}
	s.logs = slices.DeleteFunc(s.logs, func(log *entry) bool { return !agrees(log) })
}

// find returns the log that has an entry with this index and term, and then these entries. A leader must have had it.
func (s *spec) find(where string, index, term int, entries []raftapi.Entry) *entry {
	log := s.tree[place{index, term}]
	if log == nil {
		s.violates(logMatching, "%s refers to an entry with index %d and term %d, which no leader has created",
			where, index, term)
	}
	for _, e := range entries {
		next := s.tree[place{e.Index, e.Term}]
		if next != nil && next == s.assumedNoOp {
			if e.Command != nil {
				s.violatesByAssumption("%s has the command %v at this index", where, e.Command)
			}
			s.assumedNoOp = nil // the server has shown it
		}
		if next == nil || next.prev != log || !reflect.DeepEqual(next.command, e.Command) {
			s.violates(s.ruleOfMixture(log, next), "in %s, the log %v is followed by the command %v with index %d "+
				"and term %d, but no leader had such a log", where, log, e.Command, e.Index, e.Term)
		}
		log = next
	}
	return log
}
