package rafttest

import (
	"cmp"
	"fmt"
	"slices"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// The functions in this file describe the violations that check_commit.go has found. Their parameter did is what
// the server has done with an index, such as "applied".

func committedUnsavedAlone(e *trace.Event, m *serverView, index raftapi.Index, did string) *trace.RuleError {
	return Rules.BrokenAt(PersistBeforePromise, e,
		"server %d, the only server in its configuration, %s index %d before saving that entry",
		m.id, did, about.Entry(m.id, index)).
		Because("The leader must have an entry on its own disk before counting itself towards the majority.")
}

func committedBeyondLeader(e *trace.Event, m *serverView, index, limit raftapi.Index, did string) *trace.RuleError {
	b := Rules.BrokenAt(CommitWithinReach, e,
		"server %d %s index %d, but its leaders have only confirmed the entries up to index %d",
		m.id, did, about.Entry(m.id, index), about.Value(m.id, "confirmed up to", limit))
	return m.withRequest(b, anyRequest)
}

// committedBeforeOwnDisk describes a leader that has counted itself for the entry at index unsaved.
func committedBeforeOwnDisk(e *trace.Event, m *serverView, index, unsaved raftapi.Index, did string) *trace.RuleError {
	entry := "this entry"
	if unsaved != index {
		entry = fmt.Sprintf("the entry that commits it, at index %d,", unsaved)
	}
	b := Rules.BrokenAt(PersistBeforePromise, e,
		"server %d, the leader of term %d, %s index %d before %s was on its own disk",
		m.id, m.leads.term, did, about.With(index, about.Entry(m.id, index), about.Entry(m.id, unsaved)), entry).
		Because("The leader must have an entry on its own disk before counting itself towards the majority.")
	b.Show(nil,
		"Save does not wait for the disk, but messages sent afterwards do: "+
			"if a leader saves an entry before it sends it, the entry is on its own disk when a follower replies")
	return b
}

// committedWithoutMajority distinguishes an entry that too few servers have stored from one of an earlier term.
func (s *view) committedWithoutMajority(
	e *trace.Event, m *serverView, index raftapi.Index, did string,
) *trace.RuleError {
	config, _ := s.config(m)
	term := m.leads.term
	own := m.durable.last().index
	if s.noDisks {
		own = endless
	}
	b := Rules.BrokenAt(CommitRule, e, "server %d, the leader of term %d, %s index %d, but %s",
		m.id, term, did, about.Entry(m.id, index), m.leads.storedBy(config, own, index)).
		Because("Count a follower only for entries that it accepted in a request from this term. Exactly half is not a majority.")
	needed := index // a follower counts if it has confirmed this index
	if m.leads.reached(config, own) >= index {
		needed = cmp.Or(m.leads.own, endless)
		old := "an earlier term"
		if t, ok := m.saved.termAt(index); ok {
			old = fmt.Sprintf("term %d", t)
		}
		b = Rules.BrokenAt(CommitRule, e,
			"server %d, the leader of term %d, %s index %d, whose entry is from %s, but no entry from term %d is on "+
				"a majority yet",
			m.id, term, did, about.Entry(m.id, index), old, term).
			Because("An entry from an earlier term can be overwritten even after a majority has stored it.")
		b.Show(nil, "a majority has stored index %d, but that is only enough to commit an entry from the leader's own term", index)
	}
	m.leads.showUncounted(b, config, index, needed)
	return with(b, m.id, 0)
}

// mostUncounted is the number of replies that a violation of [CommitRule] shows.
const mostUncounted = 4

// showUncounted adds the last replies that the leader may have counted for index by mistake, with the reason why each
// does not count. They are from the followers that have not confirmed the index needed.
func (l *leadership) showUncounted(b *trace.RuleError, c *raftapi.Config, index, needed raftapi.Index) {
	type uncounted struct {
		*reply
		reason string
	}
	var all []uncounted
	var lacking Group // the members of c among these followers
	for p, heard := range l.heard {
		if p == l.server || l.match[p] >= needed {
			continue
		}
		if id := labrpc.NodeID(p); slices.Contains(c.Old, id) || slices.Contains(c.New, id) {
			lacking = append(lacking, id)
		}
		if a := heard.stale; a != nil {
			all = append(all, uncounted{a, fmt.Sprintf("it answers a request from term %d", a.to.term)})
		}
		if a := heard.refused; a != nil && (heard.accepted == nil && needed == index || a.to.last() >= needed) {
			all = append(all, uncounted{a, "it is a rejection"})
		}
		if a := heard.accepted; a != nil && a.to.last() < index {
			all = append(all, uncounted{a, fmt.Sprintf("it confirms only index %d", a.to.last())})
		} else if a != nil {
			all = append(all, uncounted{a, fmt.Sprintf("it doesn't confirm any entry from term %d", l.term)})
		}
	}
	if all == nil && lacking != nil && !l.wasRefused {
		b.Show(nil, "since becoming the leader, it has received no reply to its entries or heartbeats from %v", lacking)
	}
	slices.SortFunc(all, func(x, y uncounted) int { return cmp.Compare(x.event, y.event) })
	for _, a := range all[max(0, len(all)-mostUncounted):] {
		b.Show(nil, "this reply must not count for index %d, because %s: server %d replied Success=%t to %v",
			index, a.reason, a.to.to, a.accepts(), a.to)
		with(b, a.to.to, a.event).Cite(a.to.event)
	}
}

func commitDecreased(e *trace.Event, m *serverView, r *request, before sentCommit) *trace.RuleError {
	b := Rules.BrokenAt(CommitNeverDecreases, e,
		"server %d sent LeaderCommit %d to server %d, but it had already sent %d at %s",
		m.id, about.Value(m.id, "LeaderCommit now", r.commit), r.to,
		about.Value(m.id, "LeaderCommit earlier", before.index), trace.Seconds(before.at))
	return with(b, m.id, before.event)
}

func leaderLacksEntry(e *trace.Event, m *serverView, term raftapi.Term, c commit) *trace.RuleError {
	b := Rules.BrokenAt(LeaderCompleteness, e,
		"server %d became the leader of term %d without the entry with index %d and term %d, "+
			"which server %d knew to be committed in term %d",
		m.id, term, about.With(c.place.index, about.Entry(m.id, c.place.index), about.Entry(c.node, c.place.index)),
		c.place.term, c.node, c.term)
	return with(b, c.node, c.event)
}

// storedBy describes which servers of a configuration have stored an entry that the leader must not
// commit yet, for the end of a sentence. For the leader itself, own is the last index.
func (l *leadership) storedBy(c *raftapi.Config, own, index raftapi.Index) string {
	among := func(servers []labrpc.NodeID) (have Group) {
		for _, p := range servers {
			if l.reached(&raftapi.Config{Old: []labrpc.NodeID{p}}, own) >= index {
				have = append(have, p)
			}
		}
		return have
	}
	const shown = "according to the replies that it has received"
	old := among(c.Old)
	switch {
	case len(c.New) > 0:
		return fmt.Sprintf("it needs a majority of both configurations: "+
			"%s, the entry is on %v of the old one (%v) and on %v of the new one (%v)",
			shown, old, Group(c.Old), among(c.New), Group(c.New))
	case len(old) == 1:
		return fmt.Sprintf("only %v of %d has stored this entry, %s", old, len(c.Old), shown)
	}
	return fmt.Sprintf("only %v of %d have stored this entry, %s", old, len(c.Old), shown)
}
