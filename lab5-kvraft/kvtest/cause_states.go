package kvtest

import (
	"errors"
	"fmt"
	"slices"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// The functions in this file describe the violations that check_states.go has found.

// orRaft returns the first rule of Raft that the servers below the service have violated before b, or
// else b. The states of two services differ if they received different commands.
func (x *explored) orRaft(b *trace.RuleError) *trace.RuleError {
	if x.o.Groups > 0 {
		return b // the checkers follow one Raft
	}
	checkers := rafttest.NewCheckers(rafttest.CheckerOptions{
		Servers:     x.Servers()[:x.o.Servers],
		Machines:    len(x.Servers()),
		ElectionMax: x.Timeout(),
	})
	for _, e := range x.events {
		for _, checker := range checkers {
			var raft *trace.RuleError
			// The trace does not show what a service receives from its Raft, so each snapshot would violate
			// SnapshotOfApplied.
			if !errors.As(checker.Observe(e), &raft) || raft.Rule == rafttest.SnapshotOfApplied {
				continue
			}
			if raft.Rule == rafttest.MessageIsReadable {
				return b // the Raft has messages of its own
			}
			raft.At = e.At
			raft.Detail = append(raft.Detail, fmt.Sprintf("As a result, the service violated %s: %s", b.Rule, b.Text))
			return raft
		}
	}
	return b
}

func mapNotCopied(
	server labrpc.NodeID, name string, index raftapi.Index, key string, then, now kvapi.Value,
) *trace.RuleError {
	b := Rules.Broken(StateTellsItsIndex,
		"on %s, State returned index %d with key %s = %s. Later commands modified the returned map, "+
			"so the key is now %s. State must return a copy.",
		name, index, keyOn(server, key), about.Value(server, "returned", held(then)),
		about.Value(server, "changed to", held(now))).
		Because("The caller of State reads the map while the server keeps executing commands.")
	b.Nodes = []int{int(server)}
	return b
}

func (c *Cluster) tokenTwice(p labrpc.NodeID, key, token string) *trace.RuleError {
	b := Rules.Broken(ExactlyOnce, "on %s, key %s contains %q twice, but it was only appended once",
		c.journal.name(p), keyOn(p, key), about.Value(p, "twice", token))
	b.Nodes = []int{int(p)}
	b.Mark(inLogs(p, Append(key, token)))
	show(b, c.journal.exchanges(func(x *exchange) bool { return x.command.Value == token }),
		c.proposed(func(p proposal) bool { return p.command.Value == token }))
	return b
}

// changedWithoutCommand describes two states that one incarnation has returned for the same index.
func (c *Cluster) changedWithoutCommand(p labrpc.NodeID, then sight, s kvapi.State) *trace.RuleError {
	key, _ := difference(then.data, s.Data)
	b := Rules.Broken(SameLogSameState,
		"on %s, key %s was %s at %s and is now %s, but the server executed nothing in between: "+
			"State returned index %d both times",
		c.journal.name(p), keyOn(p, key), about.Value(p, "value earlier", held(then.data[key])), trace.Seconds(then.at),
		about.Value(p, "value now", held(s.Data[key])), s.Index)
	b.Nodes = []int{int(p)}
	b.Why = "The state may only change when a command is executed, and the index must change at the same time. " +
		"(package kvapi, State)"
	return b
}

// statesDiffer describes the states that a pair of servers has returned for the same index, with the commands since
// they last had the same state.
func (c *Cluster) statesDiffer(p labrpc.NodeID, then sight, s kvapi.State, pair [2]labrpc.NodeID) *trace.RuleError {
	key, _ := difference(then.data, s.Data)
	before := c.same[pair]
	one, other := c.journal.name(then.server), c.journal.name(p)
	if one == other {
		one, other = one+" before a restart", other+" after it"
	}
	b := Rules.Broken(SameLogSameState, "after index %d, key %s is %s on %s and %s on %s",
		about.Entry(p, s.Index), keyOn(about.EveryNode, key),
		about.Value(then.server, "first value", held(then.data[key])), one,
		about.Value(p, "second value", held(s.Data[key])), other)
	if before > 0 {
		b.Show(nil, "after index %d, both had the same state", before)
	}
	if c.o.KV.MaxState == 0 {
		b.Show(nil, "this test doesn't use snapshots, so the same commands had different effects")
	}
	b.Nodes = slices.Compact([]int{int(pair[0]), int(pair[1])})
	service := c.service(p)
	show(b, nil, c.proposed(func(p proposal) bool {
		return p.service == service && changes(key)(p.command) && p.index > before && p.index <= s.Index
	}))
	return b
}
