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
// are harmless.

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

// A lockServer does the coordinator's work for one term.
type lockServer struct {
	member *Member // immutable; the member that runs this server
	term   term    // immutable

	// member.mu guards:
	state  serverState
	holder ticket // valid while the state is held
	queue  []ticket
}

// A serverState is what a server knows about the lock. A server starts by recovering, and then
// alternates between free and held until it retires.
type serverState int

const (
	recovering serverState = iota // somebody may still hold the lock from an earlier term
	free                          // nobody holds the lock
	held                          // the holder has the lock, or its GRANT is in flight
	retired                       // a later term has begun, so this server must not grant again
)

// recoverHolder finds out whether a member holds the lock from an earlier term. Only then may
// the server grant it.
func (s *lockServer) recoverHolder() {
	reports := s.collectReports()
	s.member.mu.Lock()
	defer s.member.mu.Unlock()
	for _, r := range reports {
		s.member.maybeAdoptTerm(r.Term)
	}
	if s.state == retired {
		return
	}
	s.state = free
	for _, r := range reports {
		if r.Holding {
			s.state, s.holder = held, r.Ticket
		}
	}
	s.maybeGrant()
}

// collectReports announces the term to all members, including this one, and returns their
// reports.
func (s *lockServer) collectReports() []reportReply {
	peers := s.member.env.Peers()
	reports := make([]reportReply, len(peers))
	var calls sync.WaitGroup
	for i, peer := range peers {
		calls.Go(func() { reports[i] = s.askForReport(peer) })
	}
	calls.Wait()
	return reports
}

// askForReport asks one member whether it holds the lock.
func (s *lockServer) askForReport(peer *labrpc.ClientEnd) reportReply {
	var report reportReply
	if isUp := peer.Call("lock.Report", &s.term, &report); !isUp {
		return reportReply{Holding: false} // a crash releases the lock
	}
	return report
}

// enqueue adds t to the queue, unless it is already there or holds the lock. member.mu must be
// held.
func (s *lockServer) enqueue(t ticket) {
	if s.isHeldBy(t) || slices.Contains(s.queue, t) {
		return
	}
	s.queue = append(s.queue, t)
}

// isHeldBy reports whether ticket t holds the lock. member.mu must be held.
func (s *lockServer) isHeldBy(t ticket) bool { return s.state == held && s.holder == t }

// maybeGrant grants the lock to the first ticket in the queue if the lock is free. member.mu
// must be held.
func (s *lockServer) maybeGrant() {
	if s.state != free || len(s.queue) == 0 {
		return
	}
	s.state = held
	s.holder, s.queue = s.queue[0], s.queue[1:]
	go s.sendGrant(s.holder)
}

// sendGrant sends a GRANT for t, and takes the lock back if t's member can't be holding it.
func (s *lockServer) sendGrant(t ticket) {
	var reply grantReply
	isUp := s.member.env.Peers()[t.Process].Call("lock.Grant", &grantArgs{s.term, t}, &reply)
	s.member.mu.Lock()
	defer s.member.mu.Unlock()
	switch {
	case !isUp:
		s.release(t) // no message is lost, so the member has crashed
	case s.term.before(reply.Term):
		s.member.maybeAdoptTerm(reply.Term) // this server has been replaced
	case !reply.Taken:
		s.release(t) // the member has unlocked or restarted
	}
}

// release passes the lock on if t holds it. member.mu must be held.
func (s *lockServer) release(t ticket) {
	if s.isHeldBy(t) {
		s.state = free
		s.maybeGrant()
	}
}

// checkHolder repeats the holder's GRANT if others are waiting. This is how the server notices
// that the holder has crashed, or has sent its RELEASE to another coordinator.
func (s *lockServer) checkHolder() {
	s.member.mu.Lock()
	isContended, holder := s.state == held && len(s.queue) > 0, s.holder
	s.member.mu.Unlock()
	if isContended {
		s.sendGrant(holder)
	}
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

// A lock receives a member's messages. Request and Release are for its server, and Grant and
// Report are for its client.
type lock struct{ m *Member }

// Request adds a ticket to the queue. If the term hasn't started yet, it drops the request,
// which the client will repeat.
func (l *lock) Request(args *ticket, reply *requestReply) {
	coordinator, known := l.m.elector.Chosen()
	reply.IsCoordinator = known && coordinator == l.m.id
	l.m.mu.Lock()
	defer l.m.mu.Unlock()
	if s := l.m.server; s != nil {
		s.enqueue(*args)
		s.maybeGrant()
	}
}

// Release frees the lock if the ticket holds it.
func (l *lock) Release(args *ticket, reply *electionapi.Ack) {
	l.m.mu.Lock()
	defer l.m.mu.Unlock()
	if s := l.m.server; s != nil {
		s.release(*args)
	}
}

// Grant handles a GRANT, which may be repeated.
func (l *lock) Grant(args *grantArgs, reply *grantReply) {
	m := l.m
	m.mu.Lock()
	defer m.mu.Unlock()
	m.maybeAdoptTerm(args.Term)
	reply.Term = m.term
	if args.Term != m.term {
		return // a later coordinator may have granted the lock to somebody else
	}
	if args.Ticket != m.client.ticket || m.client.stage == idle {
		return // the client has finished with this ticket
	}
	if m.client.stage == waiting {
		m.client.stage = holding
		close(m.client.granted)
	}
	reply.Taken = true
}

// Report tells a new coordinator whether this member holds the lock. Adopting the new term keeps
// a "no" true, because the member will refuse any earlier GRANT that is still in flight.
func (l *lock) Report(args *term, reply *reportReply) {
	m := l.m
	m.mu.Lock()
	defer m.mu.Unlock()
	m.maybeAdoptTerm(*args)
	*reply = reportReply{Term: m.term, Holding: m.client.stage == holding, Ticket: m.client.ticket}
}
