package rafttest

import (
	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc/trace"
)

// An execution is a command that a service has executed, or an index that it has
// skipped.
type execution struct {
	hash    uint64
	command any
	node    int
	event   int64
}

// A service is the state machine of the current incarnation of a server.
type service struct {
	last    raftapi.Index // the last index that it has executed or that its snapshot contains
	event   int64         // of the last message; 0 if there was none
	unknown bool          // it started with a snapshot, and last is not known
}

// checkApplied checks what the services receive:
// [StateMachineSafety], [AppliesInOrder] and [SnapshotNeverGoesBack]. If saved
// states are ignored and there is a snapshot, the checker does not know with which
// index a new incarnation starts.
//
// A service may be slow, and meanwhile its server may have lost leadership or
// received a newer snapshot. So the checker considers only the order of the
// messages and not their time.
func (s *view) checkApplied(e *trace.Event) *trace.RuleError {
	m := s.server(e.Node)
	if m == nil {
		return nil
	}
	v := &s.services[m.id]
	switch e.Kind {
	case trace.Crash:
		s.forgetApplied(m)
	case trace.Restart:
		*v = service{last: m.saved.base, unknown: s.noDisks && len(m.saved.snapshot) > 0}
	case trace.Apply:
		if e.Text != "" {
			return s.checkRestore(e, v, int(e.N))
		}
		return s.checkExecution(e, v, int(e.N))
	}
	return nil
}

// forgetApplied removes what a crashed server has applied but not saved. A server that is
// the only one in its configuration may apply such entries, and loses them in the
// crash. If other servers have them too, these apply them as well.
func (s *view) forgetApplied(m *serverView) {
	if s.noDisks {
		return
	}
	for last := m.durable.last().index; last < s.services[m.id].last; last++ {
		if x, ok := s.applied[last+1]; ok && x.node == m.id {
			delete(s.applied, last+1)
		}
	}
}

// advance records that the service has received a command or a snapshot that ends at index.
func (v *service) advance(index raftapi.Index, e *trace.Event) {
	v.last = index
	v.event = e.ID
	v.unknown = false
}

// checkRestore checks [SnapshotNeverGoesBack]: a snapshot that a service receives must not end before the last
// index that the service has executed.
func (s *view) checkRestore(e *trace.Event, v *service, index raftapi.Index) *trace.RuleError {
	if index < v.last {
		return restoredOlderSnapshot(e, v, index)
	}
	v.advance(index, e)
	return nil
}

// checkExecution checks a command that a service receives. Its index must be larger than the one before
// ([AppliesInOrder]). At each index, all services must execute the same command, or all must skip the index
// ([StateMachineSafety]).
func (s *view) checkExecution(e *trace.Event, v *service, index raftapi.Index) *trace.RuleError {
	lastIsKnown := !v.unknown || v.event != 0
	if lastIsKnown && index <= v.last {
		return s.appliedOutOfOrder(e, v, index)
	}
	now, err := executionOf(e)
	if err != nil {
		return Rules.BrokenAt(MessageIsReadable, e,
			"the command that server %d applied at index %d cannot be decoded: %v", e.Node, index, err)
	}
	if !v.unknown {
		for skipped := v.last + 1; skipped < index; skipped++ {
			if b := s.checkSkip(e, skipped, now); b != nil {
				return b
			}
		}
	}
	v.advance(index, e)

	if other, ok := s.passed[index]; ok {
		return appliedSkippedIndex(e, index, now.command, other)
	}
	other, ok := s.applied[index]
	if !ok {
		s.applied[index] = now
	} else if other.hash != now.hash {
		return appliedOtherCommand(e, index, now.command, other)
	}
	return nil
}

// executionOf decodes the command that a service receives.
func executionOf(e *trace.Event) (execution, error) {
	command, err := commandOf(e)
	if err != nil {
		return execution{}, err
	}
	hash, err := hashOfCommand(command)
	return execution{hash: hash, command: command, node: e.Node, event: e.ID}, err
}

// checkSkip checks [StateMachineSafety] for an index that a service skips: no service may have executed a command
// there.
func (s *view) checkSkip(e *trace.Event, index raftapi.Index, now execution) *trace.RuleError {
	if other, ok := s.applied[index]; ok {
		return skippedAppliedIndex(e, index, other)
	}
	if _, ok := s.passed[index]; !ok {
		s.passed[index] = now
	}
	return nil
}
