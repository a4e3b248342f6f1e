package kvtest

import (
	"bytes"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labgob"
	"distlabs/labgob/wire"
	"distlabs/labrpc"
	"distlabs/labrpc/seeded"
	"distlabs/labrpc/trace"
)

// A Log is the scripted Raft of one server. The test decides when the server is the
// leader, what is committed, and which entries another leader replaces. There are no
// elections and no messages between servers.
//
// Commands and snapshots are encoded with gob, as in a real Raft. The log is saved on the
// server's disk. A server that restarts is a follower, and nothing beyond its snapshot is
// committed.
type Log struct {
	s  *Stage
	id labrpc.NodeID

	mu        sync.Mutex    // protects the fields below
	raft      *scriptedRaft // of the present incarnation
	term      raftapi.Term
	leader    labrpc.NodeID
	since     time.Duration // when leader changed last
	base      raftapi.Index // the end of the snapshot
	snapshot  []byte
	entries   []entry // from base+1 on
	committed raftapi.Index
	handed    raftapi.Index // the last index that the service has received or is receiving
	taken     raftapi.Index // the last index that the service has received
	install   bool          // the service must receive the snapshot first
	atOnce    bool          // commands are committed before Start returns
	change    raftapi.Change
	wanted    []labrpc.NodeID              // the servers of the last requested change
	reads     func() (raftapi.Index, bool) // replaces ReadIndex, unless nil
	readings  []reading
	replaced  []string // descriptions of entries that another leader has replaced
}

// An entry is one entry of a Log. Command is nil in an entry without a command.
type entry struct {
	Term    raftapi.Term
	Command any
}

// copied returns a copy of a command, as another server receives it.
func copied(command any) (any, error) {
	if command == nil {
		return nil, nil
	}
	var in, out struct{ Command any } // makes gob encode the command with its type
	in.Command = command
	message, err := wire.Marshal(&in)
	if err == nil {
		err = message.Unmarshal(&out)
	}
	return out.Command, err
}

// A disk is the form in which a Log is saved. Its size is similar to that of a real Raft.
type disk struct {
	Term    raftapi.Term
	Base    raftapi.Index
	Entries []entry
}

// save writes the log to the server's disk. l.mu must be held.
func (l *Log) save() error {
	var b bytes.Buffer
	if err := labgob.NewEncoder(&b).Encode(&disk{Term: l.term, Base: l.base, Entries: l.entries}); err != nil {
		return err
	}
	l.raft.env.Persister().Save(b.Bytes(), l.snapshot)
	return nil
}

// begin starts an incarnation of the server with the contents of its disk.
func (l *Log) begin(env *labrpc.Env, maxState int, applyCh chan raftapi.ApplyMsg) (*scriptedRaft, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	r := &scriptedRaft{l: l, env: env, maxState: maxState, wake: make(chan struct{}, 1), done: make(chan struct{})}
	l.raft = r
	l.leader = raftapi.Nobody
	l.install = false
	l.entries, l.base = nil, 0
	l.snapshot = env.Persister().ReadSnapshot()
	if data := env.Persister().ReadRaftState(); len(data) > 0 {
		var d disk
		if err := labgob.NewDecoder(bytes.NewReader(data)).Decode(&d); err != nil {
			return r, err
		}
		l.term, l.base, l.entries = d.Term, d.Base, d.Entries
	}
	l.committed, l.handed, l.taken = l.base, l.base, l.base
	go r.deliver(applyCh)
	return r, nil
}

// last returns the index of the last entry. l.mu must be held.
func (l *Log) last() raftapi.Index { return l.base + len(l.entries) }

// do changes the log, saves it and delivers committed commands. what describes the change
// in the trace.
func (l *Log) do(change func(), what string, args ...any) {
	l.s.Notef("server %d %s", l.id, fmt.Sprintf(what, args...))
	l.mu.Lock()
	defer l.mu.Unlock()
	before := l.leader
	change()
	if l.leader != before {
		l.since = l.s.Now()
	}
	if err := l.save(); err != nil {
		panic(fmt.Sprintf("kvtest: save a log whose commands were encoded successfully earlier: %v", err))
	}
	l.raft.signal()
}

// Lead makes the server the leader of a term. Its log stays as it is.
func (l *Log) Lead(term raftapi.Term) {
	l.do(func() { l.term, l.leader = term, l.id }, "is the leader in term %d", term)
}

// Depose moves the server to the next term, which has no leader yet.
func (l *Log) Depose() {
	l.do(func() { l.term, l.leader = l.term+1, raftapi.Nobody }, "is deposed")
}

// Remove makes the leader a follower in the same term, as a Raft does when the server is no
// longer in the configuration.
func (l *Log) Remove() {
	l.do(func() { l.leader = raftapi.Nobody }, "is removed from the configuration")
}

// Follow makes the server a follower of another one, with the leader's log instead of its
// own. If the leader has deleted entries that are not committed on the server, the server also
// gets the leader's snapshot.
func (l *Log) Follow(leader *Log) { l.follow(leader, false) }

