package raft

import (
	"sync"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// Read this package beside Figure 2 of the Raft paper:
//
//	raft.go         the state, and the rule for newer terms
//	election.go     RequestVote, the election timer and the rules for candidates
//	replication.go  AppendEntries
//	leader.go       the rules for leaders
//	apply.go        applying committed entries
//	disk.go         when the state is saved
//
// On a first reading, skip any code whose comment begins with 4D (snapshots), 4E (membership
// changes), 5A (telling clients who leads) or 5C (reads and leases).

// A Raft is one server of a replicated log.
type Raft struct {
	env     *labrpc.Env           // immutable
	id      labrpc.NodeID         // immutable
	options raftapi.Options       // immutable
	applyCh chan raftapi.ApplyMsg // immutable
	done    chan struct{}         // closed by Kill
	kill    sync.Once

	wakeApplier chan struct{} // has a buffer of one

	mu sync.Mutex // protects the fields below

	// Persistent state. Any code that changes it must set unsaved.
	currentTerm raftapi.Term
	votedFor    labrpc.NodeID // in currentTerm, or raftapi.Nobody
	log         raftLog
	snapshot    []byte // 4D

	// Volatile state on all servers.
	commitIndex      raftapi.Index
	lastApplied      raftapi.Index
	role             role
	unsaved          bool // the persistent state has changed since it was saved
	electionTimer    *time.Timer
	electionDeadline time.Time // when electionTimer expires

	// Volatile state on candidates.
	votes map[labrpc.NodeID]bool // the replies so far, true for a granted vote

	// Volatile state on leaders.
	progress map[labrpc.NodeID]*progress // each follower's nextIndex and matchIndex

	// Volatile state beyond Figure 2.
	snapshotPending bool          // 4D: the service hasn't received the installed snapshot yet
	catchUp         *catchUp      // 4E: nil unless this leader is bringing new servers up to date
	lastHeard       time.Time     // 4E, 5C: when a leader's last request arrived, by env.Clock()
	leaderId        labrpc.NodeID // 5A: the leader that this server follows, or raftapi.Nobody
	reads           readTracker   // 5C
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
	rf := &Raft{
		env:         env,
		id:          env.ID(),
		options:     o,
		applyCh:     applyCh,
		done:        make(chan struct{}),
		wakeApplier: make(chan struct{}, 1),
		votedFor:    raftapi.Nobody,
		log:         newLog(o.Servers),
		role:        follower,
		leaderId:    raftapi.Nobody,
	}
	rf.restore()

	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.electionTimer = time.NewTimer(0)
	rf.resetElectionTimer()
	go rf.runElectionTimer()
	go rf.runApplier()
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
	return rf.currentTerm, rf.role == leader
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
		return 0, rf.currentTerm, false
	}
	// Start doesn't save the entry, because it promises nothing: the service answers its
	// client only after the command arrives on applyCh. The entry is saved before it
	// reaches a follower (replicateOnce) or the service (takeCommitted), so a burst of
	// commands can share one disk write.
	return rf.appendAsLeader(Entry{Command: command}), rf.currentTerm, true
}

// maybeAdoptTerm applies Figure 2's rule for requests and replies: a server that sees
// a newer term moves to that term as a follower. The caller must hold rf.mu. (Raft §5.1)
func (rf *Raft) maybeAdoptTerm(term raftapi.Term) {
	if term <= rf.currentTerm {
		return
	}
	rf.currentTerm = term
	rf.votedFor = raftapi.Nobody
	rf.unsaved = true
	rf.leaderId = raftapi.Nobody // 5A
	rf.becomeFollower()
}

// becomeFollower makes this server a follower, without changing its term or its vote. The
// caller must hold rf.mu.
func (rf *Raft) becomeFollower() {
	if rf.role == leader {
		rf.resetElectionTimer() // give the next leader a full timeout to reach us
	}
	rf.setRole(follower)
	rf.progress = nil // ends replication; see isReplicating

	rf.abandonCatchUp() // 4E
	rf.reads.failAll()  // 5C
}

// setRole changes the role and shows it in the run's diagram. The caller must hold rf.mu.
func (rf *Raft) setRole(r role) {
	if rf.role != r {
		rf.role = r
		rf.env.State("role", string(r))
	}
}
