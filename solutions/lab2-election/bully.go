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

// An attempt is one try at becoming the coordinator. Timers are never cancelled, so whatever
// follows a timeout first checks that its attempt is still Bully.attempt. If it isn't, a
// heavier process's VICTORY has ended the election.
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
	go b.runElection(b.attempt)
}

// runElection makes one attempt after another, starting with a, until this process or a
// heavier one has won.
func (b *Bully) runElection(a *attempt) {
	rivals := b.heavierProcesses()
	if len(rivals) == 0 {
		b.maybeDeclareVictory(a)
		return
	}
	for a != nil {
		// Ask the heavier processes. If none takes over within T1, they are all down.
		b.sendElections(a, rivals)
		select {
		case <-b.over:
			return
		case <-time.After(b.cfg.T1()):
			b.maybeDeclareVictory(a)
			return
		case <-a.takenOver:
		}

		// A heavier process has taken over. If no VICTORY arrives within T2, it has crashed.
		select {
		case <-b.over:
			return
		case <-time.After(b.cfg.T2()):
			a = b.maybeStartOver(a)
		}
	}
}

// heavierProcesses returns the processes that would beat this one, whether or not they are up.
func (b *Bully) heavierProcesses() (ids []labrpc.NodeID) {
	for id := range labrpc.NodeID(len(b.env.Peers())) {
		if heavier(b.cfg, id, b.id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// sendElections sends ELECTION to all rivals in parallel, and records which of them are down.
func (b *Bully) sendElections(a *attempt, rivals []labrpc.NodeID) {
	for _, to := range rivals {
		go func() {
			isUp := b.env.Peers()[to].Call("Bully.Election", &electionapi.ElectionArgs{From: b.id}, &electionapi.Ack{})
			if !isUp {
				b.mu.Lock()
				defer b.mu.Unlock()
				a.down[to] = true
			}
		}()
	}
}

// maybeDeclareVictory makes this process the coordinator and sends VICTORY to every process
// that may be up. It does nothing if attempt a has already ended.
func (b *Bully) maybeDeclareVictory(a *attempt) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.attempt != a {
		return
	}
	b.endElection(b.id)
	for i, peer := range b.env.Peers() {
		if to := labrpc.NodeID(i); to != b.id && !a.down[to] {
			go peer.Call("Bully.Victory", &electionapi.VictoryArgs{From: b.id}, &electionapi.Ack{})
		}
	}
}

// maybeStartOver replaces attempt a with a new attempt, which it returns. It returns nil if a
// VICTORY has ended the election.
func (b *Bully) maybeStartOver(a *attempt) *attempt {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.attempt != a {
		return nil
	}
	b.attempt = newAttempt()
	return b.attempt
}

// endElection records the winner, and ends this process's attempt if it has one. b.mu must be
// held.
func (b *Bully) endElection(winner labrpc.NodeID) {
	b.coordinator, b.known = winner, true
	b.attempt = nil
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
	b.endElection(args.From)
}

// heavier reports whether p counts as heavier than q.
func heavier(cfg electionapi.Config, p, q labrpc.NodeID) bool { return weigh(cfg, p, q) > 0 }

// weigh compares p and q by their weights and, if these are equal, by their numbers.
func weigh(cfg electionapi.Config, p, q labrpc.NodeID) int {
	return cmp.Or(cmp.Compare(cfg.Weights[p], cfg.Weights[q]), cmp.Compare(p, q))
}
