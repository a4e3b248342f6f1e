package rafttest

import (
	"slices"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// A view is the state of a run as far as it can be observed. It observes each
// event before the checkers, which use it.
type view struct {
	o            CheckerOptions
	first        *raftapi.Config
	servers      []*serverView
	requests     map[int64]*request // by the number of the call
	mostRequests int                // the number at which old ones are removed next

	candidates   map[candidacy]bool // which servers have requested votes in which terms
	noDisks      bool               // saved states are ignored
	omitsIndexes bool               // see fillSavedIndexes

	given       map[vote]givenVote
	leaders     map[raftapi.Term]*leadership // by their first messages
	placed      map[place]*placed            // all entries that were sent or saved
	sentCommits map[[2]int]*sentCommits      // by leader and follower
	commits     []commit                     // by increasing index
	services    []service                    // by server
	applied     map[raftapi.Index]execution  // the first one at each index
	passed      map[raftapi.Index]execution  // the first service that skipped an index

	unsavedSnapshot *unsavedSnapshot // nil unless its verdict is postponed

	// The current event. Fields that do not apply to it are nil.
	sentRequest    *request    // a request that is sent
	arrivedRequest *request    // a request that arrives
	sentReply      *reply      // a reply that is sent
	arrivedReply   *reply      // a reply that arrives
	newImage       *image      // a state that is saved
	oldImage       *image      // what the server had saved before newImage
	newLeader      *leadership // a leader that sends its first message
}

// A candidacy identifies a server that has requested votes in a term.
type candidacy struct {
	server int
	term   raftapi.Term
}

// A serverView is the state of one server as far as it can be observed.
type serverView struct {
	id     int
	played bool
	life   int
	down   bool

	saved   *image   // the last one, durable or not
	durable *image   // the last one that would survive a crash
	cached  []*image // saved but not yet durable

	isUndecoded bool // its last Save couldn't be decoded, so saved is an earlier one

	restored *image // what was on disk when this incarnation started

	start raftapi.Term  // the term on disk when this incarnation started
	term  raftapi.Term  // the largest term that this incarnation is known to have been in
	heard []learnedTerm // increasing terms of requests that it has received from leaders

	votes   map[raftapi.Term]savedVote // the last vote that it has saved in each term
	ballots map[raftapi.Term]*ballot   // votes received by this incarnation, by term
	leads   *leadership                // the last term in which this incarnation has led

	// shrunk is the last event in which the server saved a log that is less up to date than the one before.
	shrunk int64
	// commit is the largest index that it can know to be committed, from its leaders or an earlier incarnation.
	commit raftapi.Index
	// applied is the largest index that this incarnation has sent to its service, or that its first snapshot contains.
	applied raftapi.Index
	// newest is the last entry of the most up-to-date log that this incarnation is
	// known to have had.
	newest place
	// learned is the largest index that the sender of a message to this server
	// knew to be committed. The message may contain it in a field that is not in
	// package raftapi.
	learned raftapi.Index
	// matched is the last entry that the server has acknowledged to the
	// leader of a term.
	matched place

	// recent contains the last AppendEntries and InstallSnapshot requests that
	// this incarnation has received.
	recent []*request
}

// A savedVote is a vote on disk.
type savedVote struct {
	candidate labrpc.NodeID
	number    int64 // of the Save
}

// A learnedTerm is a term that a server has learned from a message.
type learnedTerm struct {
	term  raftapi.Term
	at    time.Duration
	event int64
}

// recentMax is the number of requests that a handler may still be working on.
const recentMax = 32

func newView(o CheckerOptions) *view {
	s := &view{
		o:           o,
		first:       &raftapi.Config{Old: o.Servers},
		requests:    make(map[int64]*request),
		candidates:  make(map[candidacy]bool),
		noDisks:     o.BlackBox,
		given:       make(map[vote]givenVote),
		leaders:     make(map[raftapi.Term]*leadership),
		placed:      make(map[place]*placed),
		sentCommits: make(map[[2]int]*sentCommits),
		services:    make([]service, o.Machines),
		applied:     make(map[raftapi.Index]execution),
		passed:      make(map[raftapi.Index]execution),
	}
	for id := range o.Machines {
		s.servers = append(s.servers, &serverView{
			id:      id,
			played:  slices.Contains(o.Played, labrpc.NodeID(id)),
			life:    1,
			saved:   blank(),
			durable: blank(),
			votes:   make(map[raftapi.Term]savedVote),
			ballots: make(map[raftapi.Term]*ballot),
		})
	}
	return s
}

// ignoreDisks removes all saved states from the view, with what was derived from them, and ignores later ones.
func (s *view) ignoreDisks() {
	s.noDisks = true
	s.newImage, s.oldImage = nil, nil
	s.commits = nil
	for _, m := range s.servers {
		m.saved, m.durable = blank(), blank()
		m.cached = nil
		m.start = 0
		clear(m.votes)
	}
}

// server returns a server whose behaviour is checked, or nil if id is that of a
// scripted server or not of a server.
func (s *view) server(id int) *serverView {
	if m := s.node(id); m != nil && !m.played {
		return m
	}
	return nil
}

// node returns a server, scripted or not, or nil if id is not that of a server.
func (s *view) node(id int) *serverView {
	if id < 0 || id >= len(s.servers) {
		return nil
	}
	return s.servers[id]
}

// config returns the configuration that a server must use, and the index of its
// entry.
func (s *view) config(m *serverView) (*raftapi.Config, raftapi.Index) {
	return m.saved.newest(s.first)
}

// Observe implements [trace.Checker]. It reports only messages and saved states that cannot be decoded.
func (s *view) Observe(e *trace.Event) error {
	s.sentRequest, s.arrivedRequest = nil, nil
	s.sentReply, s.arrivedReply = nil, nil
	s.newImage, s.oldImage = nil, nil
	s.newLeader = nil

	var b *trace.RuleError
	switch e.Kind {
	case trace.Send, trace.Deliver, trace.Duplicate:
		if !s.o.BlackBox {
			b = s.message(e)
			s.learn(e)
		}
	case trace.Save:
		b = s.save(e)
	case trace.Apply:
		if m := s.server(e.Node); m != nil {
			m.applied = max(m.applied, int(e.N))
			if e.Text != "" {
				m.commit = max(m.commit, int(e.N))
			}
		}
	case trace.Durable:
		if m := s.server(e.Node); m != nil {
			m.written(e.N)
			if m.leads != nil {
				m.leads.grow(s, m)
			}
		}
	case trace.Crash:
		if m := s.node(e.Node); m != nil {
			m.crash()
		}
	case trace.Restart:
		if m := s.node(e.Node); m != nil {
			m.begin(e.Life)
		}
	}
	if b != nil {
		return b
	}
	return nil
}

// learn records what servers can know from fields and methods that are not in
// package raftapi. These may contain what is committed, and how far the log of the
// sender is identical to that of the leader. A follower may rely on everything
// that it has acknowledged to the leader of a term, even if the current message
// does not reach that far.
func (s *view) learn(e *trace.Event) {
	from, m := s.server(e.From), s.server(e.To)
	if a := s.sentReply; a != nil && from != nil {
		from.match(a, s.noDisks)
	}
	if r := s.arrivedRequest; r != nil && m != nil && r.kind == appendRequest {
		if r.term >= m.term && r.term == m.matched.term {
			m.commit = max(m.commit, min(r.commit, m.matched.index))
		}
	}
	if e.Kind == trace.Send || from == nil || m == nil {
		return
	}
	m.learned = max(m.learned, from.learned, from.committed())
	if l := m.leads; l != nil && l.term == from.matched.term && l.match[from.id] < from.matched.index {
		l.match[from.id] = from.matched.index
		l.grow(s, m)
	}
}

// match records what a server acknowledges. A reply may also report the entries of another request, whose goroutine has
// stored them and has stopped before its own reply.
func (m *serverView) match(a *reply, noDisks bool) {
	r := a.to
	if r.kind == voteRequest || a.term != r.term || r.term < m.matched.term {
		return
	}
	if r.term > m.matched.term {
		m.matched = place{term: r.term}
	}
	if r.kind == installRequest || a.yes {
		m.matched.index = max(m.matched.index, r.last())
	}
	for _, open := range m.recent {
		if open.term != r.term || len(open.replies) > 0 {
			continue
		}
		sent, _ := open.termOf(open.last())
		if saved, ok := m.saved.termAt(open.last()); noDisks || ok && saved == sent {
			m.matched.index = max(m.matched.index, open.last())
		}
	}
}

// committed returns the largest index that a server can know to be committed from
// the messages of package raftapi.
func (m *serverView) committed() raftapi.Index {
	if m.leads != nil {
		return max(m.commit, m.leads.bound)
	}
	return m.commit
}

// crash discards what is not durable.
func (m *serverView) crash() {
	for t, v := range m.votes {
		if v.number > m.durable.number {
			delete(m.votes, t)
		}
	}
	m.saved = m.durable
	m.cached = nil
	m.down = true
}

// begin starts a new incarnation with the durable state.
func (m *serverView) begin(life int) {
	m.life = life
	m.down = false
	m.start, m.term = m.saved.term, m.saved.term
	m.heard = nil
	m.recent = nil
	m.newest = m.saved.last()
	m.restored = m.saved
	m.endLeadership()
	m.ballots = make(map[raftapi.Term]*ballot)
	m.applied = m.saved.base
	m.commit = max(m.commit, m.saved.base)
}

// save records a saved state.
func (s *view) save(e *trace.Event) *trace.RuleError {
	m := s.server(e.Node)
	if m == nil {
		return nil
	}
	if s.noDisks {
		m.saves(e, snapshotOnly(e))
		return nil
	}
	i, err := s.readSave(e, m.saved)
	m.isUndecoded = err != nil
	if err != nil && s.o.Volatile {
		s.ignoreDisks()
		return nil
	}
	if err != nil {
		return unreadableSave(e, err)
	}
	s.newImage, s.oldImage = i, m.saved
	m.saves(e, i)
	m.term = max(m.term, i.term)
	if i.last().newer(m.newest) {
		m.newest = i.last()
	}
	if v, ok := m.votes[i.term]; s.votes(m, i) && (!ok || v.candidate != i.vote) {
		m.votes[i.term] = savedVote{i.vote, i.number}
	}
	if s.oldImage.last().newer(i.last()) {
		m.shrunk = e.ID
	}
	if m.leads != nil {
		m.leads.grow(s, m)
	}
	return nil
}

// saves records the image that a server saves.
func (m *serverView) saves(e *trace.Event, i *image) {
	m.saved = i
	if e.Value == trace.Cached {
		m.cached = append(m.cached, i)
	} else {
		m.durable, m.cached = i, nil
	}
}

// endLeadership records that a server no longer leads. What it could commit as the
// leader remains committed.
func (m *serverView) endLeadership() {
	m.commit = m.committed()
	m.leads = nil
}

// votes reports whether an image contains a vote for a candidate of its term.
func (s *view) votes(m *serverView, i *image) bool {
	return i.vote == labrpc.NodeID(m.id) || i.vote != raftapi.Nobody && s.candidates[candidacy{int(i.vote), i.term}]
}

// written records that a write has become durable.
func (m *serverView) written(number int64) {
	for len(m.cached) > 0 && m.cached[0].number <= number {
		m.durable = m.cached[0]
		m.cached = m.cached[1:]
	}
}

// hear records that a server has learned a term.
func (m *serverView) hear(term raftapi.Term, e *trace.Event) {
	if n := len(m.heard); n == 0 || m.heard[n-1].term < term {
		m.heard = append(m.heard, learnedTerm{term: term, at: e.At, event: e.ID})
	}
}

// deposed returns the first message from which a server has learned that it no longer leads a term,
// or nil. Only replies to the leader of this term count: a server may ignore a reply that belongs to
// an earlier term or to its election.
func (m *serverView) deposed(term raftapi.Term) *learnedTerm {
	var first *learnedTerm
	if m.leads != nil && m.leads.term == term {
		first = m.leads.newer
	}
	for i, h := range m.heard {
		if h.term > term && (first == nil || h.event < first.event) {
			return &m.heard[i]
		}
	}
	return first
}
