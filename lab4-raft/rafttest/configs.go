package rafttest

import (
	"slices"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// savedOn returns the state on a server's disk.
func savedOn(disk *labrpc.Persister) (s raftapi.Saved, err error) {
	data := disk.ReadRaftState()
	if len(data) == 0 {
		return raftapi.Saved{VotedFor: raftapi.Nobody}, nil
	}
	return states.decode(data)
}

// newestConfig returns the newest configuration in a saved state, in the log or in the snapshot. Nil
// means the first configuration.
func newestConfig(s raftapi.Saved) *raftapi.Config {
	for _, e := range slices.Backward(s.Log) {
		if e.Config != nil && e.Index > s.LastIncludedIndex {
			return e.Config
		}
	}
	return s.Config
}

// ConfigOn returns the newest configuration on a server's disk. If there is none, or the disk has
// another format, it returns the first configuration, which consists of these servers.
func ConfigOn(disk *labrpc.Persister, first []labrpc.NodeID) raftapi.Config {
	if s, err := savedOn(disk); err == nil {
		if c := newestConfig(s); c != nil && len(c.Old) > 0 {
			return *c
		}
	}
	return raftapi.Config{Old: first}
}

// HasMajority reports whether a majority of Old is present and, if New is not empty, a majority of
// New.
func HasMajority(config raftapi.Config, present func(labrpc.NodeID) bool) bool {
	return quorumIndex(&config, func(p labrpc.NodeID) raftapi.Index {
		if present(p) {
			return 1
		}
		return 0
	}) == 1
}
