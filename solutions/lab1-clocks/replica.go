package clocks

import (
	"sync"
	"time"

	"distlabs/labrpc"
)

// The servers compare their states. Each one regularly asks each peer for its state, without the
// values that it already has, and merges the reply into its own state in one step. So a write
// always arrives together with its causes, and any server can pass it on.
//
// A delete leaves no record. If a state has a write but doesn't hold its value, then that value
// has been replaced.
//
// A token is the set of writes that the server had when it answered. That includes the client's
// past, and the only current values of a key in it are those that Get returned.

// pullPause is the time between two requests to a peer.
const pullPause = 500 * time.Millisecond

// A replicaState is what a server saves, and also what it sends.
type replicaState struct {
	Have dotSet // the writes, including deletes and those that have been replaced
	Keys siblingsByKey
}

// A Replica is one of five servers, each of which stores all keys.
//
// A client passes the last token that it received to its next call, or "" at first. You decide
// what a token contains. Get and Put must not wait. They may refuse a token that another server
// issued by returning false, and the call then has no effect.
type Replica struct {
	env *labrpc.Env

	mu    sync.Mutex   // protects the fields below
	saved replicaState // equal to the disk whenever mu is unlocked
}

// NewReplica starts the server env.ID(). After a crash, it is called again with the same disk.
// The messages are up to you, so call env.Serve for each value that has handlers.
func NewReplica(env *labrpc.Env) *Replica {
	r := &Replica{env: env, saved: replicaState{Keys: make(siblingsByKey)}}
	loadFrom(env.Persister(), &r.saved)
	env.Serve(&gossip{r})
	for peer := range labrpc.NodeID(replicas) {
		if peer != env.ID() {
			go r.keepPulling(peer)
		}
	}
	return r
}

// Get returns the values of a key that no write has replaced, in any order, and the client's
// next token.
func (r *Replica) Get(key, token string) (values []string, next string, ok bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.saved.Have.covers(parseToken(token)) {
		return nil, "", false
	}
	return r.saved.Keys.values(key), r.saved.Have.token(), true
}

// Put writes a value, which replaces exactly the values that the client has just read. The token
// comes from that Get of the same key, which may have been long ago or at another server. The
// value "" only deletes these values.
func (r *Replica) Put(key, value, token string) (next string, ok bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	me, seen := int(r.env.ID()), parseToken(token)
	if !r.saved.Have.covers(seen) {
		return "", false
	}
	r.saved.Have[me]++
	r.saved.Keys.remove(key, seen.has)
	r.saved.Keys.add(key, sibling{Dot: dot{me, r.saved.Have[me]}, Value: value})
	r.save()
	return r.saved.Have.token(), true
}

// keepPulling has a goroutine for each peer, so that a silent peer doesn't delay the others.
func (r *Replica) keepPulling(peer labrpc.NodeID) {
	for r.env.Sleep(pullPause) {
		r.pull(peer)
	}
}

func (r *Replica) pull(peer labrpc.NodeID) {
	r.mu.Lock()
	mine := &replicaState{Have: r.saved.Have}
	r.mu.Unlock()
	var theirs replicaState
	if r.env.Peer(peer).Call("gossip.Pull", mine, &theirs) {
		r.merge(theirs)
	}
}

// gossip handles the peers' calls, so that Replica has only the clients' methods.
type gossip struct{ replica *Replica }

// Pull replies with this server's state. It needs only the caller's Have.
func (g *gossip) Pull(caller, reply *replicaState) { g.replica.answer(caller, reply) }

// answer leaves the reply empty if the caller lacks no write.
func (r *Replica) answer(caller, reply *replicaState) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if caller.Have.covers(r.saved.Have) {
		return
	}
	reply.Have = r.saved.Have
	reply.Keys = make(siblingsByKey)
	for key, siblings := range r.saved.Keys {
		for _, s := range siblings {
			if caller.Have.has(s.Dot) {
				s.Value = "" // the dot alone shows that the value is still current
			}
			reply.Keys[key] = append(reply.Keys[key], s)
		}
	}
}

// merge adds a peer's writes. A value stays if both states hold it, or if one of them holds it
// and the other one doesn't have its write yet. So an old or repeated state does no harm.
func (r *Replica) merge(theirs replicaState) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.saved.Have.covers(theirs.Have) {
		return
	}
	for key := range r.saved.Keys {
		r.saved.Keys.remove(key, func(d dot) bool { return theirs.Have.has(d) && !theirs.Keys.holds(key, d) })
	}
	for key, siblings := range theirs.Keys {
		for _, s := range siblings {
			if !r.saved.Have.has(s.Dot) {
				r.saved.Keys.add(key, s)
			}
		}
	}
	r.saved.Have = r.saved.Have.union(theirs.Have)
	r.save()
}

// save writes everything at once, so that a crash can't separate a write's number from its value.
// r.mu must be held.
func (r *Replica) save() { saveTo(r.env.Persister(), r.saved) }
