package raft

import (
	"sync"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// A Raft is one server of a replicated log.
type Raft struct {
	env     *labrpc.Env           // immutable
	id      labrpc.NodeID         // immutable
	options raftapi.Options       // immutable
	applyCh chan raftapi.ApplyMsg // immutable
	done    chan struct{}         // closed by Kill
	kill    sync.Once
	changed chan struct{} // wakes apply; has a buffer of one

	mu sync.Mutex // protects the fields below; use lock and unlock

	// The state that is saved on disk.
	term     raftapi.Term
	votedFor labrpc.NodeID
	log      raftLog
	snapshot []byte
	unsaved  bool // the state has changed since it was saved

	role        role
	commitIndex raftapi.Index
	lastApplied raftapi.Index
	installed   bool          // the snapshot has not been sent to the service yet
	leader      labrpc.NodeID // of the current term, if known
	heard       time.Time     // time of its last request, by env.Clock()
	timer       *time.Timer
	deadline    time.Time // when timer expires

	votes    map[labrpc.NodeID]bool      // of a candidate: the replies, true for a vote
	progress map[labrpc.NodeID]*progress // of a leader: the state of replication to each server
	change   *change                     // of a leader: the new servers before C_old,new

	sent     int        // of a leader: the number of messages that it has sent
	asked    int        // of a leader: the value of sent when it last requested confirmations; -1 if never
	readings []*reading // of a leader: the waiting calls of ReadIndex
}

type role string

const (
	follower  role = "follower"
	candidate role = "candidate"
	leader    role = "leader"
)

// Make returns a server with the default options: its configuration consists of
// all peers.
func Make(env *labrpc.Env, applyCh chan raftapi.ApplyMsg) *Raft {
	return MakeWith(env, raftapi.DefaultOptions(env), applyCh)
}

// MakeWith returns a server that runs as a follower and continues from the state
// on its disk. Other servers can reach it only after MakeWith has returned.
//
// The server sends committed commands to applyCh in the order of the log. It never
// closes the channel. The service may be slow, and it may call any method of the
// server before it receives the next message.
func MakeWith(env *labrpc.Env, o raftapi.Options, applyCh chan raftapi.ApplyMsg) *Raft {
	rf := &Raft{env: env, id: env.ID(), options: o, applyCh: applyCh,
		done: make(chan struct{}), changed: make(chan struct{}, 1), role: follower}
	rf.restore()
	rf.lock()
	defer rf.unlock()
	rf.timer = time.NewTimer(0)
	rf.resetTimer()
	go rf.watch()
	go rf.apply()
	return rf
}

// Kill stops the server: it sends no more messages, neither to its peers nor to
// its service, and its goroutines return. Kill does not wait for them. It is called
// at most once. The service may still call other methods: they return, and their
// results are not used. The server may still deliver commands that it had already
// taken from its log.
func (rf *Raft) Kill() { rf.kill.Do(func() { close(rf.done) }) }

func (rf *Raft) killed() bool {
	select {
	case <-rf.done:
		return true
	default:
		return false
	}
}

// GetState returns the current term and whether this server believes that it is
// the leader.
func (rf *Raft) GetState() (term raftapi.Term, isLeader bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.term, rf.role == leader
}

// Start proposes a command for the log and returns immediately. If this server is
// not the leader, isLeader is false. Otherwise index is the position at which the
// command will be if it is committed, and term is the current term.
//
// A true isLeader does not guarantee that the command will be committed: the
// leader may crash or lose an election first.
func (rf *Raft) Start(command any) (index raftapi.Index, term raftapi.Term, isLeader bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != leader || rf.killed() {
		return 0, rf.term, false
	}
	// The entry is saved with the next message to another server or to the service,
	// together with later ones. Until then nobody relies on it.
	return rf.appendAsLeader(Entry{Command: command}), rf.term, true
}

func (rf *Raft) lock() { rf.mu.Lock() }

// unlock saves the state if it has changed, and unlocks the mutex. So a server
// never sends a message that depends on unsaved state.
func (rf *Raft) unlock() {
	if rf.unsaved {
		rf.save()
	}
	rf.mu.Unlock()
}

// become changes the role. The caller must hold rf.mu.
func (rf *Raft) become(r role) {
	if rf.role != r {
		rf.role = r
		rf.env.State("role", string(r))
	}
}

// observe adopts the term of a message if it is larger than the current one, and
// makes this server a follower. The caller must hold rf.mu. (Raft §5.1)
func (rf *Raft) observe(term raftapi.Term) {
	if term <= rf.term {
		return
	}
	rf.term, rf.votedFor, rf.unsaved = term, raftapi.Nobody, true
	rf.leader = raftapi.Nobody
	rf.stepDown()
}

// stepDown makes this server a follower. The caller must hold rf.mu.
func (rf *Raft) stepDown() {
	if rf.role == leader {
		rf.resetTimer()
	}
	rf.become(follower)
	rf.progress, rf.change = nil, nil
	rf.endReadings()
}
