package kvtest

import (
	"slices"
	"strings"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// describeEntry returns the clients' commands in an entry, for comparison with what other servers have received.
func describeEntry(m *raftapi.ApplyMsg) (contents any, text string) {
	commands := commandsIn(m.Command)
	if len(commands) == 0 {
		return nil, "an entry with no client command"
	}
	var texts []string
	for _, c := range commands {
		texts = append(texts, identified(c))
	}
	return commands, strings.Join(texts, " and ")
}

// adviceOnRaft says where to look for a bug in Raft that lab 4's tests can't find, or returns "".
func (c *Cluster) adviceOnRaft() string {
	if slices.ContainsFunc(c.Servers(), func(p labrpc.NodeID) bool { return c.readingsOf(p) != nil }) {
		return "Only lab 5's tests call ReadIndex, so start there: its no-op must be saved and replicated like any other entry."
	}
	return ""
}
