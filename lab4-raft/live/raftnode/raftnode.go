// Package raftnode connects the student's Raft with package cluster, for the programs of labs 4 and 5.
package raftnode

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labgob/wire"
	"distlabs/labrpc"
	"distlabs/labrpc/cluster"
	"distlabs/labrpc/cluster/control"
	"distlabs/labrpc/trace"
)

// Options returns the options of a Raft that runs as a process. Its election timeouts are longer than in the tests,
// because a process may have to wait for the processor, and longer still if messages are slow: a vote must arrive
// before the next election begins.
func Options(env *labrpc.Env, o cluster.Options) raftapi.Options {
	r := raftapi.DefaultOptions(env)
	r.ElectionMin, r.ElectionMax, r.MaxDrift = 500*time.Millisecond+5*o.Delay, time.Second+10*o.Delay, o.MaxDrift
	r.Heartbeat += o.Delay
	return r
}

// Shows reports whether the page shows a message. There are too many if they are not slow.
func Shows(message trace.Event, o cluster.Options) bool {
	return o.Delay > 0 && strings.HasPrefix(message.Method, "Raft.")
}

// A Node observes the node of this process, for the picture of its log.
type Node struct {
	latest atomic.Pointer[wire.Message] // the last AppendEntries that the node has sent or received
	commit int                          // the largest commit index that one of them has shown; only describe uses it
}

// Watch receives the events of the node's network.
func (n *Node) Watch(e trace.Event) {
	if m, ok := e.Payload.(wire.Message); ok && e.Kind == trace.Send && !e.Reply && e.Method == "Raft.AppendEntries" {
		n.latest.Store(&m)
	}
}

// Server describes the node with its Raft.
func (n *Node) Server(rf interface {
	GetState() (term raftapi.Term, isLeader bool)
}) cluster.Server {
	return cluster.Server{Leads: rf.GetState, Saved: n.describe}
}

// A disk has what the page needs of a saved state. Gob finds the fields by their names.
type disk[Entry any] struct {
	Log               []Entry
	LastIncludedIndex int
	Config            *config
}

type (
	config struct{ Old, New []int }
	entry  struct {
		Index, Term int
		Command     any
		Config      *config
	}
	bare struct { // an entry whose command is skipped
		Index, Term int
		Config      *config
	}
)

// read decodes a saved state. ok is false if the state has another form than raftapi.Saved. If only the
// commands do, they are nil.
func read(state []byte) (s disk[entry], ok bool) {
	if gob.NewDecoder(bytes.NewReader(state)).Decode(&s) == nil {
		return s, true
	}
	var b disk[bare]
	ok = gob.NewDecoder(bytes.NewReader(state)).Decode(&b) == nil
	s = disk[entry]{LastIncludedIndex: b.LastIncludedIndex, Config: b.Config}
	for _, e := range b.Log {
		s.Log = append(s.Log, entry{Index: e.Index, Term: e.Term, Config: e.Config})
	}
	return s, ok
}

// describe describes the log in a saved state. It returns nil if the state has another form than raftapi.Saved.
func (n *Node) describe(state []byte) *control.Saved {
	d, ok := read(state)
	if !ok {
		return nil
	}
	base, last, newest := d.LastIncludedIndex, d.LastIncludedIndex, d.Config
	log := slices.DeleteFunc(d.Log, func(e entry) bool { return e.Index <= base })
	for _, e := range log {
		last = e.Index
		if e.Config != nil {
			newest = e.Config
		}
	}
	s := &control.Saved{
		Value: control.Value{Name: "log", Text: fmt.Sprintf("%d entries", last)},
		Log:   n.end(base, last, log),
	}
	if base > 0 {
		s.Text += fmt.Sprintf(", %d of them in the snapshot", base)
	}
	if newest != nil {
		s.Servers = newest.Old
		if len(newest.New) > 0 { // the change is not complete
			s.Servers, s.Former = newest.New, newest.Old
		}
	}
	return s
}

const (
	mostShown   = 12 // entries of a log
	longestText = 30 // characters of a command
)

// end returns the end of a log after the snapshot up to base.
func (n *Node) end(base, last int, log []entry) *control.Log {
	n.commit = max(n.commit, base, n.committed(log))
	shown := log[max(0, len(log)-mostShown):]
	l := &control.Log{
		Base:     base,
		From:     last - len(shown),
		Terms:    []int{},
		Commands: []string{},
		Commit:   min(n.commit, last),
	}
	for _, e := range shown {
		text := ""
		if e.Config != nil {
			text = "servers"
		} else if e.Command != nil {
			text = fmt.Sprint(e.Command)
		}
		if r := []rune(text); len(r) > longestText {
			text = string(r[:longestText]) + "…"
		}
		l.Terms, l.Commands = append(l.Terms, e.Term), append(l.Commands, text)
	}
	return l
}

// committed returns the index up to which the latest AppendEntries shows that the entries of this log are committed:
// the log has the last entry that the leader assumes or sends there.
func (n *Node) committed(log []entry) int {
	m := n.latest.Load()
	var args raftapi.AppendEntriesArgs
	if m == nil || m.Unmarshal(&args) != nil {
		return 0
	}
	index, term := int(args.PrevLogIndex), int(args.PrevLogTerm)
	for _, e := range args.Entries {
		index, term = int(e.Index), int(e.Term)
	}
	if !slices.ContainsFunc(log, func(e entry) bool { return e.Index == index && e.Term == term }) {
		return 0
	}
	return min(index, int(args.LeaderCommit))
}
