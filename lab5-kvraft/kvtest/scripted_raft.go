package kvtest

import (
	"slices"
	"sync"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
)

// A scriptedRaft is the Raft of one incarnation of a server. It is a [kvapi.Raft] that
// does what the test has set in its [Log].
type scriptedRaft struct {
	l        *Log
	env      *labrpc.Env
	maxState int           // the option of the server
	wake     chan struct{} // entries may have been committed
	done     chan struct{} // closed by Kill
	kill     sync.Once
}

// ended reports whether the incarnation is over. r.l.mu must be held.
func (r *scriptedRaft) ended() bool { return closed(r.done) || r.l.raft != r }

// Start appends a command to the log if the server is the leader.
func (r *scriptedRaft) Start(command any) (raftapi.Index, raftapi.Term, bool) {
	defer r.l.commitAtOnce()
	r.l.mu.Lock()
	defer r.l.mu.Unlock()
	if r.ended() || r.l.leader != r.l.id {
		return 0, r.l.term, false
	}
	own, err := copied(command)
	if err == nil {
		r.l.entries = append(r.l.entries, entry{r.l.term, own})
		err = r.l.save()
	}
	if err != nil {
		r.fail(CommandsTravel, "server %d passed a %T to Start, but labgob cannot encode it: %v",
			r.l.id, command, err)
		return 0, r.l.term, false
	}
	return r.l.last(), r.l.term, true
}

func (r *scriptedRaft) GetState() (raftapi.Term, bool) { return r.l.leads() }

func (r *scriptedRaft) Leader() labrpc.NodeID {
	r.l.mu.Lock()
	defer r.l.mu.Unlock()
	return r.l.leader
}

func (r *scriptedRaft) ReadIndex() (raftapi.Index, bool) {
	r.l.mu.Lock()
	answer := r.l.reads
	index := r.l.lastCommand(r.l.committed)
	leads := r.l.leader == r.l.id
	r.l.mu.Unlock()
	began := r.l.s.Now()
	if answer != nil {
		index, leads = answer()
	}
	r.l.mu.Lock()
	defer r.l.mu.Unlock()
	r.l.readings = append(r.l.readings, reading{began: began, returned: r.l.s.Now(), index: index, ok: leads})
	return index, leads
}

func (r *scriptedRaft) ChangeServers(servers []labrpc.NodeID) raftapi.Change {
	r.l.mu.Lock()
	defer r.l.mu.Unlock()
	r.l.wanted = slices.Clone(servers)
	if r.l.leader != r.l.id {
		return raftapi.NotLeader
	}
	return r.l.change
}

// Snapshot saves a snapshot and deletes the log up to its index.
func (r *scriptedRaft) Snapshot(index raftapi.Index, snapshot []byte) {
	r.l.mu.Lock()
	defer r.l.mu.Unlock()
	switch {
	case r.ended() || index <= r.l.base:
		return
	case r.maxState == 0 && r.l.s.Tolerate.has(UnwantedSnapshots):
		return
	case r.maxState == 0:
		r.fail(LogIsTrimmed, "server %d took a snapshot, although Options.MaxState is 0", r.l.id)
		return
	case index > r.l.handed:
		r.fail(SnapshotOfExecuted,
			"server %d took a snapshot up to index %d, but has only received entries up to index %d",
			r.l.id, about.Value(r.l.id, "snapshot up to", index), about.Entry(r.l.id, r.l.handed))
		return
	}
	r.l.entries = slices.Clone(r.l.entries[index-r.l.base:])
	r.l.base, r.l.snapshot = index, slices.Clone(snapshot)
	if err := r.l.save(); err != nil {
		r.fail(CommandsTravel, "server %d's log cannot be saved: %v", r.l.id, err)
	}
}

func (r *scriptedRaft) Kill() { r.kill.Do(func() { close(r.done) }) }

// fail fails the run in another goroutine, because the caller holds locks.
func (r *scriptedRaft) fail(rule, format string, args ...any) {
	b := Rules.Broken(rule, format, args...)
	b.Nodes = []int{int(r.l.id)}
	go r.l.s.Fail(b)
}

// signal makes deliver check for committed entries.
func (r *scriptedRaft) signal() {
	select {
	case r.wake <- struct{}{}:
	default:
	}
}

// deliver sends committed commands and installed snapshots to the service.
func (r *scriptedRaft) deliver(applyCh chan<- raftapi.ApplyMsg) {
	for {
		m, ok := r.next()
		if !ok {
			select {
			case <-r.wake:
			case <-r.done:
				return
			}
			continue
		}
		select {
		case applyCh <- m:
		case <-r.done:
			return
		}
		r.l.mu.Lock()
		if r.l.raft == r {
			r.l.taken = max(m.CommandIndex, m.SnapshotIndex)
		}
		r.l.mu.Unlock()
	}
}

// next returns the next message for the service. ok is false if there is none.
func (r *scriptedRaft) next() (m raftapi.ApplyMsg, ok bool) {
	l := r.l
	l.mu.Lock()
	defer l.mu.Unlock()
	if r.ended() {
		return m, false
	}
	if l.install {
		l.install = false
		return raftapi.ApplyMsg{
			SnapshotValid: true,
			Snapshot:      slices.Clone(l.snapshot),
			SnapshotTerm:  l.term,
			SnapshotIndex: l.base,
		}, true
	}
	for l.handed < l.committed {
		l.handed++
		if e := l.entries[l.handed-l.base-1]; e.Command != nil {
			return raftapi.ApplyMsg{CommandValid: true, Command: e.Command, CommandIndex: l.handed}, true
		}
		l.taken = l.handed
	}
	return m, false
}
