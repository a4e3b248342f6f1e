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
	term    term // the latest known term
	stage   stage
	ticket  ticket        // of the last Lock
	granted chan struct{} // closed when this ticket is granted
	state   *lockState    // of this member's last term as the coordinator; nil if it has seen a later term
}

// A stage is the state of a member's last ticket.
type stage int

const (
	idle stage = iota
	waiting
	holding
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
	go m.run()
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
	m.ticket = ticket{m.id, m.env.Life(), m.ticket.Number + 1}
	m.stage = waiting
	granted := make(chan struct{})
	m.granted = granted
	m.mu.Unlock()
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
	m.stage = idle
	released := m.ticket
	if coordinator, known := m.elector.Chosen(); known {
		// If the coordinator crashes before this message arrives, the next one finds out.
		go m.env.Peers()[coordinator].Call("lock.Release", &released, &electionapi.Ack{})
	}
}

// run calls tick at regular intervals.
func (m *Member) run() {
	for m.env.Sleep(m.cfg.Bound) {
		m.tick()
	}
}

// tick does the regular work of the coordinator, if this member is the coordinator, and
// repeats the member's own request.
func (m *Member) tick() {
	coordinator, known := m.elector.Chosen()
	m.mu.Lock()
	s, stage, wanted := m.state, m.stage, m.ticket
	m.mu.Unlock()

	switch {
	case !known || coordinator != m.id:
	case s == nil:
		m.startTerm()
	default:
		m.checkHolder(s)
	}
	if stage == waiting && (!known || !m.request(coordinator, wanted)) {
		m.elector.Elect()
	}
}

// request sends a request to the coordinator. It returns false if that process is down or
// is not the coordinator.
func (m *Member) request(coordinator labrpc.NodeID, wanted ticket) bool {
	var reply requestReply
	return m.env.Peers()[coordinator].Call("lock.Request", &wanted, &reply) && reply.IsCoordinator
}
