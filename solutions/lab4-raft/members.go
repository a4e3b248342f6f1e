package raft

import (
	"slices"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// A change of the configuration has three steps: the leader brings the new servers up
// to date (rf.change is not nil), commits C_old,new, and commits C_new. A new leader
// finds the last two steps in its log and continues. The first step is lost with the
// old leader, and ChangeServers must be called again. (Raft §6)

// A change describes new servers that are being brought up to date. This happens
// in rounds: in each round they receive the entries that the log had when the
// round began. When a round takes no longer than an election timeout, the servers
// are close enough. (Ongaro's dissertation, §4.2.1)
type change struct {
	servers []labrpc.NodeID
	until   time.Time     // when the leader gives up
	goal    raftapi.Index // the last entry of the current round
	began   time.Time     // when the current round began
}

// config returns the newest configuration in the log, committed or not. The caller
// must hold rf.mu.
func (rf *Raft) config() quorums {
	return quorums(*rf.log.at(max(rf.log.config, rf.log.start.Index)).Config)
}

// mayLead reports whether this server may start an election: it is in the newest
// configuration, or this configuration may still be replaced by an older one. The
// caller must hold rf.mu.
func (rf *Raft) mayLead() bool {
	return slices.Contains(rf.config().servers(), rf.id) || rf.log.config > rf.commitIndex
}

// ChangeServers requests that the configuration consist of exactly these servers.
// It returns immediately. The caller repeats the call until the result is Done.
//
// The result is NotLeader if this server is not the leader. It is Refused while
// another change is in progress, and if servers is empty or contains a number that
// is not a peer. See §6 of the Raft paper.
func (rf *Raft) ChangeServers(servers []labrpc.NodeID) raftapi.Change {
	rf.lock()
	defer rf.unlock()
	if rf.role != leader || rf.killed() {
		return raftapi.NotLeader
	}
	servers = slices.Compact(slices.Sorted(slices.Values(servers)))
	if len(servers) == 0 || servers[0] < 0 || int(servers[len(servers)-1]) >= len(rf.env.Peers()) {
		return raftapi.Refused
	}
	if rf.change != nil && time.Now().After(rf.change.until) {
		rf.change = nil
		rf.updateFollowers()
	}
	config, committed := rf.config(), rf.log.config <= rf.commitIndex
	same := func(other []labrpc.NodeID) bool { return slices.Equal(servers, slices.Sorted(slices.Values(other))) }
	switch {
	case rf.change != nil && same(rf.change.servers),
		len(config.New) > 0 && same(config.New),
		len(config.New) == 0 && !committed && same(config.Old):
		return raftapi.UnderWay
	case rf.change != nil || len(config.New) > 0 || !committed:
		return raftapi.Refused
	case same(config.Old):
		return raftapi.Done
	}
	rf.change = &change{
		servers: servers,
		until:   time.Now().Add(10 * rf.options.ElectionMax),
		goal:    rf.log.last(),
		began:   time.Now(),
	}
	rf.updateFollowers()
	rf.caughtUp()
	return raftapi.UnderWay
}

// caughtUp appends C_old,new if the new servers are up to date. The caller must
// hold rf.mu.
func (rf *Raft) caughtUp() {
	c := rf.change
	if c == nil {
		return
	}
	members := rf.config().servers()
	for _, p := range c.servers {
		if !slices.Contains(members, p) && rf.progress[p].match < c.goal {
			return
		}
	}
	if last := rf.log.last(); c.goal < last && time.Since(c.began) > rf.options.ElectionMin {
		c.goal, c.began = last, time.Now()
		return
	}
	rf.change = nil
	rf.appendAsLeader(Entry{Config: &raftapi.Config{Old: rf.config().Old, New: c.servers}})
}

// afterCommit continues a change after a configuration has been committed. The
// caller must hold rf.mu.
func (rf *Raft) afterCommit() {
	config := rf.config()
	switch {
	case rf.log.config > rf.commitIndex:
	case len(config.New) > 0:
		rf.appendAsLeader(Entry{Config: &raftapi.Config{Old: config.New}})
	case !slices.Contains(config.Old, rf.id):
		rf.stepDown()
	}
}

// updateFollowers starts and stops replication, so that this leader replicates to
// the servers of the newest configuration and to those that are to be added. The
// caller must hold rf.mu.
func (rf *Raft) updateFollowers() {
	servers := rf.config().servers()
	if rf.change != nil {
		servers = append(servers, rf.change.servers...)
	}
	for p := range rf.progress {
		if !slices.Contains(servers, p) {
			delete(rf.progress, p)
		}
	}
	for _, p := range servers {
		if p != rf.id && rf.progress[p] == nil {
			q := &progress{next: rf.log.last() + 1, wake: make(chan struct{}, 1)}
			rf.progress[p] = q
			go rf.replicate(p, q, rf.term)
		}
	}
}

// quorums is a configuration that decides whether enough servers agree: a majority
// of Old and, if New is not empty, a majority of New.
type quorums raftapi.Config

// servers returns the servers of the configuration, each once.
func (c quorums) servers() []labrpc.NodeID {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(c.Old, c.New))))
}

// agreed reports whether the servers for which yes returns true are enough for a
// decision.
func (c quorums) agreed(yes func(labrpc.NodeID) bool) bool {
	return c.quorumIndex(func(p labrpc.NodeID) raftapi.Index {
		if yes(p) {
			return 1
		}
		return 0
	}) == 1
}

// quorumIndex returns the largest index that enough servers have reached.
func (c quorums) quorumIndex(reached func(labrpc.NodeID) raftapi.Index) raftapi.Index {
	n := majorityIndex(c.Old, reached)
	if len(c.New) > 0 {
		n = min(n, majorityIndex(c.New, reached))
	}
	return n
}

// majorityIndex returns the largest index that a majority of the servers has
// reached, or 0 if there are no servers.
func majorityIndex(servers []labrpc.NodeID, reached func(labrpc.NodeID) raftapi.Index) raftapi.Index {
	if len(servers) == 0 {
		return 0
	}
	var all []raftapi.Index
	for _, p := range servers {
		all = append(all, reached(p))
	}
	slices.Sort(all)
	return all[(len(all)-1)/2]
}
