package rafttest

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labgob"
	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/trace"
)

func valuesOf(states []explore.State) map[string]string {
	values := make(map[string]string)
	for _, s := range states {
		values[s.Key] = s.Value
	}
	return values
}

// A server that need not save its log is not said to have an empty one.
func TestALogThatIsNotSavedIsNotEmpty(t *testing.T) {
	options := CheckerOptions{Servers: []labrpc.NodeID{0}, Machines: 1}
	require.Equal(t, "empty", valuesOf(NewObserver(options).Read(0, nil, false))["log"])
	options.Volatile = true
	o := NewObserver(options)
	require.Contains(t, valuesOf(o.Read(0, nil, false))["log"], "not read")
	o.view.ignoreDisks()
	require.Contains(t, valuesOf(o.Read(0, nil, false))["log"], "not read")
}

// A savedBytes is the payload of a Save.
type savedBytes []byte

func (b savedBytes) State() []byte       { return b }
func (b savedBytes) Snapshot() []byte    { return nil }
func (b savedBytes) Text(int) string     { return "" }
func (b savedBytes) Unmarshal(any) error { return errors.ErrUnsupported }

func TestALongLogIsDecodedOnlyWhenItIsNeeded(t *testing.T) {
	o := NewObserver(CheckerOptions{Servers: []labrpc.NodeID{0}, Machines: 1})
	o.SkipsLongLogs = true
	save := func(entries int, kind string) {
		var state bytes.Buffer
		log := Log(slices.Repeat([]raftapi.Term{1}, entries)...)
		require.NoError(t, labgob.NewEncoder(&state).Encode(raftapi.Saved{CurrentTerm: 1, Log: log}))
		e := trace.Event{Kind: trace.Save, ID: 1, N: int64(entries), Value: kind, Payload: savedBytes(state.Bytes())}
		require.NoError(t, o.Observe(&e))
	}
	save(2, "")
	require.Equal(t, "terms 1 1", valuesOf(o.States()[0])["log"])
	save(2000, "")
	require.Contains(t, valuesOf(o.States()[0])["log"], "not read")
	require.Equal(t, "2000 of term 1", valuesOf(o.Read(0, reporter{}, false))["last entry"])
	save(2001, "")
	save(2002, trace.Cached)
	require.NoError(t, o.Observe(&trace.Event{Kind: trace.Crash}))
	require.Equal(t, "2001 of term 1", valuesOf(o.LastStates()[0])["last entry"])
}

func TestTheTextOfALog(t *testing.T) {
	at := func(i raftapi.Index) (raftapi.Term, []string) { return 1 + i/14, nil }
	text := func(base, last raftapi.Index, isLast bool) string {
		return ShownLog{Base: base, Last: last, At: at}.State(isLast).Value
	}
	require.Equal(t, "empty", text(0, 0, false))
	require.Equal(t, "term 1", text(0, 1, false))
	require.Equal(t, "snapshot up to 2", text(2, 2, false))
	require.Equal(t, "snapshot up to 12, terms 1 2", text(12, 14, false))
	require.Equal(t, "entries up to 14, terms … 1 1 1 1 1 1 1 1 1 1 1 2", text(0, 14, false))
	require.Equal(t, "terms 1 1 1 1 1 1 1 1 1 1 1 1 1 2", text(0, 14, true))
}

func TestTheLogIsFoundInMemory(t *testing.T) {
	type own struct {
		term int
		op   any
	}
	type state struct{ entries map[int]*own }
	type withPlaceholder struct {
		raftapi.Raft
		logToSend, log []raftapi.Entry
	}
	type nested struct {
		raftapi.Raft
		state   *state
		toApply []raftapi.ApplyMsg
	}
	type withSpare struct {
		raftapi.Raft
		log struct{ old, entries []own }
	}
	spare := new(withSpare)
	spare.log.entries = []own{{1, "a"}, {term: 3}}
	type unclear struct {
		raftapi.Raft
		a, b []raftapi.Entry
	}
	for field, rf := range map[string]raftapi.Raft{
		"log":           &withPlaceholder{logToSend: nil, log: []raftapi.Entry{{}, {Term: 1, Command: "a"}, {Term: 3}}},
		"log.entries":   spare,
		"state.entries": &nested{toApply: nil, state: &state{map[int]*own{2: {term: 3}, 1: {1, "a"}}}},
	} {
		state, _ := logInMemory(rf, false)
		require.Equal(t, "terms 1 3", state.Value)
		require.JSONEq(t, `{"base": 0, "from": 0, "terms": [1, 3], "commands": [["a"], null]}`, state.Data)
		require.Equal(t, "your field "+field, state.Source)
	}
	_, isFound := logInMemory(&unclear{a: nil, b: nil}, false)
	require.False(t, isFound)
}

// A reporter is a server that has only GetState.
type reporter struct {
	raftapi.Raft
	leads bool
}

func (r reporter) GetState() (raftapi.Term, bool) { return 2, r.leads }

func TestGetStateCorrectsTheRole(t *testing.T) {
	o := NewObserver(CheckerOptions{Servers: []labrpc.NodeID{0}, Machines: 1})
	m := o.view.servers[0]
	m.term, m.ballots[1] = 1, new(ballot)
	role := func(leads bool) explore.State { return o.Read(0, reporter{leads: leads}, false)[0] }
	require.Equal(t, explore.State{Key: "role", Value: "leader"}, role(true))
	require.Equal(t, explore.State{Key: "role", Value: "candidate", Source: explore.Inferred}, role(false))
	m.leads = &leadership{term: 1}
	require.Equal(t, explore.State{Key: "role", Value: "follower", Source: explore.Inferred}, role(false))
	require.Contains(t, o.Read(0, reporter{}, false), explore.State{Key: "term", Value: "2"})
}

func TestAScriptedServerHasTheLogThatItClaims(t *testing.T) {
	o := NewObserver(CheckerOptions{Servers: []labrpc.NodeID{0, 1}, Machines: 2, Played: []labrpc.NodeID{1}})
	sends := func(r request) map[string]string {
		r.from = 1
		o.view.sentRequest = &r
		o.noteClaim(nil)
		return valuesOf(o.Read(1, nil, false))
	}
	require.Empty(t, o.Read(1, nil, false))
	got := sends(request{kind: voteRequest, term: 4, index: 3, indexOf: 2})
	require.Equal(t, []string{"candidate", "4", "terms 0 0 2"}, []string{got["role"], got["term"], got["log"]})
	got = sends(request{kind: appendRequest, term: 4, index: 3, indexOf: 2, entries: []entry{{term: 4}}})
	require.Equal(t, []string{"leader", "terms 0 0 2 4"}, []string{got["role"], got["log"]})
	require.Equal(t, "snapshot up to 9", sends(request{kind: installRequest, term: 5, index: 9, indexOf: 4})["log"])
}
