package raft

import (
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// The key-value service uses the functions of this file. No test of this lab calls them.

// Leader returns the leader of the current term, or raftapi.Nobody if it is
// unknown.
func (rf *Raft) Leader() labrpc.NodeID {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role == leader {
		return rf.id
	}
	return rf.leader
}

// A reading is a waiting call of ReadIndex.
type reading struct {
	after int                // a reply to a message with a larger number confirms it
	index chan raftapi.Index // receives the result; closed when this server loses leadership
}

// A sending identifies a message of a leader.
type sending struct {
	number int       // messages are numbered from 1
	left   time.Time // when it was sent, by env.Clock()
}

// send returns the number and the time of a message that is about to be sent. The
// caller must hold rf.mu.
func (rf *Raft) send() sending {
	rf.sent++
	return sending{rf.sent, rf.env.Clock().Now()}
}

// ReadIndex returns an index that a service must have executed before it answers a
// read: the result then includes every command that was committed before the call
// of ReadIndex. The index is that of a command, or 0. It is never that of an entry
// without a command, which the service would not receive.
//
// ReadIndex waits until this server is certain to be the leader. It returns false
// if the server is not the leader, or loses leadership while it waits. If
// Options.MaxDrift is above 0, a leader uses a lease instead of a round of
// messages. See §6.4 of Ongaro's dissertation.
func (rf *Raft) ReadIndex() (index raftapi.Index, isLeader bool) {
	r := rf.read()
	if r == nil {
		return 0, false
	}
	select {
	case index, isLeader = <-r.index:
		return index, isLeader
	case <-rf.done:
		return 0, false
	}
}

// read starts a reading. It returns nil if this server is not the leader.
func (rf *Raft) read() *reading {
	rf.lock()
	defer rf.unlock()
	if rf.role != leader || rf.killed() {
		return nil
	}
	if rf.log.lastTerm() != rf.term {
		rf.appendAsLeader(Entry{}) // once it is committed, commitIndex includes the entries of earlier leaders
	}
	r := &reading{after: rf.sent, index: make(chan raftapi.Index, 1)}
	rf.readings = append(rf.readings, r)
	rf.answerReadings()
	return r
}

// answers records that a server has replied to a message, and so followed this
// leader when it received it. The caller must hold rf.mu.
func (rf *Raft) answers(p *progress, m sending) {
	p.answered = max(p.answered, m.number)
	if m.left.After(p.left) {
		p.left = m.left
	}
	rf.answerReadings()
}

// answerReadings completes the readings that are confirmed by a majority or
// covered by a lease. For the others it sends heartbeats, unless earlier ones are
// still unanswered. The caller must hold rf.mu.
func (rf *Raft) answerReadings() {
	if rf.role != leader || len(rf.readings) == 0 || rf.log.at(rf.commitIndex).Term != rf.term {
		return
	}
	confirmed := rf.config().quorumIndex(func(p labrpc.NodeID) int {
		if p == rf.id {
			return rf.sent + 1
		}
		if q := rf.progress[p]; q != nil {
			return q.answered
		}
		return 0
	})
	leased := rf.hasLease()
	index := rf.log.lastCommand(rf.commitIndex)
	var rest []*reading
	for _, r := range rf.readings {
		if leased || confirmed > r.after {
			r.index <- index
		} else {
			rest = append(rest, r)
		}
	}
	rf.readings = rest
	if len(rest) > 0 && confirmed > rf.asked {
		rf.asked = rf.sent
		for to, p := range rf.progress {
			rf.ask(to, p)
		}
	}
}

// hasLease reports whether a majority has replied so recently that it cannot have
// elected another leader. A server that receives a message follows this leader for
// ElectionMin by its own clock. This clock may be fast, and the leader's clock may
// be slow. The caller must hold rf.mu. (Ongaro's dissertation, §6.4.1)
func (rf *Raft) hasLease() bool {
	drift := rf.options.MaxDrift
	if drift <= 0 {
		return false
	}
	now := rf.env.Clock().Now()
	left := rf.config().quorumIndex(func(p labrpc.NodeID) int {
		if p == rf.id {
			return int(now.UnixNano())
		}
		if q := rf.progress[p]; q != nil && !q.left.IsZero() {
			return int(q.left.UnixNano())
		}
		return 0
	})
	lease := time.Duration(float64(rf.options.ElectionMin) * (1 - drift) / (1 + drift))
	return now.Sub(time.Unix(0, int64(left))) < lease
}

// ask sends a server a heartbeat immediately, in order to receive a reply. The
// caller must hold rf.mu.
func (rf *Raft) ask(to labrpc.NodeID, p *progress) {
	prev := max(p.match, rf.log.start.Index)
	args := &AppendEntriesArgs{Term: rf.term, LeaderId: rf.id, PrevLogIndex: prev, PrevLogTerm: rf.log.at(prev).Term,
		LeaderCommit: rf.commitIndex}
	m := rf.send()
	go func() {
		var reply AppendEntriesReply
		if !rf.env.Peers()[to].Call("Raft.AppendEntries", args, &reply) {
			return
		}
		rf.lock()
		defer rf.unlock()
		if rf.stillLeads(to, p, reply.Term) {
			rf.answers(p, m)
		}
	}()
}

// endReadings makes all waiting calls of ReadIndex return false. The caller must
// hold rf.mu.
func (rf *Raft) endReadings() {
	for _, r := range rf.readings {
		close(r.index)
	}
	rf.readings = nil
}
