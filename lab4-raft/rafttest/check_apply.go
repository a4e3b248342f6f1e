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
			return s.restores(e, v, int(e.N))
		}
		return s.executes(e, v, int(e.N))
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

func (s *view) restores(e *trace.Event, v *service, index raftapi.Index) *trace.RuleError {
	if index < v.last {
		b := Rules.BrokenAt(SnapshotNeverGoesBack, e, "the service of server %d received a snapshot up to index %d after the command at index %d", e.Node, index, v.last)
		return with(b, e.Node, v.event)
	}
	v.last, v.event, v.unknown = index, e.ID, false
	return nil
}

func (s *view) executes(e *trace.Event, v *service, index raftapi.Index) *trace.RuleError {
	if index <= v.last && (!v.unknown || v.event != 0) {
		b := Rules.BrokenAt(AppliesInOrder, e, "server %d applied the command at index %d after the one at index %d", e.Node, index, v.last)
		if v.event == 0 {
			b = Rules.BrokenAt(AppliesInOrder, e, "server %d applied the command at index %d, but it started with a snapshot up to index %d", e.Node, index, v.last)
		}
		with(b, e.Node, v.event)
		return s.server(e.Node).withRequest(b, func(r *request) bool { return r.kind == appendRequest && r.commit < v.last })
	}
	command, err := commandOf(e)
	if err != nil {
		return Rules.BrokenAt(MessageIsReadable, e, "the command that server %d applied at index %d cannot be decoded: %v", e.Node, index, err)
	}
	hash, err := hashOfCommand(command)
	if err != nil {
		return Rules.BrokenAt(MessageIsReadable, e, "the command that server %d applied at index %d cannot be decoded: %v", e.Node, index, err)
	}
	now := execution{hash, command, e.Node, e.ID}
	if !v.unknown {
		for i := v.last + 1; i < index; i++ {
			if b := s.passes(e, i, now); b != nil {
				return b
			}
		}
	}
	v.last, v.event, v.unknown = index, e.ID, false

	if other, ok := s.passed[index]; ok {
		b := Rules.BrokenAt(StateMachineSafety, e, "server %d applied %s at index %d, but server %d skipped this index", e.Node, commandText(command), index, other.node).
			Because("A server must apply every committed command, and leave none out.")
		return with(b, other.node, other.event)
	}
	other, ok := s.applied[index]
	if !ok {
		s.applied[index] = now
		return nil
	}
	if other.hash != hash {
		when := ""
		if other.node == e.Node {
			when = " before it crashed"
		}
		b := Rules.BrokenAt(StateMachineSafety, e, "at index %d, server %d applied %s but server %d applied %s%s", index, e.Node, commandText(command), other.node, commandText(other.command), when)
		return with(b, other.node, other.event)
	}
	return nil
}

// passes records that a service has skipped an index.
func (s *view) passes(e *trace.Event, index raftapi.Index, now execution) *trace.RuleError {
	if other, ok := s.applied[index]; ok {
		b := Rules.BrokenAt(StateMachineSafety, e, "server %d applied index %d and skipped index %d, where server %d applied %s", e.Node, e.N, index, other.node, commandText(other.command)).
			Because("A server must apply every committed command, and leave none out.")
		return with(b, other.node, other.event)
	}
	if _, ok := s.passed[index]; !ok {
		s.passed[index] = now
	}
	return nil
}
