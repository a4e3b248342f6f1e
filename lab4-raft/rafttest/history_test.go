package rafttest_test

import (
	"bytes"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labgob"
	"distlabs/labgob/wire"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

const ms = time.Millisecond

// The messages and the disk, by short names.
type (
	vote    = raftapi.RequestVoteArgs
	voted   = raftapi.RequestVoteReply
	appends = raftapi.AppendEntriesArgs
	added   = raftapi.AppendEntriesReply
	install = raftapi.InstallSnapshotArgs
	taken   = raftapi.InstallSnapshotReply
	saved   = raftapi.Saved
	config  = raftapi.Config
)

// news is a message of a method that is not in package raftapi.
type news struct{ Committed int }

// A history is a sequence of events that a test creates by hand. Its servers are
// numbered from 0.
type history struct {
	t         testing.TB
	log       *trace.Log
	now       time.Duration
	violation error
	calls     int64
	lives     map[int]int
	writes    map[int]int64
	disks     map[int]*saved // the last saved state of each server
}

// violatedRule returns the rule that a history violates, or "".
func violatedRule(t *testing.T, o rafttest.CheckerOptions, f func(s *history)) string {
	if b := violationOf(t, o, f); b != nil {
		return b.Rule
	}
	return ""
}

// violationOf returns the first violation in a history, or nil.
func violationOf(t *testing.T, o rafttest.CheckerOptions, f func(s *history)) *trace.RuleError {
	s := newHistory(t, trace.NewLog(trace.Header{}, trace.Options{}), o.Machines)
	s.log.Watch(rafttest.NewCheckers(o)...)
	f(s)
	if s.violation == nil {
		return nil
	}
	var b *trace.RuleError
	require.True(t, errors.As(s.violation, &b), "a checker must return a RuleError: %v", s.violation)
	require.NotEmpty(t, b.Why)
	require.NotEmpty(t, b.Nodes)
	require.NotEmpty(t, b.Evidence)
	t.Log(b)
	return b
}

// newHistory returns an empty history for the given number of servers.
func newHistory(t testing.TB, log *trace.Log, machines int) *history {
	s := &history{t: t, log: log, lives: make(map[int]int), writes: make(map[int]int64), disks: make(map[int]*saved)}
	for p := range machines {
		s.lives[p] = 1
		s.disks[p] = &saved{VotedFor: raftapi.Nobody}
	}
	return s
}

// three are servers 0, 1 and 2.
var three = rafttest.CheckerOptions{Servers: nodes(0, 1, 2), Machines: 3}

// five are servers 0 to 4.
var five = rafttest.CheckerOptions{Servers: nodes(0, 1, 2, 3, 4), Machines: 5}

func nodes(p ...labrpc.NodeID) []labrpc.NodeID { return p }

// A testCase is a history and the rule that it violates, or "".
type testCase struct {
	name   string
	events func(s *history)
	rule   string
}

// check runs test cases with the given servers.
func check(t *testing.T, o rafttest.CheckerOptions, cases []testCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			require.Equal(t, c.rule, violatedRule(t, o, c.events))
		})
	}
}

func (s *history) add(e trace.Event) int64 {
	e.At = s.now
	if e.Life == 0 && e.Node >= 0 {
		e.Life = s.lives[e.Node]
	}
	id, err := s.log.Add(e)
	s.violation = err
	return id
}

// after advances the time.
func (s *history) after(d time.Duration) { s.now += d }

// crash crashes a server. The next save continues from the last saved state, even
// if it was not durable.
func (s *history) crash(p int) { s.add(trace.Event{Kind: trace.Crash, Node: p}) }

func (s *history) restart(p int) {
	s.lives[p]++
	s.add(trace.Event{Kind: trace.Restart, Node: p})
}

// A call is a request in a history.
type call struct {
	trace.Event
	answer trace.Event
}

// request sends a request.
func (s *history) request(from, to int, args any) *call {
	method := "Raft.AppendEntries"
	switch args.(type) {
	case vote:
		method = "Raft.RequestVote"
	case install:
		method = "Raft.InstallSnapshot"
	case news:
		method = "Raft.News"
	}
	m, err := wire.Marshal(args)
	require.NoError(s.t, err)
	s.calls++
	c := &call{Event: trace.Event{
		Kind:    trace.Send,
		Node:    from,
		From:    from,
		To:      to,
		Call:    s.calls,
		Method:  method,
		Payload: m,
	}}
	c.ID = s.add(c.Event)
	return c
}

// deliver delivers a request, possibly as a duplicate.
func (s *history) deliver(c *call) {
	s.add(trace.Event{
		Kind:   trace.Deliver,
		Node:   c.To,
		From:   c.From,
		To:     c.To,
		Call:   c.Call,
		Method: c.Method,
		Cause:  c.ID,
	})
}

// reply sends a reply.
func (s *history) reply(c *call, reply any) {
	m, err := wire.Marshal(reply)
	require.NoError(s.t, err)
	c.answer = trace.Event{
		Kind:    trace.Send,
		Node:    c.To,
		From:    c.To,
		To:      c.From,
		Call:    c.Call,
		Method:  c.Method,
		Reply:   true,
		Payload: m,
	}
	c.answer.ID = s.add(c.answer)
}

// deliverReply delivers a reply.
func (s *history) deliverReply(c *call) {
	s.add(trace.Event{
		Kind:   trace.Deliver,
		Node:   c.From,
		From:   c.To,
		To:     c.From,
		Call:   c.Call,
		Method: c.Method,
		Reply:  true,
		Cause:  c.answer.ID,
	})
}

// exchange delivers a request and its reply. In between it calls do for the
// actions of the receiver.
func (s *history) exchange(from, to int, args, reply any, do func()) {
	c := s.request(from, to, args)
	s.deliver(c)
	if do != nil {
		do()
	}
	s.reply(c, reply)
	s.deliverReply(c)
}

