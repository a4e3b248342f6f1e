package raft

import (
	"slices"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// A change of the configuration has three steps: the leader brings the new servers up
// to date (rf.catchUp is not nil), commits C_old,new, and commits C_new. A new leader
// finds the last two steps in its log and continues. The first step is lost with the
// old leader, and ChangeServers must be called again. (Raft §6)

// A catchUp describes new servers that are being brought up to date. This happens
// in rounds: in each round they receive the entries that the log had when the
// round began. When a round takes no longer than an election timeout, the servers
// are close enough. (Ongaro's dissertation, §4.2.1)
type catchUp struct {
	servers []labrpc.NodeID
	until   time.Time     // after this, the next call of ChangeServers gives up
	goal    raftapi.Index // the last entry of the current round
	began   time.Time     // when the current round began
}

// mayStartElection reports whether this server may start an election: it is in the newest
// configuration, or this configuration may still be replaced by an older one. The
// caller must hold rf.mu.
func (rf *Raft) mayStartElection() bool {
	return slices.Contains(rf.config().servers(), rf.id) || rf.log.configIndex > rf.commitIndex
}

// hasLiveLeader reports whether this server leads or has heard from a leader within the
// smallest election timeout. Such a server ignores vote requests, because a removed server
// gets no heartbeats and would keep deposing the leader with its elections. Leases (5C) rely
// on this too. The caller must hold rf.mu. (Raft §6)
func (rf *Raft) hasLiveLeader() bool {
	return rf.role == leader || rf.env.Clock().Now().Sub(rf.lastHeard) < rf.options.ElectionMin
}

// recordLiveLeader notes that the leader has just sent a request. The caller must hold rf.mu.
func (rf *Raft) recordLiveLeader(id labrpc.NodeID) {
	rf.leaderId = id
	rf.lastHeard = rf.env.Clock().Now()
}

// stepDownTimeouts is how long a leader carries on without a quorum, in multiples of ElectionMax.
// A real system would wait for about one. We wait much longer because lab 5's tests run on this
// Raft, and they can expose a stale read only while a replaced leader still believes that it leads.
const stepDownTimeouts = 20

// maybeStepDown makes this server a follower if it leads but hasn't heard from a quorum for a long
// time. hasLiveLeader makes this necessary: such a leader can't commit, but the followers that it
// still reaches ignore candidates, so the others may be too few to replace it. The caller must
// hold rf.mu. (Ongaro's dissertation, §6.2)
func (rf *Raft) maybeStepDown() {
	isInContact := func(id labrpc.NodeID) bool {
		p := rf.progress[id]
		return id == rf.id || p != nil && time.Since(p.silentSince) < stepDownTimeouts*rf.options.ElectionMax
	}
	if rf.role == leader && !rf.config().hasQuorum(isInContact) {
		rf.becomeFollower()
	}
}

// ChangeServers requests that the configuration consist of exactly these servers.
// It returns immediately. The caller repeats the call until the result is Done.
//
// The result is NotLeader if this server is not the leader. It is Refused while
// another change is in progress, and if servers is empty or contains a number that
// is not a peer. See §6 of the Raft paper.
func (rf *Raft) ChangeServers(servers []labrpc.NodeID) raftapi.Change {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer rf.saveIfChanged()
	if rf.role != leader || rf.killed() {
		return raftapi.NotLeader
	}
	servers = slices.Compact(slices.Sorted(slices.Values(servers)))
	if len(servers) == 0 || servers[0] < 0 || int(servers[len(servers)-1]) >= len(rf.env.Peers()) {
		return raftapi.Refused
	}
	if rf.catchUp != nil && time.Now().After(rf.catchUp.until) {
		rf.abandonCatchUp()
		rf.updateFollowers()
	}
	config, committed := rf.config(), rf.log.configIndex <= rf.commitIndex
	same := func(other []labrpc.NodeID) bool { return slices.Equal(servers, slices.Sorted(slices.Values(other))) }
	switch {
	case rf.catchUp != nil && same(rf.catchUp.servers),
		config.isJoint() && same(config.New),
		!config.isJoint() && !committed && same(config.Old):
		return raftapi.UnderWay
	case rf.catchUp != nil || config.isJoint() || !committed:
		return raftapi.Refused
	case same(config.Old):
		return raftapi.Done
	}
	rf.catchUp = &catchUp{
		servers: servers,
		until:   time.Now().Add(10 * rf.options.ElectionMax),
		goal:    rf.log.lastIndex(),
		began:   time.Now(),
	}
	rf.updateFollowers()
	rf.maybeAppendJointConfig()
	return raftapi.UnderWay
}

// abandonCatchUp forgets a change that hasn't reached the log. The caller must hold rf.mu.
func (rf *Raft) abandonCatchUp() { rf.catchUp = nil }

// maybeAppendJointConfig appends C_old,new if the new servers are up to date. If their last
// round took too long, it starts another round instead. The caller must hold rf.mu.
func (rf *Raft) maybeAppendJointConfig() {
	c := rf.catchUp
	if c == nil {
		return
	}
	members := rf.config().servers()
	for _, id := range c.servers {
		if !slices.Contains(members, id) && rf.progress[id].matchIndex < c.goal {
			return
		}
	}
	if last := rf.log.lastIndex(); c.goal < last && time.Since(c.began) > rf.options.ElectionMin {
		c.goal, c.began = last, time.Now()
		return
	}
	rf.catchUp = nil
	rf.appendAsLeader(Entry{Config: &raftapi.Config{Old: rf.config().Old, New: c.servers}})
}

// continueConfigChange takes the next step once the newest configuration is committed:
// C_old,new is followed by C_new, and a leader that isn't in C_new steps down. The caller
// must hold rf.mu.
func (rf *Raft) continueConfigChange() {
	config := rf.config()
	switch {
	case rf.log.configIndex > rf.commitIndex: // not committed yet
	case config.isJoint():
		rf.appendAsLeader(Entry{Config: &raftapi.Config{Old: config.New}})
	case !slices.Contains(config.Old, rf.id):
		rf.becomeFollower()
	}
}

// takeOverConfigChange lets a new leader finish the change that it finds in its log. The caller
// must hold rf.mu.
func (rf *Raft) takeOverConfigChange() {
	if rf.log.configIndex > rf.commitIndex {
		// A change of servers is under way, and can only be committed with an
		// entry of this term. (Raft §5.4.2)
		rf.appendAsLeader(Entry{})
	} else {
		rf.continueConfigChange() // C_old,new may be committed, with C_new still to append
	}
}

// maybeUpdateFollowers updates the followers if the leader has just appended a configuration,
// which takes effect before it is committed. The caller must hold rf.mu.
func (rf *Raft) maybeUpdateFollowers(appended Entry) {
	if appended.Config != nil {
		rf.updateFollowers()
	}
}

// updateFollowers starts and stops replication, so that this leader replicates to
// the servers of the newest configuration and to those that are to be added. The
// caller must hold rf.mu.
func (rf *Raft) updateFollowers() {
	servers := rf.config().servers()
	if rf.catchUp != nil {
		servers = append(servers, rf.catchUp.servers...)
	}
	for id := range rf.progress {
		if !slices.Contains(servers, id) {
			delete(rf.progress, id)
			rf.reads.forget(id) // 5C
		}
	}
	for _, id := range servers {
		if id != rf.id && rf.progress[id] == nil {
			rf.startReplication(id)
		}
	}
}
