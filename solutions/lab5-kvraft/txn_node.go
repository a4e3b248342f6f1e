package kvraft

import (
	"bytes"
	"sync"
	"time"

	"distlabs/labgob"
	"distlabs/labrpc"
)

// longestWait is how long a handler waits. It is shorter than the timeout of a Call, so that the
// caller gets a reply, and handlers don't pile up.
const longestWait = 800 * time.Millisecond

// A txnNode holds what a shard's participant and coordinator share: the disk and the mutex.
type txnNode struct {
	env         *labrpc.Env
	participant *participant
	coordinator *coordinator

	mu      sync.Mutex // protects the fields below, and those of participant and coordinator
	saved   txnDisk
	changed chan struct{} // closed and replaced whenever a wait may be over
}

// txnDisk is the state that survives a crash.
type txnDisk struct {
	Items     map[string]versioned
	Locks     []lockArgs
	Decisions []decision
	Results   map[clerkID]lastResult
}

func newTxnNode(env *labrpc.Env) *txnNode {
	n := &txnNode{env: env, changed: make(chan struct{})}
	n.saved = txnDisk{Items: make(map[string]versioned), Results: make(map[clerkID]lastResult)}
	if data := env.Persister().ReadRaftState(); len(data) > 0 {
		if err := labgob.NewDecoder(bytes.NewReader(data)).Decode(&n.saved); err != nil {
			panic(err) // save wrote it
		}
	}
	return n
}

// resume continues the work that a crash has interrupted.
func (n *txnNode) resume() {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, d := range n.saved.Decisions {
		go n.coordinator.announce(d)
	}
	for _, lock := range n.saved.Locks {
		go n.participant.watch(lock.ID)
	}
}

// save writes n.saved to the disk. n.mu must be held.
func (n *txnNode) save() {
	var data bytes.Buffer
	if err := labgob.NewEncoder(&data).Encode(n.saved); err != nil {
		panic(err) // plain data can be encoded
	}
	n.env.Persister().Save(data.Bytes(), nil)
}

// wake makes all waiting goroutines check their conditions again. n.mu must be held.
func (n *txnNode) wake() {
	close(n.changed)
	n.changed = make(chan struct{})
}

// await waits at most longestWait for a condition, and reports whether it holds. n.mu must be
// held, and is released meanwhile.
func (n *txnNode) await(holds func() bool) bool {
	timer := time.NewTimer(longestWait)
	defer timer.Stop()
	for isLate := false; !holds(); {
		if isLate {
			return false
		}
		changed := n.changed
		n.mu.Unlock()
		select {
		case <-changed:
		case <-timer.C:
			isLate = true
		}
		n.mu.Lock()
	}
	return true
}

// The following methods call a shard, and report whether it replied. A shard sends no message to
// itself. n.mu must not be held.

func (n *txnNode) callLock(shard labrpc.NodeID, args *lockArgs, reply *lockReply) bool {
	if shard == n.env.ID() {
		n.participant.Lock(args, reply)
		return true
	}
	return n.env.Peer(shard).Call("participant.Lock", args, reply)
}

func (n *txnNode) callFinish(shard labrpc.NodeID, args *finishArgs) bool {
	if shard == n.env.ID() {
		n.participant.Finish(args, &finishReply{})
		return true
	}
	return n.env.Peer(shard).Call("participant.Finish", args, &finishReply{})
}

func (n *txnNode) callAsk(args *askArgs, reply *askReply) bool {
	if args.ID.Home == n.env.ID() {
		n.coordinator.Ask(args, reply)
		return true
	}
	return n.env.Peer(args.ID.Home).Call("coordinator.Ask", args, reply)
}