// save changes the state of a server and saves it.
func (s *history) save(p int, change func(d *saved)) { s.write(p, "", change) }

// cache is like save, but the state becomes durable only with a call of durable.
func (s *history) cache(p int, change func(d *saved)) int64 { return s.write(p, trace.Cached, change) }

// durable completes a write.
func (s *history) durable(p int, number int64) {
	s.add(trace.Event{Kind: trace.Durable, Node: p, N: number})
}

func (s *history) write(p int, value string, change func(d *saved)) int64 {
	d := s.disks[p]
	change(d)
	var snapshot []byte
	if d.LastIncludedIndex > 0 {
		snapshot = []byte{byte(d.LastIncludedIndex)}
	}
	s.saveBytes(p, value, s.state(p), snapshot)
	return s.writes[p]
}

// saveBytes saves the given bytes.
func (s *history) saveBytes(p int, value string, state, snapshot []byte) {
	s.writes[p]++
	s.add(trace.Event{Kind: trace.Save, Node: p, N: s.writes[p], Value: value, Payload: disk{state, snapshot}})
}

// A disk is the payload of a Save.
type disk struct{ state, snapshot []byte }

func (d disk) State() []byte       { return d.state }
func (d disk) Snapshot() []byte    { return d.snapshot }
func (d disk) Text(int) string     { return "" }
func (d disk) Unmarshal(any) error { return errors.New("bytes") }

// applies makes a service execute a command.
func (s *history) applies(p, index int, command any) {
	m, err := wire.Marshal(command)
	require.NoError(s.t, err)
	s.add(trace.Event{Kind: trace.Apply, Node: p, N: int64(index), Payload: m})
}

// restores makes a service receive a snapshot.
func (s *history) restores(p, index int) {
	s.add(trace.Event{Kind: trace.Apply, Node: p, N: int64(index), Text: "snapshot"})
}

// entries returns log entries from index on with these terms. The command of an
// entry depends on its index and term.
func entries(index int, terms ...int) (out []raftapi.Entry) {
	for _, term := range terms {
		out = append(out, raftapi.Entry{Index: index, Term: term, Command: rafttest.Command(index, term)})
		index++
	}
	return out
}

// Actions that occur in most histories.

// runs makes a server a candidate of a term and saves its vote.
func (s *history) runs(p, term int) {
	s.save(p, func(d *saved) { d.CurrentTerm, d.VotedFor = term, labrpc.NodeID(p) })
}

// last returns the index and term of the last entry that a server has saved.
func (s *history) last(p int) (index, term int) {
	d := s.disks[p]
	if n := len(d.Log); n > 0 {
		return d.Log[n-1].Index, d.Log[n-1].Term
	}
	return d.LastIncludedIndex, d.LastIncludedTerm
}

// ballot returns the vote request of a candidate.
func (s *history) ballot(p, term int) vote {
	index, last := s.last(p)
	return vote{Term: term, CandidateId: labrpc.NodeID(p), LastLogIndex: index, LastLogTerm: last}
}

// votes saves the vote of a server for a candidate.
func (s *history) votes(p, candidate, term int) {
	s.save(p, func(d *saved) { d.CurrentTerm, d.VotedFor = term, labrpc.NodeID(candidate) })
}

// elects makes a server win the votes of others.
func (s *history) elects(p, term int, voters ...int) {
	s.runs(p, term)
	for _, q := range voters {
		s.exchange(p, q, s.ballot(p, term), voted{Term: term, VoteGranted: true}, func() { s.votes(q, p, term) })
	}
}

// appendsOwn makes a leader save new entries with these terms.
func (s *history) appendsOwn(p int, terms ...int) {
	index, _ := s.last(p)
	s.save(p, func(d *saved) { d.Log = append(d.Log, entries(index+1, terms...)...) })
}

// from returns the AppendEntries with which a leader sends the entries from index
// to last.
func (s *history) from(p, index, last, commit int) appends {
	d := s.disks[p]
	a := appends{Term: d.CurrentTerm, LeaderId: labrpc.NodeID(p), PrevLogIndex: index - 1, LeaderCommit: commit}
	if index-1 == d.LastIncludedIndex {
		a.PrevLogTerm = d.LastIncludedTerm
	}
	for _, e := range d.Log {
		switch {
		case e.Index == index-1:
			a.PrevLogTerm = e.Term
		case e.Index >= index && e.Index <= last:
			a.Entries = append(a.Entries, e)
		}
	}
	return a
}

// takes saves the entries of an AppendEntries on a server.
func (s *history) takes(p int, a appends) {
	s.save(p, func(d *saved) {
		if d.CurrentTerm != a.Term {
			d.CurrentTerm, d.VotedFor = a.Term, raftapi.Nobody
		}
		for _, e := range a.Entries {
			switch n := e.Index - d.LastIncludedIndex - 1; {
			case n < len(d.Log) && d.Log[n].Term != e.Term:
				d.Log = append(d.Log[:n:n], e)
			case n == len(d.Log):
				d.Log = append(d.Log, e)
			}
		}
	})
}

// replicates sends entries of a leader to other servers, which save and
// acknowledge them.
func (s *history) replicates(p, index, last, commit int, to ...int) {
	for _, q := range to {
		a := s.from(p, index, last, commit)
		s.exchange(p, q, a, added{Term: a.Term, Success: true}, func() { s.takes(q, a) })
	}
}

// state returns the current state of a server as it would be saved.
func (s *history) state(p int) []byte {
	var b bytes.Buffer
	require.NoError(s.t, labgob.NewEncoder(&b).Encode(s.disks[p]))
	return b.Bytes()
}