// Install is Follow, except that the server always gets the leader's snapshot first.
func (l *Log) Install(leader *Log) { l.follow(leader, true) }

func (l *Log) follow(leader *Log, install bool) {
	leader.mu.Lock()
	term, base, committed := leader.term, leader.base, leader.committed
	snapshot, theirs := slices.Clone(leader.snapshot), slices.Clone(leader.entries)
	leader.mu.Unlock()
	var entries []entry
	for _, e := range theirs {
		command, err := copied(e.Command)
		if err != nil {
			l.s.Failf(CommandsTravel, "a command from server %d cannot be decoded: %v", leader.id, err)
		}
		entries = append(entries, entry{e.Term, command})
	}
	l.do(func() {
		if install || l.committed < base {
			l.base, l.snapshot = base, snapshot
			l.entries = nil
			l.install = true
			l.committed, l.handed = base, base
		}
		keep := max(base, l.committed) - l.base // committed entries are the same in both logs
		l.recordReplaced(keep, entries[l.base+keep-base:])
		l.entries = append(l.entries[:keep:keep], entries[l.base+keep-base:]...)
		l.term, l.leader = term, leader.id
		l.committed = max(l.committed, committed)
	}, "has server %d's log, committed up to index %d", leader.id, committed)
}

// Commit commits the whole log.
func (l *Log) Commit() {
	l.do(func() { l.committed = l.last() }, "has committed its whole log")
}

// CommitAt waits until a time of the run, and commits the whole log at that very instant. The service may then receive
// a command between the firing of one of its timers and its reaction to it. With Sleep and Commit, the reaction would
// always come first.
func (l *Log) CommitAt(at time.Duration) {
	l.s.Notef("server %d will commit its whole log at %s", l.id, trace.Seconds(at))
	seeded.Sleep(at - l.s.Now())
	l.mu.Lock()
	defer l.mu.Unlock()
	l.committed = l.last()
	l.raft.signal()
}

// CommitTo commits the log up to an index.
func (l *Log) CommitTo(index raftapi.Index) {
	l.do(func() { l.committed = max(l.committed, min(index, l.last())) }, "has committed its log up to index %d", index)
}

// CommitsAtOnce makes Start commit each command before it returns. The service may even
// receive the command before that, because a Raft delivers commands in another goroutine.
func (l *Log) CommitsAtOnce() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.atOnce = true
}

// commitAtOnce commits the log if CommitsAtOnce was called.
func (l *Log) commitAtOnce() {
	l.mu.Lock()
	atOnce := l.atOnce
	if atOnce {
		l.committed = l.last()
		l.raft.signal()
	}
	l.mu.Unlock()
	// Let the service receive the command. A sleep could stop virtual time: the caller of
	// Start may hold a lock that the service needs.
	for turns := 1000; atOnce && turns > 0; turns-- {
		runtime.Gosched()
	}
}

// Skip appends an entry without a command, as a new leader may do.
func (l *Log) Skip() {
	l.do(func() { l.entries = append(l.entries, entry{Term: l.term}) }, "appends an entry without a command")
}

// Last returns the index of the last entry.
func (l *Log) Last() raftapi.Index {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.last()
}

// Trimmed returns the end of the server's snapshot and its length in bytes, or zeros if
// there is no snapshot.
func (l *Log) Trimmed() (index raftapi.Index, length int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.base, len(l.snapshot)
}

// ReadsAt makes answer replace ReadIndex. If answer is nil, ReadIndex returns the last
// committed command on the leader.
func (l *Log) ReadsAt(answer func() (raftapi.Index, bool)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.reads = answer
}

// Changes sets what ChangeServers returns while the server is the leader.
func (l *Log) Changes(c raftapi.Change) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.change = c
}

// Wanted returns the servers of the last change that was requested from the Raft.
func (l *Log) Wanted() []labrpc.NodeID {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.wanted
}

// due returns the index up to which the service should execute the log: that of the last
// committed command, or the end of the snapshot.
func (l *Log) due() raftapi.Index {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.lastCommand(l.committed)
}

// hasDelivered reports whether the service has received the log up to an index.
func (l *Log) hasDelivered(index raftapi.Index) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.taken >= index
}

// indexOf returns the index of the last entry with a command, or 0.
func (l *Log) indexOf(c kvapi.Command) (index raftapi.Index) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for i, e := range l.entries {
		if slices.Contains(commandsIn(e.Command), c) {
			index = l.base + 1 + i
		}
	}
	return index
}

// lastCommand returns the index of the last command up to index. l.mu must be held.
func (l *Log) lastCommand(index raftapi.Index) raftapi.Index {
	for index > l.base && l.entries[index-l.base-1].Command == nil {
		index--
	}
	return index
}

// leads returns the term, and whether the server is its leader.
func (l *Log) leads() (term raftapi.Term, leads bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.term, l.leader == l.id
}
