package election

import (
	"cmp"
	"sync"
	"time"

	"distlabs/lab2-election/electionapi"
	"distlabs/labrpc"
)

// A Bully is a process that takes part in bully elections: the heaviest process that is
// up becomes the coordinator. See Garcia-Molina, 1982.
//
// Send each message only once. No message to a process that is up is lost or takes
// longer than cfg.Bound, but the network may deliver a message twice.
type Bully struct {
	env  *labrpc.Env        // immutable
	id   labrpc.NodeID      // immutable
	cfg  electionapi.Config // immutable
	over chan struct{}      // closed by Kill

	mu sync.Mutex
	// mu guards:
	attempt     *attempt // of the current election; nil if no election is running
	coordinator labrpc.NodeID
	known       bool // coordinator is valid
}

// An attempt is one attempt of this process to become the coordinator.
type attempt struct {
	takenOver chan struct{}          // receives a value when a TAKE-OVER arrives
	down      map[labrpc.NodeID]bool // processes that did not acknowledge the ELECTION; Bully.mu guards it
}

func newAttempt() *attempt {
	return &attempt{takenOver: make(chan struct{}, 1), down: make(map[labrpc.NodeID]bool)}
}

// NewBully returns a process that has no coordinator and no running election. Other
// processes cannot reach it before NewBully has returned.
func NewBully(env *labrpc.Env, cfg electionapi.Config) *Bully {
	return &Bully{env: env, id: env.ID(), cfg: cfg, over: make(chan struct{})}
}

// Start is called each time the process starts, as soon as other processes can reach it.
// It starts an election only if the process has restarted after a crash (env.Life() > 1).
func (b *Bully) Start() {
	if b.env.Life() > 1 {
		b.Elect()
	}
}

// Kill stops the process. Its goroutines should end.
func (b *Bully) Kill() { close(b.over) }

// Chosen returns the process that this process considers the coordinator. It returns
// false if there has been none yet.
func (b *Bully) Chosen() (labrpc.NodeID, bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.coordinator, b.known
}

// Elect starts an election and returns immediately. It does nothing if this process is
// already running an election. The election ends only with the VICTORY of this or
// a heavier process.
func (b *Bully) Elect() {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.attempt != nil {
		return
	}
	b.attempt = newAttempt()
	go b.run(b.attempt)
}

// run repeats attempts until one of them ends with a VICTORY. The first one is a. A VICTORY of
// another process sets b.attempt to nil, which run notices when its timer expires.
func (b *Bully) run(a *attempt) {
	for a != nil {
		wait := b.call(a)
		select {
		case <-b.over:
			return
		case <-time.After(wait):
			if b.win(a) {
				b.announce(a)
			}
			return
		case <-a.takenOver:
		}
		select {
		case <-b.over:
			return
		case <-time.After(b.cfg.T2()):
			a = b.again(a)
		}
	}
}

// call sends ELECTION to all heavier processes. It returns how long to wait for a
// TAKE-OVER: 0 if there are no heavier processes.
func (b *Bully) call(a *attempt) (wait time.Duration) {
	for i, peer := range b.env.Peers() {
		to := labrpc.NodeID(i)
		if !heavier(b.cfg, to, b.id) {
			continue
		}
		wait = b.cfg.T1()
		go func() {
			if !peer.Call("Bully.Election", &electionapi.ElectionArgs{From: b.id}, &electionapi.Ack{}) {
				b.mu.Lock()
				defer b.mu.Unlock()
				a.down[to] = true
			}
		}()
	}
	return wait
}

// win makes this process the coordinator. It returns false if a has already ended.
func (b *Bully) win(a *attempt) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.attempt != a {
		return false
	}
	b.attempt = nil
	b.coordinator, b.known = b.id, true
	return true
}

// announce sends VICTORY to all processes that may be up.
func (b *Bully) announce(a *attempt) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for i, peer := range b.env.Peers() {
		if to := labrpc.NodeID(i); to != b.id && !a.down[to] {
			go peer.Call("Bully.Victory", &electionapi.VictoryArgs{From: b.id}, &electionapi.Ack{})
		}
	}
}

// again starts a new attempt, because no VICTORY has arrived within T2. It returns nil if
// a has ended in the meantime.
func (b *Bully) again(a *attempt) *attempt {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.attempt != a {
		return nil
	}
	b.attempt = newAttempt()
	return b.attempt
}

// Election handles an ELECTION of a lighter process, which expects a TAKE-OVER and then
// a VICTORY.
func (b *Bully) Election(args *electionapi.ElectionArgs, reply *electionapi.Ack) {
	go b.env.Peers()[args.From].Call("Bully.TakeOver", &electionapi.TakeOverArgs{From: b.id}, &electionapi.Ack{})
	b.Elect()
}

// TakeOver handles a TAKE-OVER. The process can no longer win its current election.
func (b *Bully) TakeOver(args *electionapi.TakeOverArgs, reply *electionapi.Ack) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.attempt == nil {
		return
	}
	select {
	case b.attempt.takenOver <- struct{}{}:
	default: // an earlier TAKE-OVER has not been handled yet
	}
}

// Victory handles a VICTORY. A heavier sender becomes the coordinator, even if this
// process was the coordinator. A lighter sender does not, and this process starts an
// election instead.
func (b *Bully) Victory(args *electionapi.VictoryArgs, reply *electionapi.Ack) {
	if heavier(b.cfg, b.id, args.From) {
		b.Elect()
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.coordinator, b.known = args.From, true
	b.attempt = nil
}

// heavier reports whether p counts as heavier than q.
func heavier(cfg electionapi.Config, p, q labrpc.NodeID) bool { return weigh(cfg, p, q) > 0 }

// weigh compares p and q by their weights and, if these are equal, by their numbers.
func weigh(cfg electionapi.Config, p, q labrpc.NodeID) int {
	return cmp.Or(cmp.Compare(cfg.Weights[p], cfg.Weights[q]), cmp.Compare(p, q))
}
