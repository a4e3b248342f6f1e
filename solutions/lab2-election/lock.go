package election

import (
	"cmp"
	"slices"
	"sync"

	"distlabs/lab2-election/electionapi"
	"distlabs/labrpc"
)

// This file contains the coordinator of a Member and the messages between members.
//
// A new coordinator has no information about the lock. It starts a new term, and grants
// nothing until every member has reported whether it holds the lock, or is known to be
// down. Each member remembers the latest term. It refuses a GRANT of an earlier one.
//
// A member repeats its request at regular intervals, and the coordinator repeats its
// GRANT while others are waiting. In this way both notice a crash. Duplicate messages
// have no effect.

// A term is the time in which one process is the coordinator.
type term struct {
	Number      int64
	Coordinator labrpc.NodeID
	Life        int // of the coordinator
}

// before reports whether t is earlier than o.
func (t term) before(o term) bool {
	return cmp.Or(
		cmp.Compare(t.Number, o.Number),
		cmp.Compare(t.Coordinator, o.Coordinator),
		cmp.Compare(t.Life, o.Life),
	) < 0
}

// A lockState is the coordinator's information about the lock. Member.mu guards it.
type lockState struct {
	term   term // immutable
	ready  bool // every member has reported
	held   bool
	holder ticket // while held
	queue  []ticket
}

// enqueue adds t to the queue, unless it is already there or holds the lock.
func (s *lockState) enqueue(t ticket) {
	if s.held && s.holder == t || slices.Contains(s.queue, t) {
		return
	}
	s.queue = append(s.queue, t)
}

// The messages. A request and a release consist of a ticket only.
type (
	requestReply struct {
		IsCoordinator bool // the receiver considers itself the coordinator
	}
	grantArgs struct {
		Term   term
		Ticket ticket
	}
	grantReply struct {
		Term  term // the latest term of the member; if it is later than the GRANT, Taken is false
		Taken bool // the member holds the lock with this ticket
	}
	reportReply struct {
		Term    term // the latest term of the member
		Holding bool // the member holds the lock with this ticket
		Ticket  ticket
	}
)

// startTerm starts a new term and collects the reports of all members. If a member has
// already seen a later term, the next call of startTerm starts one that is later still.
func (m *Member) startTerm() {
	m.mu.Lock()
	mine := term{m.term.Number + 1, m.id, m.env.Life()}
	m.term = mine
	s := &lockState{term: mine}
	m.state = s
	m.mu.Unlock()

	reports := m.reports(mine)
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, r := range reports {
		m.observe(r.Term)
	}
	if m.state != s {
		return
	}
	for _, r := range reports {
		if r.Holding {
			s.held, s.holder = true, r.Ticket
		}
	}
	s.ready = true
	m.grantNext(s)
}

// reports returns the report of each member. The report of a member that is down is
// empty.
func (m *Member) reports(mine term) []reportReply {
	peers := m.env.Peers()
	reports := make([]reportReply, len(peers))
	var calls sync.WaitGroup
	for i, peer := range peers {
		calls.Go(func() { peer.Call("lock.Report", &mine, &reports[i]) })
	}
	calls.Wait()
	return reports
}

// observe remembers t if it is later than the latest known term. Then this member stops
// being the coordinator. If it has been elected again, it starts a later term. m.mu must
// be held.
func (m *Member) observe(t term) {
	if m.term.before(t) {
		m.term, m.state = t, nil
	}
}

// grantNext grants the lock to the first ticket in the queue if the lock is free. m.mu
// must be held.
func (m *Member) grantNext(s *lockState) {
	if !s.ready || s.held || len(s.queue) == 0 {
		return
	}
	s.held, s.holder, s.queue = true, s.queue[0], s.queue[1:]
	go m.grant(s, s.holder)
}

// grant sends a GRANT for t, which may already hold the lock. If the member is down or no
// longer needs the lock, the next ticket gets it. If the member has seen a later term,
// this member stops being the coordinator.
func (m *Member) grant(s *lockState, t ticket) {
	var reply grantReply
	m.env.Peers()[t.Process].Call("lock.Grant", &grantArgs{s.term, t}, &reply)
	m.mu.Lock()
	defer m.mu.Unlock()
	m.observe(reply.Term)
	if !reply.Taken {
		m.release(s, t)
	}
}

// release frees the lock if t holds it. m.mu must be held.
func (m *Member) release(s *lockState, t ticket) {
	if m.state == s && s.holder == t {
		s.held = false
		m.grantNext(s)
	}
}

// checkHolder repeats the GRANT of the holder if others are waiting.
func (m *Member) checkHolder(s *lockState) {
	m.mu.Lock()
	due, holder := s.held && len(s.queue) > 0, s.holder
	m.mu.Unlock()
	if due {
		m.grant(s, holder)
	}
}

// A lock is the RPC service of a member.
type lock struct{ m *Member }

// Request adds a ticket to the queue.
func (l *lock) Request(args *ticket, reply *requestReply) {
	coordinator, known := l.m.elector.Chosen()
	reply.IsCoordinator = known && coordinator == l.m.id
	l.m.mu.Lock()
	defer l.m.mu.Unlock()
	if s := l.m.state; s != nil {
		s.enqueue(*args)
		l.m.grantNext(s)
	}
}

// Release frees the lock.
func (l *lock) Release(args *ticket, reply *electionapi.Ack) {
	l.m.mu.Lock()
	defer l.m.mu.Unlock()
	if l.m.state != nil {
		l.m.release(l.m.state, *args)
	}
}

// Grant handles a GRANT, which may be repeated.
func (l *lock) Grant(args *grantArgs, reply *grantReply) {
	m := l.m
	m.mu.Lock()
	defer m.mu.Unlock()
	m.observe(args.Term)
	reply.Term = m.term
	if args.Term != m.term || args.Ticket != m.ticket || m.stage == idle {
		return
	}
	if m.stage == waiting {
		m.stage = holding
		close(m.granted)
	}
	reply.Taken = true
}

// Report reports whether this member holds the lock.
func (l *lock) Report(args *term, reply *reportReply) {
	m := l.m
	m.mu.Lock()
	defer m.mu.Unlock()
	m.observe(*args)
	*reply = reportReply{Term: m.term, Holding: m.stage == holding, Ticket: m.ticket}
}
