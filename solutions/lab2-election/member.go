package election

import (
	"sync"

	"distlabs/lab2-election/electionapi"
	"distlabs/labrpc"
)

// A Member is a process of a group that shares a lock. One member is also the
// coordinator. If it crashes, the others elect a new one. A process that holds the lock
// keeps it, and processes that wait for it still get it. If a process crashes while it
// holds the lock, the lock becomes free.
//
// No message to a process that is up is lost or takes longer than cfg.Bound.
type Member struct {
	env     *labrpc.Env        // immutable
	id      labrpc.NodeID      // immutable
	cfg     electionapi.Config // immutable
	elector *Bully             // immutable
	over    chan struct{}      // closed by Kill

	mu sync.Mutex
	// mu guards:
	term   term        // the latest known term
	client lockClient  // this member's own use of the lock
	server *lockServer // nil unless this member started the latest known term; see lock.go
}

// A lockClient tracks a member's most recent call of Lock.
type lockClient struct {
	stage   stage
	ticket  ticket
	granted chan struct{} // wakes Lock when the stage changes from waiting to holding
}

// A stage says how far a client has got with its ticket.
type stage int

const (
	idle    stage = iota // until Lock is called
	waiting              // until a GRANT arrives; the poller keeps sending requests
	holding              // until Unlock is called
)

// A ticket identifies a call of Lock, also after a restart.
type ticket struct {
	Process labrpc.NodeID
	Life    int
	Number  int64
}

// NewMember returns a member that neither holds the lock nor waits for it.
//
// The caller registers the Member with env.Serve. NewMember must do the same for all
// other types whose methods other members call, such as the election that it uses. When
// the process crashes, Kill is called for each registered value. Member.Kill must
// therefore not call Kill on those values.
func NewMember(env *labrpc.Env, cfg electionapi.Config) *Member {
	m := &Member{env: env, id: env.ID(), cfg: cfg, elector: NewBully(env, cfg), over: make(chan struct{})}
	env.Serve(m.elector)
	env.Serve(&lock{m})
	return m
}

// Start is called each time the process starts, after NewMember.
func (m *Member) Start() {
	m.elector.Start()
	go m.runPoller()
}

// Kill stops the member. Its goroutines should end, and a Lock that is waiting returns
// false.
func (m *Member) Kill() { close(m.over) }

// Chosen returns the process that this member considers the coordinator. It returns
// false if there has been none yet.
func (m *Member) Chosen() (labrpc.NodeID, bool) { return m.elector.Chosen() }

// Lock waits until this member holds the lock, and returns true. It returns false if
// Kill is called first.
//
// Only one goroutine at a time uses Lock and Unlock.
func (m *Member) Lock() bool {
	m.mu.Lock()
	m.client.ticket = ticket{Process: m.id, Life: m.env.Life(), Number: m.client.ticket.Number + 1}
	m.client.stage = waiting
	granted := make(chan struct{})
	m.client.granted = granted
	m.mu.Unlock()

	// There is nothing to send here: runPoller sees that we are waiting, and requests the lock.
	select {
	case <-granted:
		return true
	case <-m.over:
		return false
	}
}

// Unlock releases the lock. It does not wait for the network.
func (m *Member) Unlock() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.client.stage = idle
	released := m.client.ticket
	if coordinator, known := m.elector.Chosen(); known {
		// If the coordinator crashes before this message arrives, the next one finds out.
		go m.env.Peers()[coordinator].Call("lock.Release", &released, &electionapi.Ack{})
	}
}

// runPoller drives the protocol. Nothing wakes a member after a crash or an election, so it
// keeps checking what its roles require. Repeating a request does three jobs at once:
// it asks for the lock, detects a crashed coordinator, and refills a new coordinator's queue.
// The price is that even a first request has to wait for the next tick.
func (m *Member) runPoller() {
	for m.env.Sleep(m.cfg.Bound) {
		m.tick()
	}
}

// tick does one round of the poller's work. The state may change while it waits for a reply,
// but a stale request is harmless: the client will refuse the resulting GRANT.
func (m *Member) tick() {
	coordinator, known := m.elector.Chosen()
	m.mu.Lock()
	server, client := m.server, m.client
	m.mu.Unlock()

	// As the coordinator, first find out who holds the lock, and from then on watch the holder.
	if known && coordinator == m.id {
		if server == nil {
			server = m.startTerm()
			server.recoverHolder()
		} else {
			server.checkHolder()
		}
	}

	// As a client, request the lock. If no coordinator answers, we need a new one.
	if client.stage == waiting {
		reachedCoordinator := known && m.sendRequest(coordinator, client.ticket)
		if !reachedCoordinator {
			m.elector.Elect()
		}
	}
}

// sendRequest asks the coordinator for the lock. It returns false if that process is down or
// is no longer the coordinator.
func (m *Member) sendRequest(coordinator labrpc.NodeID, wanted ticket) bool {
	var reply requestReply
	isUp := m.env.Peers()[coordinator].Call("lock.Request", &wanted, &reply)
	return isUp && reply.IsCoordinator
}

// startTerm starts a term with this member as the coordinator, and returns the term's server.
func (m *Member) startTerm() *lockServer {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.maybeAdoptTerm(term{Number: m.term.Number + 1, Coordinator: m.id, Life: m.env.Life()})
	m.server = &lockServer{member: m, term: m.term, state: recovering}
	return m.server
}

// maybeAdoptTerm moves on to term t if it is later than ours, which retires our server. If this
// member is still the elected coordinator, its next tick will start an even later term. m.mu
// must be held.
func (m *Member) maybeAdoptTerm(t term) {
	if !m.term.before(t) {
		return
	}
	m.term = t
	if m.server != nil {
		m.server.state = retired
		m.server = nil
	}
}
