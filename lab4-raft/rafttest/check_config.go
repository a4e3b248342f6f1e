package rafttest

import (
	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// checkConfigs checks the configurations that a leader appends:
// [QuorumOfBoth] and [OneChangeAtATime]. Followers store whatever their leader
// sends. So only entries of the server's own term count, if it voted for itself in
// this term.
func (s *view) checkConfigs(e *trace.Event) *trace.RuleError {
	m := s.server(e.Node)
	d := s.newImage
	if m == nil || d == nil {
		return nil
	}
	hasNewConfig := d.config >= d.kept
	if !hasNewConfig || d.vote != labrpc.NodeID(m.id) {
		return nil
	}
	for i := d.kept; i < len(d.log); i++ {
		if n := d.log[i]; n.config != nil && n.term == d.term {
			if b := s.checkChange(e, m, d, n); b != nil {
				return b
			}
		}
	}
	return nil
}

// checkChange compares a configuration that a leader appends with the one before it. That one must be committed, and
// they must not both be joint ([OneChangeAtATime]). Other servers may take over only through a joint configuration
// ([QuorumOfBoth]).
func (s *view) checkChange(e *trace.Event, m *serverView, d *image, n entry) *trace.RuleError {
	before, at := s.configBefore(d, n.index)
	known := m.commit
	if m.leads != nil && m.leads.term == d.term {
		known = max(known, m.leads.bound)
	}
	committed := at <= known || s.mayKnow(m, at) // the new leader may know it from a voter
	switch {
	case !committed:
		return Rules.BrokenAt(OneChangeAtATime, e,
			"server %d, the leader of term %d, appended %s at index %d before the entry at index %d, %s, was committed",
			m.id, d.term, configText(n.config), about.Entry(m.id, n.index), about.Entry(m.id, at), configText(before))
	case isJoint(n.config) && isJoint(before):
		return Rules.BrokenAt(OneChangeAtATime, e,
			"server %d, the leader of term %d, appended %s at index %d directly after %s",
			m.id, d.term, configText(n.config), about.With(n.index, about.Entry(m.id, n.index), about.Entry(m.id, at)),
			configText(before))
	case !mayFollow(n.config, before):
		return Rules.BrokenAt(QuorumOfBoth, e, "server %d, the leader of term %d, changed from %s to %s at index %d",
			m.id, d.term, about.Value(m.id, "changed from", configText(before)),
			about.Value(m.id, "changed to", configText(n.config)), about.Entry(m.id, n.index))
	}
	return nil
}

// configBefore returns the newest configuration before an index of a saved log, and the index of its entry.
func (s *view) configBefore(d *image, index raftapi.Index) (*raftapi.Config, raftapi.Index) {
	for i := index - d.base - 2; i >= 0; i-- {
		if c := d.log[i].config; c != nil {
			return c, d.log[i].index
		}
	}
	if d.first == nil || len(d.first.Old) == 0 {
		return s.first, 0
	}
	return d.first, d.base
}

func isJoint(c *raftapi.Config) bool { return len(c.New) > 0 }

// mayFollow reports whether a configuration starts from the servers with which the one before it ends.
func mayFollow(next, before *raftapi.Config) bool {
	if isJoint(before) {
		return sameSet(next.Old, before.New)
	}
	return sameSet(next.Old, before.Old)
}
