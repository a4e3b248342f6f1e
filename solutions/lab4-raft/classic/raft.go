// Package raft is a Raft in the form of those that were written for the MIT labs.
// It does not use the Env, the messages or the disk format of lab 4: its
// constructor has the classic signature, it defines its own messages and saved
// state, and it uses time.Sleep and math/rand. The tests run it with
// rafttest.RunForeign.
//
// One mutex protects the whole state. It is not held during a Call or a send to
// applyCh. The configuration does not change.
package raft

import (
	"bytes"
	"fmt"
	"math/rand"
	"sync"
	"sync/atomic"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labgob"
	"distlabs/labrpc"
)

const (
	heartbeat = 100 * time.Millisecond
	timeout   = 300 * time.Millisecond // the smallest one; the largest is twice as long
)

const none = -1 // no vote in this era

type role int

const (
	follower role = iota
	candidate
	leader
)

// A Raft is one server of a replicated log.
type Raft struct {
	peers   []*labrpc.ClientEnd
	me      int
	disk    *labrpc.Persister
	applyCh chan raftapi.ApplyMsg
	dead    atomic.Bool

	mu       sync.Mutex // protects the fields below
	news     *sync.Cond // signals new entries to apply, and Kill
	era      int        // currentTerm in the paper
	choice   int        // votedFor in the paper, or none
	log      journal
	snapshot []byte // the state up to log.Base

	role      role
	alarm     time.Time // when the election timer expires
	beat      time.Time // when a leader sends the next heartbeat
	committed int
	applied   int   // sent to the service, or in the snapshot
	next      []int // nextIndex in the paper
	match     []int // matchIndex in the paper
}

// Make returns a server that continues from the state on its disk.
func Make(peers []*labrpc.ClientEnd, me int, persister *labrpc.Persister, applyCh chan raftapi.ApplyMsg) *Raft {
	rf := &Raft{
		peers:   peers,
		me:      me,
		disk:    persister,
		applyCh: applyCh,
		choice:  none,
		log:     journal{Records: make([]Record, 1)},
		next:    make([]int, len(peers)),
		match:   make([]int, len(peers)),
	}
	rf.news = sync.NewCond(&rf.mu)
	rf.restore()
	rf.committed, rf.applied = rf.log.Base, rf.log.Base
	rf.rest()
	go rf.ticker()
	go rf.applier()
	return rf
}

// persist saves the state. The caller must hold rf.mu.
func (rf *Raft) persist() {
	var b bytes.Buffer
	e := labgob.NewEncoder(&b)
	for _, v := range []any{rf.era, rf.choice, rf.log} {
		if err := e.Encode(v); err != nil {
			panic(fmt.Sprintf("server %d cannot save: %v", rf.me, err))
		}
	}
	rf.disk.Save(b.Bytes(), rf.snapshot)
}

// restore reads the saved state, if there is one.
func (rf *Raft) restore() {
	state := rf.disk.ReadRaftState()
	if len(state) == 0 {
		return
	}
	var era, choice int
	var log journal
	d := labgob.NewDecoder(bytes.NewReader(state))
	for _, v := range []any{&era, &choice, &log} {
		if err := d.Decode(v); err != nil {
			panic(fmt.Sprintf("server %d cannot read what it has saved: %v", rf.me, err))
		}
	}
	rf.era, rf.choice, rf.log, rf.snapshot = era, choice, log, rf.disk.ReadSnapshot()
}

// GetState returns the term and whether this server believes that it is the
// leader.
func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.era, rf.role == leader
}

// Start proposes a command, see raftapi.Raft.
func (rf *Raft) Start(command any) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != leader || rf.dead.Load() {
		return 0, rf.era, false
	}
	rf.log.Records = append(rf.log.Records, Record{rf.era, command})
	rf.persist()
	rf.broadcast()
	return rf.log.last(), rf.era, true
}

// Kill makes the goroutines of the server return.
func (rf *Raft) Kill() {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.dead.Store(true)
	rf.news.Broadcast()
}

// ticker starts elections and sends heartbeats.
func (rf *Raft) ticker() {
	for !rf.dead.Load() {
		rf.mu.Lock()
		switch now := time.Now(); {
		case rf.role == leader && now.After(rf.beat):
			rf.broadcast()
		case rf.role != leader && now.After(rf.alarm):
			rf.stand()
		}
		rf.mu.Unlock()
		time.Sleep(time.Duration(5+rand.Intn(5)) * time.Millisecond)
	}
}

// rest restarts the election timer. The caller must hold rf.mu.
func (rf *Raft) rest() {
	rf.alarm = time.Now().Add(timeout + time.Duration(rand.Int63n(int64(timeout))))
}

// observe adopts a larger term and reports whether it was larger. The caller must
// hold rf.mu.
func (rf *Raft) observe(era int) (later bool) {
	if era <= rf.era {
		return false
	}
	if rf.role == leader {
		rf.rest()
	}
	rf.era = era
	rf.choice = none
	rf.role = follower
	rf.persist()
	return true
}

// commit records that all entries up to an index are committed. The caller must
// hold rf.mu.
func (rf *Raft) commit(at int) {
	if at > rf.committed {
		rf.committed = at
		rf.news.Broadcast()
	}
}

// applier sends committed commands to the service, or a snapshot if the log no
// longer has them.
func (rf *Raft) applier() {
	for {
		batch := rf.batch()
		if batch == nil {
			return
		}
		for _, msg := range batch {
			if !rf.dead.Load() {
				rf.applyCh <- msg
			}
		}
	}
}

// batch waits for the next messages to the service. It returns nil after Kill.
func (rf *Raft) batch() (out []raftapi.ApplyMsg) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	for rf.applied >= rf.committed && !rf.dead.Load() {
		rf.news.Wait()
	}
	if rf.dead.Load() {
		return nil
	}
	if base := rf.log.Base; rf.applied < base {
		rf.applied = base
		return []raftapi.ApplyMsg{{
			SnapshotValid: true,
			Snapshot:      rf.snapshot,
			SnapshotTerm:  rf.log.era(base),
			SnapshotIndex: base,
		}}
	}
	for rf.applied < rf.committed {
		rf.applied++
		out = append(out, raftapi.ApplyMsg{
			CommandValid: true,
			Command:      rf.log.at(rf.applied).Command,
			CommandIndex: rf.applied,
		})
	}
	return out
}
