package rafttest

import (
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
		last := m.durable.last().index // what only this server had committed in memory is lost; see forgetApplied
		s.commits = slices.DeleteFunc(s.commits, func(c commit) bool { return c.node == m.id && c.place.index > last })
	case e.Kind == trace.Apply && e.Text == "":
		if b := s.checkCommitIndex(e, m, m.term, int(e.N), "applied"); b != nil {
			return b
		}
		s.noteCommit(e, m, m.term, int(e.N))
	case s.sentRequest != nil && s.sentRequest.kind == appendRequest:
		r := s.sentRequest
		if b := s.checkCommitIndex(e, m, r.term, r.commit, "sent LeaderCommit for"); b != nil {
			return b
		}
		if b := s.checkCommitRises(e, m, r); b != nil {
			return b
		}
		s.noteCommit(e, m, r.term, r.commit)
		if s.newLeader != nil {
			return s.checkCompleteness(e, m, r.term)
		}
	case s.newLeader != nil:
		return s.checkCompleteness(e, m, s.newLeader.term)
	}
	return nil
}

// checkCommitIndex checks that a server treats an index as committed only if it can know this:
//
//   - A follower learns it from the messages of its leaders ([CommitWithinReach]).
//   - A leader needs an entry of its own term on a majority ([CommitRule]).
//   - A leader counts itself only for entries that it has saved ([PersistBeforePromise]).
//
// did is what the server has done with the index, for the message.
func (s *view) checkCommitIndex(
	e *trace.Event, m *serverView, term raftapi.Term, index raftapi.Index, did string,
) *trace.RuleError {
	if index <= m.commit {
		return nil
	}
	limit := s.commitLimit(m, index)
	if index <= limit {
		m.commit = index
		return nil
	}
	config, _ := s.config(m)
	leads := m.leads != nil && m.leads.term == term
	switch {
	case isOnlyServer(config, m.id):
		return committedUnsavedAlone(e, m, index, did)
	case !leads:
		return committedBeyondLeader(e, m, index, limit, did)
	}
	// An entry from an earlier term is committed along with the first one from this term.
	decisive := max(index, m.leads.own)
	onDisk := s.noDisks || m.durable.last().index >= decisive
	if !onDisk && m.leads.reached(config, endless) >= decisive {
		return committedBeforeOwnDisk(e, m, index, decisive, did)
	}
	return s.committedWithoutMajority(e, m, index, did)
}

// commitLimit returns the largest index that a server which claims index can know to be committed. What a leader
// could commit remains committed after it has lost leadership, and its service may execute it only then.
func (s *view) commitLimit(m *serverView, index raftapi.Index) raftapi.Index {
	limit := m.committed()
	if index > limit && s.mayKnow(m, index) {
		limit = index
	}
	config, at := s.config(m)
	if index > limit && at > m.saved.base {
		// A server that was alone until this configuration could commit all earlier entries without any message.
		if before, _ := s.configBefore(m.saved, at); isOnlyServer(before, m.id) {
			limit = max(limit, at-1)
		}
	}
	if isOnlyServer(config, m.id) {
		own := m.saved.last().index
		if s.o.Volatile {
			own = endless
		}
		limit = max(limit, own)
	}
	return limit
}

// isOnlyServer reports whether a configuration has no other server than this one.
func isOnlyServer(config *raftapi.Config, server int) bool {
	only := []labrpc.NodeID{labrpc.NodeID(server)}
	return slices.Equal(config.Old, only) && (len(config.New) == 0 || slices.Equal(config.New, only))
}

// mayKnow reports whether a server may have learned in another way that the entry
// at an index is committed: it has received a message of any kind from a server
// that knew it. After such a message, it returns false only if all servers that may
// know it have a different entry there. A single one proves nothing, because the commitIndex of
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

// checkCommitRises checks [CommitNeverDecreases] for the requests that a leader sends to the same follower in the
// same term and configuration. A leader may send a smaller commitIndex if it is only the last index that the follower
// is known to have, or if it repeats an earlier request without a reply (§5.3).
func (s *view) checkCommitRises(e *trace.Event, m *serverView, r *request) *trace.RuleError {
	if s.o.Tolerate.has(FallingCommit) {
		return nil
	}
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
		longAgo := e.At-v.at > sentCommitLimit
		if longAgo && r.commit < r.last() && !s.retries(r) {
			return commitDecreased(e, m, r, v)
		}
	}
	if n := len(sent.list); n == 0 || sent.list[n-1].index < r.commit {
		sent.list = append(sent.list, sentCommit{index: r.commit, at: e.At, event: e.ID})
	}
	return nil
}

// noteCommit records that an entry is committed.
func (s *view) noteCommit(e *trace.Event, m *serverView, term raftapi.Term, index raftapi.Index) {
	if n := len(s.commits); n > 0 && s.commits[n-1].place.index >= index {
		return
	}
	if n, ok := m.saved.at(index); ok {
		s.commits = append(s.commits, commit{place: place{index, n.term}, term: term, node: m.id, event: e.ID})
	}
}

// checkCompleteness checks [LeaderCompleteness]: a new leader must have the last entry that was committed in an
// earlier term. An old leader may still commit entries after a new one has been elected; these are not checked here.
// (Question 7 of the quiz in the Raft user study.)
func (s *view) checkCompleteness(e *trace.Event, m *serverView, term raftapi.Term) *trace.RuleError {
	for _, c := range slices.Backward(s.commits) {
		if c.term >= term {
			continue
		}
		t, ok := m.saved.termAt(c.place.index)
		inLog := ok && t == c.place.term
		inSnapshot := c.place.index < m.saved.base
		if inLog || inSnapshot {
			return nil
		}
		return leaderLacksEntry(e, m, term, c)
	}
	return nil
}
