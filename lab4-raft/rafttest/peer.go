package rafttest

import (
	"runtime"
	"sync"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// A Peer is a scripted server. It records the requests that it receives and
// replies as its [Script] defines. At first it does not reply.
//
// A peer has no log, no term and no timers. Its replies have the term of the
// request. It does not reply to methods that are not in package raftapi.
type Peer struct {
	c  *Cluster
	id labrpc.NodeID

	mu      sync.Mutex // protects the fields below
	script  Script
	votes   []raftapi.RequestVoteArgs // received requests, in order
	appends []raftapi.AppendEntriesArgs
	images  []raftapi.InstallSnapshotArgs
	other   string // the last method that is not in package raftapi, or ""

	forgotAt time.Duration // when the requests were last deleted; 0 if never
}

// A Script defines the replies of a peer. If a function is nil, the peer does not
// reply, as if the reply were lost. The functions are called concurrently and must
// not wait.
type Script struct {
	Vote     func(args raftapi.RequestVoteArgs) raftapi.RequestVoteReply
	Append   func(args raftapi.AppendEntriesArgs) raftapi.AppendEntriesReply
	Snapshot func(args raftapi.InstallSnapshotArgs) raftapi.InstallSnapshotReply
}

// Scripts that many tests use.
var (
	// Silent does not reply.
	Silent = Script{}
	// Willing grants every vote and accepts all entries and snapshots.
	Willing = Script{
		Vote: func(a raftapi.RequestVoteArgs) raftapi.RequestVoteReply {
			return raftapi.RequestVoteReply{Term: a.Term, VoteGranted: true}
		},
		Append: func(a raftapi.AppendEntriesArgs) raftapi.AppendEntriesReply {
			return raftapi.AppendEntriesReply{Term: a.Term, Success: true}
		},
		Snapshot: func(a raftapi.InstallSnapshotArgs) raftapi.InstallSnapshotReply {
			return raftapi.InstallSnapshotReply{Term: a.Term}
		},
	}
	// Unwilling refuses every vote, and every AppendEntries that a follower may refuse. If
	// PrevLogIndex is 0, every log matches: it accepts a heartbeat, and entries are lost.
	Unwilling = Script{
		Vote: func(a raftapi.RequestVoteArgs) raftapi.RequestVoteReply {
			return raftapi.RequestVoteReply{Term: a.Term}
		},
		Append: func(a raftapi.AppendEntriesArgs) raftapi.AppendEntriesReply {
			if a.PrevLogIndex == 0 && len(a.Entries) > 0 {
				runtime.Goexit() // sends no reply
			}
			return raftapi.AppendEntriesReply{Term: a.Term, Success: a.PrevLogIndex == 0}
		},
	}
	// Voting grants every vote and does not reply to other requests.
	Voting = Script{Vote: Willing.Vote}
)

// play runs a scripted server. After a restart it has no script and no recorded
// requests.
func (c *Cluster) play(env *labrpc.Env) {
	p := &Peer{c: c, id: env.ID()}
	type Raft struct{ wire } // the name of the type is the name of the service
	env.Serve(&Raft{wire{p}})
	ends := c.Net().Ends(p.id)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.peers[p.id] = p
	c.ends[p.id] = ends
}

// Peer returns the scripted server with this number.
func (c *Cluster) Peer(p labrpc.NodeID) *Peer {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.peers[p]
}

// ID returns the number of the peer.
func (p *Peer) ID() labrpc.NodeID { return p.id }

// Answers changes the script of the peer.
func (p *Peer) Answers(s Script) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.script = s
}

// wire contains the methods that a peer serves.
type wire struct{ p *Peer }

// Ignores records a request for a method that is not in package raftapi. The peer
// does not reply to it.
func (w wire) Ignores(method string) bool {
	w.p.mu.Lock()
	defer w.p.mu.Unlock()
	w.p.other = method
	return true
}

func (w wire) RequestVote(args *raftapi.RequestVoteArgs, reply *raftapi.RequestVoteReply) {
	answer(w.p, &w.p.votes, &w.p.script.Vote, args, reply)
}

func (w wire) AppendEntries(args *raftapi.AppendEntriesArgs, reply *raftapi.AppendEntriesReply) {
	if w.p.c.o.Tolerate.has(MissingIndexes) {
		fillIndexes(args.Entries, args.PrevLogIndex)
	}
	answer(w.p, &w.p.appends, &w.p.script.Append, args, reply)
}

func (w wire) InstallSnapshot(args *raftapi.InstallSnapshotArgs, reply *raftapi.InstallSnapshotReply) {
	answer(w.p, &w.p.images, &w.p.script.Snapshot, args, reply)
}

// answer records a request and replies as the script defines. To send no reply it
// ends the goroutine.
func answer[A, R any](p *Peer, kept *[]A, script *func(A) R, args *A, reply *R) {
	p.mu.Lock()
	*kept = append(*kept, *args)
	f := *script
	p.mu.Unlock()
	if f == nil {
		runtime.Goexit()
	}
	*reply = f(*args)
}
