package kvraft

import (
	"slices"
	"time"
)

// askEvery is how often a participant asks whether a lock is still needed.
const askEvery = time.Second

// A participant locks, reads and writes the keys of its shard.
type participant struct {
	*txnNode
	waiting []*lockArgs // the requests in Lock
}

// Lock takes all of an attempt's locks on this shard at once, and returns the keys' values. From
// then on, only the coordinator can release them.
func (p *participant) Lock(args *lockArgs, reply *lockReply) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.waiting = append(p.waiting, args)
	wounded := make(map[attemptID]bool)
	reply.Granted = p.await(func() bool {
		p.woundYounger(args, wounded)
		return p.lockOf(args.ID) >= 0 || !p.mustWait(args)
	})
	p.waiting = slices.DeleteFunc(p.waiting, func(other *lockArgs) bool { return other == args })
	p.wake()
	if !reply.Granted {
		return
	}
	if p.lockOf(args.ID) < 0 {
		p.saved.Locks = append(p.saved.Locks, *args)
		p.save() // the vote
		go p.watch(args.ID)
	}
	reply.Items = make(map[string]versioned)
	for _, key := range args.Keys {
		reply.Items[key] = p.saved.Items[key]
	}
}

// lockOf returns the index of an attempt's locks, or -1.
func (p *participant) lockOf(id attemptID) int {
	return slices.IndexFunc(p.saved.Locks, func(lock lockArgs) bool { return lock.ID == id })
}

// mustWait reports whether a request conflicts with a lock or with an older request. Without the
// second condition, a stream of readers could keep a writer out forever.
func (p *participant) mustWait(args *lockArgs) bool {
	isHeld := slices.ContainsFunc(p.saved.Locks, func(lock lockArgs) bool { return args.conflictsWith(&lock) })
	isWanted := slices.ContainsFunc(p.waiting, func(other *lockArgs) bool {
		return args.conflictsWith(other) && other.isOlderThan(args)
	})
	return isHeld || isWanted
}

// woundYounger asks for the abort of each younger attempt that is in a request's way, unless it is
// already in wounded.
func (p *participant) woundYounger(args *lockArgs, wounded map[attemptID]bool) {
	for _, lock := range p.saved.Locks {
		if args.conflictsWith(&lock) && args.isOlderThan(&lock) && !wounded[lock.ID] {
			wounded[lock.ID] = true
			go p.releaseIfOver(&askArgs{ID: lock.ID, Wound: true})
		}
	}
}

// watch keeps asking about an attempt's locks until they are gone. Otherwise they would stay
// forever if an abort was lost, the coordinator crashed, or a late copy of Lock took them.
func (p *participant) watch(id attemptID) {
	for p.env.Sleep(askEvery) && p.isLocked(id) {
		p.releaseIfOver(&askArgs{ID: id})
	}
}

func (p *participant) isLocked(id attemptID) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.lockOf(id) >= 0
}

func (p *participant) releaseIfOver(args *askArgs) {
	var reply askReply
	if p.callAsk(args, &reply) && reply.Over {
		p.Finish(&finishArgs{ID: args.ID}, &finishReply{})
	}
}

// Finish applies an attempt's writes, if there are any, and releases its locks.
func (p *participant) Finish(args *finishArgs, _ *finishReply) {
	p.mu.Lock()
	defer p.mu.Unlock()
	i := p.lockOf(args.ID)
	if i < 0 {
		return
	}
	for _, key := range p.saved.Locks[i].Keys {
		// Late copies of both Lock and Finish would otherwise bring an old value back.
		if item := args.Writes[key]; item.Version > p.saved.Items[key].Version {
			p.saved.Items[key] = item
		}
	}
	p.saved.Locks = slices.Delete(p.saved.Locks, i, i+1)
	p.save() // the writes
	p.wake()
}
