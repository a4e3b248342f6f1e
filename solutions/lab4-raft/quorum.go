package raft

import (
	"slices"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// A configuration lists the servers that take part in decisions. Normally they are all in
// Old, and a quorum is simply a majority of them. During a membership change (4E), a quorum
// also needs a majority of New. (Raft §6)
type configuration raftapi.Config

// config returns the newest configuration in the log, committed or not. Without 4E, that is
// always Options.Servers. The caller must hold rf.mu.
func (rf *Raft) config() configuration {
	return configuration(*rf.log.at(max(rf.log.configIndex, rf.log.lastIncluded.Index)).Config)
}

// isJoint reports whether c is the paper's C_old,new.
func (c configuration) isJoint() bool { return len(c.New) > 0 }

// servers returns the servers of the configuration, each once.
func (c configuration) servers() []labrpc.NodeID {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(c.Old, c.New))))
}

// hasQuorum reports whether the servers that agree form a quorum.
func (c configuration) hasQuorum(agrees func(labrpc.NodeID) bool) bool {
	if c.isJoint() {
		return hasMajority(c.Old, agrees) && hasMajority(c.New, agrees)
	}
	return hasMajority(c.Old, agrees)
}

// hasMajority reports whether more than half of the servers agree.
func hasMajority(servers []labrpc.NodeID, agrees func(labrpc.NodeID) bool) bool {
	count := 0
	for _, id := range servers {
		if agrees(id) {
			count++
		}
	}
	return count >= majoritySize(servers)
}

// quorumIndex returns the largest log index that a quorum has stored.
func (c configuration) quorumIndex(matchIndex func(labrpc.NodeID) raftapi.Index) raftapi.Index {
	if c.isJoint() {
		return min(majorityIndex(c.Old, matchIndex), majorityIndex(c.New, matchIndex))
	}
	return majorityIndex(c.Old, matchIndex)
}

// majorityIndex returns the largest log index that a majority of the servers has stored, or
// 0 if there are no servers. For example, the indexes 2, 3, 5, 7 and 7 give 5.
func majorityIndex(servers []labrpc.NodeID, matchIndex func(labrpc.NodeID) raftapi.Index) raftapi.Index {
	if len(servers) == 0 {
		return 0
	}
	var indexes []raftapi.Index
	for _, id := range servers {
		indexes = append(indexes, matchIndex(id))
	}
	slices.Sort(indexes)
	return indexes[len(indexes)-majoritySize(servers)]
}

func majoritySize(servers []labrpc.NodeID) int { return len(servers)/2 + 1 }
