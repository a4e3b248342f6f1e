package rafttest

import (
	"fmt"
	"slices"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// sentCommits are the commitIndexes that a leader has sent to one follower in its
// current term and configuration, in increasing order.
type sentCommits struct {
	term   raftapi.Term
	config raftapi.Index // index of the configuration's entry
	list   []sentCommit
}

// A sentCommit is one of them.
type sentCommit struct {
	index raftapi.Index
	at    time.Duration
	event int64
}

// A commit is an entry that is known to be committed.
type commit struct {
	place place // of the entry
	term  raftapi.Term
	node  int
	event int64
}

// checkCommits checks [CommitRule], [CommitWithinReach], [CommitNeverDecreases] and
// [LeaderCompleteness].
func (s *view) checkCommits(e *trace.Event) *trace.RuleError {
	m := s.server(e.Node)
	if m == nil {
		return nil
	}
	switch {
	case e.Kind == trace.Crash:
		last := m.durable.last().index // see forgetApplied
		s.commits = slices.DeleteFunc(s.commits, func(c commit) bool { return c.node == m.id && c.place.index > last })
	case e.Kind == trace.Apply && e.Text == "":
		if b := s.within(e, m, m.term, int(e.N), "applied"); b != nil {
			return b
		}
		s.noteCommit(e, m, m.term, int(e.N))
	case s.sentRequest != nil && s.sentRequest.kind == appendRequest:
		r := s.sentRequest
		if b := s.within(e, m, r.term, r.commit, "sent LeaderCommit for"); b != nil {
			return b
		}
		if b := s.decreases(e, m, r); b != nil {
			return b
		}
		s.noteCommit(e, m, r.term, r.commit)
		if s.newLeader != nil {
			return s.complete(e, m, r.term)
		}
	case s.newLeader != nil:
		return s.complete(e, m, s.newLeader.term)
	}
	return nil
}

// within compares the commitIndex of a server with everything from which the
// server can derive it. What a leader could commit remains committed after it has
// lost leadership, and its service may execute it only then.
func (s *view) within(e *trace.Event, m *serverView, term raftapi.Term, index raftapi.Index, did string) *trace.RuleError {
	if index <= m.commit {
		return nil
	}
	limit, leads := m.commit, m.leads != nil && m.leads.term == term
	if m.leads != nil {
		limit = max(limit, m.leads.bound)
	}
	if index > limit && s.mayKnow(m, index) {
		limit = index
	}
	config, _ := s.config(m)
	only := []labrpc.NodeID{labrpc.NodeID(m.id)}
	alone := slices.Equal(config.Old, only) && (len(config.New) == 0 || slices.Equal(config.New, only))
	if alone {
		own := m.saved.last().index
		if s.o.Volatile {
			own = endless
		}
		limit = max(limit, own)
	}
	if index <= limit {
		m.commit = index
		return nil
	}
	if alone {
		return Rules.BrokenAt(PersistBeforePromise, e, "server %d, the only server of its configuration, %s index %d before it saved this entry", m.id, did, index).
			Because("An entry must also be on the disk of the leader before the leader counts itself for it.")
	}
	if !leads {
		b := Rules.BrokenAt(CommitWithinReach, e, "server %d %s index %d, but the messages of its leaders confirm only the entries up to index %d", m.id, did, index, limit)
		return m.withRequest(b, anyRequest)
	}
	own := m.durable.last().index
	if !s.noDisks && own < index && m.leads.reached(config, endless) >= index {
		b := Rules.BrokenAt(PersistBeforePromise, e, "server %d, the leader of term %d, %s index %d before this entry was on its own disk", m.id, term, did, index).
			Because("An entry must also be on the disk of the leader before the leader counts itself for it.")
		b.Show(nil, "Save does not wait for the disk, but messages sent afterwards do: if a leader saves an entry before it sends it, the entry is on its own disk when a follower replies")
		return b
	}
	if s.noDisks {
		own = endless
	}
	b := Rules.BrokenAt(CommitRule, e, "server %d, the leader of term %d, %s index %d, but %s", m.id, term, did, index, m.leads.storedBy(config, own, index)).
		Because("A follower counts only for the entries of a request of this term to which it has replied with " +
			"Success. Half of the servers are not a majority.")
	if m.leads.reached(config, own) >= index {
		old := "an earlier term"
		if t, ok := m.saved.termAt(index); ok {
			old = fmt.Sprintf("term %d", t)
		}
		b = Rules.BrokenAt(CommitRule, e, "server %d, the leader of term %d, %s index %d, whose entry is of %s, but no entry of term %d is on a majority yet",
			m.id, term, did, index, old, term).
			Because("An entry of an earlier term can still be overwritten although a majority has stored it.")
	}
	if a := m.leads.reply; a != nil {
		b.Show(nil, "last reply that it received: server %d replied Success=%t to %v", a.to.to, a.yes || a.to.kind == installRequest, a.to)
		with(b, a.to.to, a.event)
	} else {
		b.Show(nil, "it has received no reply from a follower in this term")
	}
	return with(b, m.id, m.leads.event)
}

// mayKnow reports whether a server may have learned in another way that the entry
// at an index is committed: it has received a message of any kind from a server
// that knew it. It returns false only if all servers that may know it have a
// different entry there. A single one proves nothing, because the commitIndex of
// another server is an upper bound.
func (s *view) mayKnow(m *serverView, index raftapi.Index) bool {
	if index > m.learned {
		return false
	}
	different := false
	for _, q := range s.servers {
		if q == m || q.played || q.committed() < index {
			continue
		}
		ours, ok := m.saved.termAt(index)
		theirs, also := q.saved.termAt(index)
		if !ok || !also || ours == theirs {
			return true
		}
		different = true
	}
	return !different
}

// sentCommitLimit is how long a message may wait in its sender, including the
// latency of a slow disk.
const sentCommitLimit = 150 * time.Millisecond

// decreases compares a leader's commitIndex with those that it has sent to the
// same follower in the same term and configuration. A leader may send a smaller
// commitIndex if it is only the last index that the follower is known to have, or
// if it repeats an earlier request without a reply (§5.3).
func (s *view) decreases(e *trace.Event, m *serverView, r *request) *trace.RuleError {
	key := [2]int{m.id, r.to}
	sent := s.sentCommits[key]
	config, at := s.config(m)
	if sent == nil || sent.term != r.term || sent.config != at {
		sent = &sentCommits{term: r.term, config: at}
		s.sentCommits[key] = sent
	}
	if to := labrpc.NodeID(r.to); !slices.Contains(config.Old, to) && !slices.Contains(config.New, to) {
		return nil
	}
	for _, v := range slices.Backward(sent.list) {
		if v.index <= r.commit {
			break
		}
		if e.At-v.at > sentCommitLimit && r.commit < r.last() && !s.retries(r) {
			b := Rules.BrokenAt(CommitNeverDecreases, e, "server %d sent LeaderCommit %d to server %d, but it had sent %d at %s", m.id, r.commit, r.to, v.index, trace.Seconds(v.at))
			return with(b, m.id, v.event)
		}
	}
	if n := len(sent.list); n == 0 || sent.list[n-1].index < r.commit {
		sent.list = append(sent.list, sentCommit{r.commit, e.At, e.ID})
	}
	return nil
}

// noteCommit records that an entry is committed.
func (s *view) noteCommit(e *trace.Event, m *serverView, term raftapi.Term, index raftapi.Index) {
	if n := len(s.commits); n > 0 && s.commits[n-1].place.index >= index {
		return
	}
	if n, ok := m.saved.at(index); ok {
		s.commits = append(s.commits, commit{place{index, n.term}, term, m.id, e.ID})
	}
}

// complete compares the log of a new leader with the entries that were committed
// in earlier terms. An old leader may still commit entries after a new one has
// been elected; these are not checked here. (Question 7 of the quiz in the Raft
// user study.)
func (s *view) complete(e *trace.Event, m *serverView, term raftapi.Term) *trace.RuleError {
	for _, c := range slices.Backward(s.commits) {
		if c.term >= term {
			continue
		}
		if t, ok := m.saved.termAt(c.place.index); c.place.index < m.saved.base || ok && t == c.place.term {
			return nil
		}
		b := Rules.BrokenAt(LeaderCompleteness, e, "server %d became the leader of term %d without the entry with index %d and term %d, which server %d knew to be committed in term %d",
			m.id, term, c.place.index, c.place.term, c.node, c.term)
		return with(b, c.node, c.event)
	}
	return nil
}
