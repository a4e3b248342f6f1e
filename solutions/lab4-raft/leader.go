package raft

import (
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// This file has Figure 2's rules for leaders. A leader runs one goroutine, replicate, for
// each follower. That goroutine decides when to send a request, but never waits for the reply.

// progress is what a leader knows about one follower. It belongs to one term, because each
// new leader starts afresh.
//
// Invariant: matchIndex < nextIndex.
type progress struct {
	nextIndex  raftapi.Index // the first entry in the next request
	matchIndex raftapi.Index // the follower has confirmed our log up to here
	inFlight   bool          // a request is awaiting its reply, so new entries wait for a batch

	wake chan struct{} // there may be something to send; has a buffer of one

	silentSince time.Time // 4E: when the follower last replied, or when replication began
}

// wakeSender wakes the goroutine that replicates to the follower.
func (p *progress) wakeSender() {
	select {
	case p.wake <- struct{}{}:
	default:
	}
}

// becomeLeader makes this candidate the leader. The caller must hold rf.mu.
func (rf *Raft) becomeLeader() {
	rf.setRole(leader)
	rf.progress = make(map[labrpc.NodeID]*progress)
	for _, id := range rf.config().servers() {
		if id != rf.id {
			rf.startReplication(id)
		}
	}

	rf.reads = newReadTracker(rf.env) // 5C
	rf.takeOverConfigChange()         // 4E
}

// startReplication initialises a follower's nextIndex and matchIndex, and starts sending to
// it. The caller must hold rf.mu.
func (rf *Raft) startReplication(to labrpc.NodeID) {
	p := &progress{
		nextIndex:  rf.log.lastIndex() + 1,
		matchIndex: 0,
		wake:       make(chan struct{}, 1),
	}
	p.silentSince = time.Now() // 4E
	rf.progress[to] = p
	go rf.replicate(to, p)
}

// isReplicating reports whether p is still in use. A leader discards rf.progress when it
// steps down, so true means that this server is still the leader of the term in which it
// created p. The caller must hold rf.mu.
func (rf *Raft) isReplicating(to labrpc.NodeID, p *progress) bool {
	return rf.progress[to] == p
}

// appendAsLeader appends e to the log with the next index and the current term,
// and returns its index. The caller must hold rf.mu.
func (rf *Raft) appendAsLeader(e Entry) raftapi.Index {
	e.Index, e.Term = rf.log.lastIndex()+1, rf.currentTerm
	rf.log.append(e)
	rf.unsaved = true
	rf.maybeUpdateFollowers(e) // 4E
	for _, p := range rf.progress {
		if !p.inFlight {
			p.wakeSender()
		}
	}
	rf.advanceCommitIndex() // a single server is its own majority
	return e.Index
}

// replicate sends a follower a heartbeat at once. After that, it sends a request whenever
// there are new entries or a heartbeat interval has passed.
func (rf *Raft) replicate(to labrpc.NodeID, p *progress) {
	heartbeatDue := true
	for rf.replicateOnce(to, p, heartbeatDue) {
		select {
		case <-rf.done:
			return
		case <-p.wake:
			heartbeatDue = false
		case <-time.After(rf.options.Heartbeat):
			heartbeatDue = true
		}
	}
}

// replicateOnce sends a follower the entries from its nextIndex on, unless there are none or an
// earlier request is in flight. If a heartbeat is due, it sends in any case, which also
// retries lost requests. It reports whether replication to this follower should go on.
func (rf *Raft) replicateOnce(to labrpc.NodeID, p *progress, heartbeatDue bool) (keepGoing bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.saveIfChanged() // save Start's entries before sending them

	if !rf.isReplicating(to, p) || rf.killed() {
		return false
	}
	entriesDue := rf.log.lastIndex() >= p.nextIndex && !p.inFlight
	if !entriesDue && !heartbeatDue {
		return true
	}
	p.inFlight = true
	stamp := rf.reads.stampRequest() // 5C

	if p.nextIndex <= rf.log.lastIncluded.Index { // 4D: the entries are no longer in the log
		go rf.sendInstallSnapshot(to, p, rf.snapshotArgs(), stamp)
		return true
	}
	prev := p.nextIndex - 1
	args := &AppendEntriesArgs{
		Term:         rf.currentTerm,
		LeaderId:     rf.id,
		PrevLogIndex: prev,
		PrevLogTerm:  rf.log.at(prev).Term,
		Entries:      rf.log.from(prev + 1),
		LeaderCommit: rf.commitIndex,
	}
	go rf.sendAppendEntries(to, p, args, stamp)
	return true
}

// sendAppendEntries sends one request, waits for the reply and handles it.
func (rf *Raft) sendAppendEntries(to labrpc.NodeID, p *progress, args *AppendEntriesArgs, stamp requestStamp) {
	var reply AppendEntriesReply
	if !rf.env.Peers()[to].Call("Raft.AppendEntries", args, &reply) {
		return
	}

	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer rf.saveIfChanged()
	rf.maybeAdoptTerm(reply.Term)
	if !rf.isReplicating(to, p) {
		return // we have stepped down since the request, or the follower was removed
	}
	switch {
	case reply.Success:
		rf.recordMatchAndCommit(p, args.PrevLogIndex+len(args.Entries))
	case args.PrevLogIndex == p.nextIndex-1: // otherwise the reply is out of date
		rf.lowerNextIndex(p, reply.Conflict)
	}
	p.silentSince = time.Now() // 4E
	rf.confirmReads(to, stamp) // 5C
}

// recordMatchAndCommit records that a follower has all entries up to index, and commits
// them if it can. Replies may arrive out of order, so it never lowers an index. The caller must
// hold rf.mu.
func (rf *Raft) recordMatchAndCommit(p *progress, index raftapi.Index) {
	p.inFlight = false
	p.matchIndex = max(p.matchIndex, index)
	p.nextIndex = max(p.nextIndex, p.matchIndex+1)
	if p.nextIndex <= rf.log.lastIndex() {
		p.wakeSender()
	}
	rf.maybeAppendJointConfig() // 4E
	rf.advanceCommitIndex()
}

// lowerNextIndex makes the leader retry with earlier entries after a follower has rejected
// a request. The caller must hold rf.mu. (Raft §5.3)
func (rf *Raft) lowerNextIndex(p *progress, c conflict) {
	p.inFlight = false
	next := max(p.matchIndex+1, rf.nextIndexAfterConflict(p.nextIndex, c))
	if next < p.nextIndex {
		p.nextIndex = next
		p.wakeSender()
	}
}

// nextIndexAfterConflict returns the new nextIndex for a follower that rejected the entries
// from next on. Figure 2 goes back by one entry, but the follower's hint lets us go further.
// The caller must hold rf.mu. (Raft §5.3)
func (rf *Raft) nextIndexAfterConflict(next raftapi.Index, c conflict) raftapi.Index {
	if c.Index == 0 {
		return next - 1 // no hint, as from a follower that implements only Figure 2
	}
	if last := rf.log.lastIndexOfTerm(c.Term); last >= c.Index {
		return min(next-1, last+1) // continue after our last entry from the conflicting term
	}
	return min(next-1, c.Index) // skip that whole term, or go to the end of a short log
}

// advanceCommitIndex applies Figure 2's commit rule. Its N is the largest index that a majority's
// matchIndex has reached. That entry must be from the current term, because an older entry can
// still be overwritten even though a majority has it (Figure 8). The caller must hold rf.mu.
// (Raft §5.4.2)
func (rf *Raft) advanceCommitIndex() {
	n := rf.config().quorumIndex(rf.matchIndexOf)
	if n > rf.commitIndex && rf.log.at(n).Term == rf.currentTerm {
		rf.commitUpTo(n)
		rf.continueConfigChange() // 4E
	}
}

// matchIndexOf returns how far a server's log is known to match this leader's. The leader may
// count its own unsaved entries, because it saves them before anybody else sees them. The
// caller must hold rf.mu.
func (rf *Raft) matchIndexOf(id labrpc.NodeID) raftapi.Index {
	if id == rf.id {
		return rf.log.lastIndex()
	}
	if p := rf.progress[id]; p != nil {
		return p.matchIndex
	}
	return 0
}
