package rafttest

import (
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// A requestKind is one of the three kinds of requests in package raftapi.
type requestKind uint8

const (
	voteRequest requestKind = iota
	appendRequest
	installRequest
)

func (k requestKind) String() string {
	return [...]string{"RequestVote", "AppendEntries", "InstallSnapshot"}[k]
}

var requestKinds = map[string]requestKind{
	"Raft.RequestVote":     voteRequest,
	"Raft.AppendEntries":   appendRequest,
	"Raft.InstallSnapshot": installRequest,
}

// A request is a request as the checkers store it.
type request struct {
	kind     requestKind
	event    int64 // in which it was sent
	at       time.Duration
	from, to int
	life     int // incarnation of the sender
	term     raftapi.Term
	name     int           // the sender according to the request
	index    raftapi.Index // LastLogIndex, PrevLogIndex or LastIncludedIndex
	indexOf  raftapi.Term  // the term of this entry
	entries  []entry
	commit   raftapi.Index
	config   *raftapi.Config
	data     []byte // the snapshot, until it has been checked

	arrivals []arrival
	replies  []*reply
	answered bool // the incarnation that sent it has received a reply
}

// last returns the last index that an AppendEntries or InstallSnapshot confirms.
func (r *request) last() raftapi.Index { return r.index + len(r.entries) }

// termOf returns the term of an entry in the request or of the one before.
func (r *request) termOf(i raftapi.Index) (t raftapi.Term, ok bool) {
	if i == r.index {
		return r.indexOf, true
	}
	if n := i - r.index - 1; n >= 0 && n < len(r.entries) {
		return r.entries[n].term, true
	}
	return 0, false
}

// retries reports whether an AppendEntries repeats an earlier one that had no
// reply.
func (s *view) retries(r *request) bool {
	for _, o := range s.requests {
		sameLink := o.from == r.from && o.life == r.life && o.to == r.to
		sameEntries := o.index == r.index && len(o.entries) == len(r.entries)
		sameContents := o.kind == r.kind && o.term == r.term && sameEntries && o.commit == r.commit
		if o != r && !o.answered && sameLink && sameContents {
			return true
		}
	}
	return false
}

// An arrival records that a request has arrived, and the state of the receiver at
// this time.
type arrival struct {
	event int64
	life  int
	term  raftapi.Term // the receiver was in this term or a later one
	last  place        // the last entry that it had saved
}

// A reply is a reply as the checkers store it.
type reply struct {
	event int64 // in which it was sent
	at    time.Duration
	to    *request
	term  raftapi.Term
	yes   bool // VoteGranted or Success
}

// empty reports whether the reply is that of a handler that did nothing, for
// example because the server was killed.
func (r *reply) empty() bool { return r.term == 0 && !r.yes }

// message records a message that is sent or arrives.
func (s *view) message(e *trace.Event) *trace.RuleError {
	switch {
	case e.Kind == trace.Send && e.Reply:
		return s.sendReply(e)
	case e.Kind == trace.Send:
		return s.sendRequest(e)
	case e.Reply:
		s.getReply(e)
	default:
		s.getRequest(e)
	}
	return nil
}

func (s *view) sendRequest(e *trace.Event) *trace.RuleError {
	kind, ok := requestKinds[e.Method]
	if !ok {
		return nil
	}
	m := s.node(e.From)
	r := &request{kind: kind, event: e.ID, at: e.At, from: e.From, to: e.To, life: e.Life}
	if err := readRequest(e.Payload, r, s.o.Tolerate); err != nil {
		if m == nil || m.played {
			return nil
		}
		return unreadableRequest(e, r, err)
	}
	if len(s.requests) >= max(s.mostRequests, requestsMax) {
		s.forget(e.At)
	}
	s.requests[e.Call] = r
	s.sentRequest = r
	switch {
	case m == nil:
	case kind == voteRequest:
		s.candidates[candidacy{m.id, r.term}] = true
		if m.ballots[r.term] == nil {
			config, _ := s.config(m)
			m.ballots[r.term] = &ballot{
				config:  config,
				event:   e.ID,
				votes:   make(map[labrpc.NodeID]int64),
				replies: make(map[labrpc.NodeID]int),
			}
		}
	default:
		s.lead(m, r)
	}
	if m != nil {
		m.term = max(m.term, r.term)
	}
	return nil
}

// When there are many requests, the old ones are removed. Later events of these are
// not checked.
const (
	requestsMax = 1 << 14
	requestsAge = time.Minute
)

// forget removes old requests. It is called again only when there are twice as many, because all of
// them may be new.
func (s *view) forget(now time.Duration) {
	for call, r := range s.requests {
		if now-r.at > requestsAge {
			delete(s.requests, call)
		}
	}
	s.mostRequests = 2 * len(s.requests)
}

func readRequest(p trace.Payload, r *request, tolerate Slips) error {
	switch r.kind {
	case voteRequest:
		var a raftapi.RequestVoteArgs
		if err := p.Unmarshal(&a); err != nil {
			return err
		}
		r.term = a.Term
		r.name = int(a.CandidateId)
		r.index, r.indexOf = a.LastLogIndex, a.LastLogTerm
	case installRequest:
		var a raftapi.InstallSnapshotArgs
		if err := p.Unmarshal(&a); err != nil {
			return err
		}
		r.term = a.Term
		r.name = int(a.LeaderId)
		r.index, r.indexOf = a.LastIncludedIndex, a.LastIncludedTerm
		r.config = a.Config
		r.data = a.Data
	default:
		var a raftapi.AppendEntriesArgs
		if err := p.Unmarshal(&a); err != nil {
			return err
		}
		r.term = a.Term
		r.name = int(a.LeaderId)
		r.index, r.indexOf = a.PrevLogIndex, a.PrevLogTerm
		r.commit = a.LeaderCommit
		if len(a.Entries) > 0 {
			r.entries = make([]entry, 0, len(a.Entries))
		}
		if tolerate.has(MissingIndexes) {
			fillIndexes(a.Entries, a.PrevLogIndex)
		}
		for i, e := range a.Entries {
			if before := a.PrevLogIndex + i; e.Index != before+1 {
				return gap{before, e.Index}
			}
			kept, err := entryOf(e)
			if err != nil {
				return err
			}
			r.entries = append(r.entries, kept)
		}
	}
	return nil
}

func (s *view) getRequest(e *trace.Event) {
	r := s.requests[e.Call]
	if r == nil {
		return
	}
	s.arrivedRequest = r
	m := s.node(e.To)
	if m == nil {
		return
	}
	r.arrivals = append(r.arrivals, arrival{event: e.ID, life: m.life, term: m.term, last: m.saved.last()})
	if r.kind == voteRequest {
		return // a server that has heard from a leader may ignore it, whatever its term (Raft §6)
	}
	m.hear(r.term, e)
	if r.term < m.term {
		return
	}
	if len(m.recent) == recentMax {
		m.recent = append(m.recent[:0], m.recent[1:]...)
	}
	m.recent = append(m.recent, r)
	reach := r.last()
	if r.kind == appendRequest {
		reach = min(reach, r.commit)
	}
	m.commit = max(m.commit, reach)
}

func (s *view) sendReply(e *trace.Event) *trace.RuleError {
	r := s.requests[e.Call]
	if r == nil {
		return nil
	}
	a := &reply{event: e.ID, at: e.At, to: r}
	err := readReply(e.Payload, a)
	m := s.node(e.From)
	if err != nil {
		if m == nil || m.played {
			return nil
		}
		return Rules.BrokenAt(MessageIsReadable, e, "the reply to %v from server %d to server %d cannot be decoded: %v",
			r.kind, e.From, e.To, err)
	}
	if a.yes && s.o.Tolerate.has(OldReplyTerms) {
		a.term = max(a.term, r.term)
	}
	r.replies = append(r.replies, a)
	s.sentReply = a
	if m != nil {
		m.term = max(m.term, a.term)
	}
	return nil
}

func readReply(p trace.Payload, a *reply) (err error) {
	switch a.to.kind {
	case voteRequest:
		var m raftapi.RequestVoteReply
		err = p.Unmarshal(&m)
		a.term, a.yes = m.Term, m.VoteGranted
	case appendRequest:
		var m raftapi.AppendEntriesReply
		err = p.Unmarshal(&m)
		a.term, a.yes = m.Term, m.Success
	case installRequest:
		var m raftapi.InstallSnapshotReply
		err = p.Unmarshal(&m)
		a.term = m.Term
	}
	return err
}

func (s *view) getReply(e *trace.Event) {
	r := s.requests[e.Call]
	if r == nil {
		return
	}
	for _, a := range r.replies {
		if a.event == e.Cause {
			s.arrivedReply = a
		}
	}
	m := s.node(e.To)
	if s.arrivedReply == nil || m == nil || m.life != r.life {
		return
	}
	r.answered = true
	s.count(m, s.arrivedReply, e)
}
