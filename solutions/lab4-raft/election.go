package raft

import (
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// The election timer always runs, and restarts when it expires or this server stops leading.
// Otherwise, only a request from the current leader or granting a vote restarts it. Refusing
// a vote doesn't, or a candidate that cannot win could keep the others from starting an
// election. (Raft §5.2, Figure 2)

// resetElectionTimer restarts the election timer with a new random timeout. The caller
// must hold rf.mu.
func (rf *Raft) resetElectionTimer() {
	spread := rf.options.ElectionMax - rf.options.ElectionMin
	timeout := rf.options.ElectionMin + time.Duration(rf.env.Rand().Int64N(int64(spread)+1))
	rf.electionDeadline = time.Now().Add(timeout)
	rf.electionTimer.Reset(timeout)
}

// runElectionTimer handles each expiry of the election timer.
func (rf *Raft) runElectionTimer() {
	for {
		select {
		case <-rf.done:
			return
		case <-rf.electionTimer.C:
			rf.handleElectionTimeout()
		}
	}
}

// handleElectionTimeout starts an election if this server is a follower that hasn't heard
// from a leader, or a candidate whose election has produced no winner. Unless the
// membership changes, every server may start one.
func (rf *Raft) handleElectionTimeout() {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer rf.saveIfChanged() // before the vote requests leave
	if time.Now().Before(rf.electionDeadline) {
		return // the timer was restarted while we waited for the mutex
	}
	rf.resetElectionTimer()
	if rf.role != leader && rf.mayStartElection() {
		rf.startElection()
	}
	rf.maybeStepDown() // 4E
}

// startElection makes this server a candidate and requests votes. The caller must
// hold rf.mu, and has just restarted the election timer. (Raft §5.2)
func (rf *Raft) startElection() {
	rf.setRole(candidate)
	rf.currentTerm++
	rf.votedFor = rf.id
	rf.unsaved = true
	rf.leaderId = raftapi.Nobody // 5A
	rf.votes = map[labrpc.NodeID]bool{rf.id: true}

	// No request can leave before the new term and vote are saved, because each goroutine
	// first waits for the mutex, and our caller saves before unlocking it.
	args := &RequestVoteArgs{
		Term:         rf.currentTerm,
		CandidateId:  rf.id,
		LastLogIndex: rf.log.lastIndex(),
		LastLogTerm:  rf.log.lastTerm(),
	}
	for _, id := range rf.config().servers() {
		if id != rf.id {
			go rf.requestVoteFrom(id, args)
		}
	}
	rf.maybeBecomeLeader() // a single server needs only its own vote
}

// requestVoteFrom asks a server for its vote, and retries until the server replies in this
// term or the election is over. Each attempt has its own goroutine, so that a lost message
// can't delay the next attempt.
func (rf *Raft) requestVoteFrom(id labrpc.NodeID, args *RequestVoteArgs) {
	for rf.needsVote(id, args.Term) {
		go func() {
			var reply RequestVoteReply
			if rf.env.Peers()[id].Call("Raft.RequestVote", args, &reply) {
				rf.handleVoteReply(id, args.Term, &reply)
			}
		}()
		rf.env.Clock().Sleep(rf.options.Heartbeat)
	}
}

// needsVote reports whether this server is still a candidate in term and has no
// reply from server id in that term.
func (rf *Raft) needsVote(id labrpc.NodeID, term raftapi.Term) bool {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	_, answered := rf.votes[id]
	return rf.role == candidate && rf.currentTerm == term && !answered && !rf.killed()
}

// handleVoteReply counts a server's reply to the vote request that was sent in term. A server
// that ignored the request (see hasLiveLeader) may reply with an older term, and is asked again.
func (rf *Raft) handleVoteReply(id labrpc.NodeID, term raftapi.Term, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer rf.saveIfChanged()
	rf.maybeAdoptTerm(reply.Term)
	isForThisElection := rf.currentTerm == term && reply.Term == term
	if rf.role != candidate || !isForThisElection {
		return
	}
	rf.votes[id] = reply.VoteGranted
	rf.maybeBecomeLeader()
}

// maybeBecomeLeader makes this candidate the leader if a majority has voted for it. The
// caller must hold rf.mu.
func (rf *Raft) maybeBecomeLeader() {
	if rf.config().hasQuorum(func(id labrpc.NodeID) bool { return rf.votes[id] }) {
		rf.becomeLeader()
	}
}

// RequestVote handles a vote request from a candidate.
//
// A server must not vote for two candidates in the same term, even if it crashes
// and restarts in between. It must not vote for a candidate whose log is less up
// to date than its own. See Figure 2 of the Raft paper.
func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer rf.saveIfChanged() // before the reply leaves

	// Unlike Figure 2, we ignore a candidate and its term if we lead or have just heard from
	// the leader. This applies in every part, although only 4E and 5C need it. (Raft §6)
	if rf.hasLiveLeader() {
		reply.Term = rf.currentTerm
		return
	}
	rf.maybeAdoptTerm(args.Term)
	reply.Term = rf.currentTerm

	// Step 1: reject a candidate from an earlier term. (Raft §5.1)
	if args.Term < rf.currentTerm {
		return
	}

	// Step 2: vote for one candidate per term, and only if its log isn't behind ours.
	// (Raft §5.2, §5.4.1)
	canVote := rf.votedFor == raftapi.Nobody || rf.votedFor == args.CandidateId
	if !canVote || !rf.candidateIsUpToDate(args.LastLogTerm, args.LastLogIndex) {
		return
	}
	rf.votedFor = args.CandidateId
	rf.unsaved = true
	reply.VoteGranted = true
	rf.resetElectionTimer()
}

// candidateIsUpToDate reports whether a log that ends with the given term and index is at
// least as up to date as this server's log. The caller must hold rf.mu. (Raft §5.4.1)
func (rf *Raft) candidateIsUpToDate(lastTerm raftapi.Term, lastIndex raftapi.Index) bool {
	if lastTerm != rf.log.lastTerm() {
		return lastTerm > rf.log.lastTerm()
	}
	return lastIndex >= rf.log.lastIndex()
}
