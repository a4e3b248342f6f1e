package txntest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab5-kvraft/txnapi"
	"distlabs/labrpc/linear"
	"distlabs/labrpc/trace"
)

// check passes lines to a history, and returns the first violation. "T1 a1* b1" begins a transaction on a client of its
// own, and "T1: a1=T2(-)" returns its result, in which the other keys are empty.
func check(t *testing.T, lines ...string) *violation {
	h := newHistory()
	for i, line := range lines {
		e := &trace.Event{ID: int64(i + 1), At: time.Duration(i), Node: i}
		name, result, isEnd := strings.Cut(line, ":")
		if !isEnd {
			txn, ok := parse(line)
			require.True(t, ok, line)
			h.begin(txn, e)
			continue
		}
		read := make(txnapi.Values)
		for pair := range strings.FieldsSeq(result) {
			key, value, _ := strings.Cut(pair, "=")
			read[key] = value
		}
		e.Node = h.byName[name].began.Node
		if v := h.end(name, read, e); v != nil {
			require.Len(t, lines, i+1, "the violation is reported too early")
			return v
		}
	}
	return nil
}

func TestLegalHistories(t *testing.T) {
	for name, lines := range map[string][]string{
		"one after the other":              {"T1 a1* b1", "T1:", "T2 a1 b1*", "T2: a1=T1(-,-)"},
		"the later call comes first":       {"T1 a1*", "T2 a1*", "T2:", "T1: a1=T2(-)"},
		"an open call takes effect":        {"T1 a1* b1*", "T2 a1 b1", "T2: a1=T1(-,-) b1=T1(-,-)"},
		"an open call takes effect late":   {"T1 a1*", "T2 a1", "T2:", "T3 a1", "T3: a1=T1(-)"},
		"an open call never takes effect":  {"T1 a1*", "T2 a1*", "T2:", "T3 a1", "T3: a1=T2(-)"},
		"a reader misses a concurrent one": {"T1 a1", "T2 a1*", "T2:", "T1:"},
	} {
		require.Nil(t, check(t, lines...), name)
	}
}

func TestCycles(t *testing.T) {
	for name, tc := range map[string]struct {
		lines []string
		edges []string
	}{
		"write skew": {
			[]string{"T1 a1* b1", "T2 a1 b1*", "T1:", "T2:"},
			[]string{"T1 overwrote b1 T2", "T2 overwrote a1 T1"},
		},
		"a lost update": {
			[]string{"T1 a1*", "T2 a1*", "T1:", "T2:"},
			[]string{"T1 overwrote a1 T2", "T2 overwrote a1 T1"},
		},
		"half of an open call": {
			[]string{"T1 a1* b1*", "T2 a1 b1", "T2: a1=T1(-,-)"},
			[]string{"T1 readFrom a1 T2", "T2 overwrote b1 T1"},
		},
		"a stale read": {
			[]string{"T1 a1*", "T1:", "T2 a1", "T2:"},
			[]string{"T1 realTime  T2", "T2 overwrote a1 T1"},
		},
		"a stale read that resembles write skew": {
			[]string{"T1 a1* b1", "T1:", "T2 a1 b1*", "T2:"},
			[]string{"T1 realTime  T2", "T2 overwrote a1 T1"},
		},
		"serializable, but not strictly": {
			[]string{"T1 a1 b1", "T2 a1*", "T2:", "T3 b1*", "T3:", "T1: b1=T3(-)"},
			[]string{"T1 overwrote a1 T2", "T2 realTime  T3", "T3 readFrom b1 T1"},
		},
	} {
		v := check(t, tc.lines...)
		require.NotNil(t, v, name)
		var edges []string
		for _, e := range v.cycle {
			reason := []string{readFrom: "readFrom", overwrote: "overwrote", realTime: "realTime"}[e.reason]
			edges = append(edges, strings.Join([]string{e.from.Name, reason, e.key, e.to.Name}, " "))
		}
		require.ElementsMatch(t, tc.edges, edges, name)
	}
}

func TestImpossibleResults(t *testing.T) {
	for name, tc := range map[string]struct {
		lines []string
		kind  violationKind
	}{
		"no such writer":       {[]string{"T1 a1", "T1: a1=T9(-)"}, invented},
		"written to other key": {[]string{"T1 a1* b1", "T2 b1", "T2: b1=T1(-,-)"}, invented},
		"not a value":          {[]string{"T1 a1*", "T2 a1", "T2: a1=T1"}, invented},
		"named like nobody":    {[]string{"T1 a1", "T1: a1=-"}, invented},
		"no such source":       {[]string{"T1 a1*", "T2 a1", "T2: a1=T1(T9)"}, invented},
		"its own write":        {[]string{"T1 a1*", "T1: a1=T1(-)"}, readOwn},
		"run on its own write": {[]string{"T1 a1*", "T2 a1", "T2: a1=T1(T1)"}, readOwn},
		"two runs":             {[]string{"T1 a1* b1", "T2 b1*", "T1:", "T3 a1", "T3: a1=T1(-,T2)"}, ranTwice},
	} {
		v := check(t, tc.lines...)
		require.NotNil(t, v, name)
		require.Equal(t, tc.kind, v.kind, name)
	}
}

var modelKeys = []string{"a1", "b1", "c1"}

// A modelStore holds the values of modelKeys.
type modelStore [3]string

// model is the whole store as one object, which is linearizable exactly if its transactions are strictly serializable.
var model = linear.Model[modelStore, txnapi.Txn, string]{
	Step: func(s modelStore, t txnapi.Txn) (modelStore, string) {
		read := make(txnapi.Values)
		for _, key := range t.Keys {
			read[key] = s[slices.Index(modelKeys, key)]
		}
		for key, value := range t.Run(read) {
			s[slices.Index(modelKeys, key)] = value
		}
		return s, fmt.Sprint(read)
	},
	ReadOnly: func(t txnapi.Txn, _ string) bool { return len(t.Writes) == 0 },
}

// A lockless store reads and writes one key at a time, so many of its histories are illegal.
type lockless struct {
	values txnapi.Values
	now    time.Duration
	graph  *history
	search *linear.History[modelStore, txnapi.Txn, string]
	found  *violation
}

// steps returns the steps of a transaction, of which the last one is its return.
func (s *lockless) steps(client int, t txnapi.Txn) (all []func()) {
	event := func() *trace.Event {
		s.now++
		return &trace.Event{ID: int64(s.now), At: s.now, Node: client}
	}
	read := make(txnapi.Values)
	var op linear.Op[modelStore, txnapi.Txn, string]
	all = append(all, func() {
		s.graph.begin(t, event())
		op = s.search.Client(client).Begin("store", t)
	})
	for _, key := range t.Keys {
		all = append(all, func() { read[key] = s.values[key] })
	}
	for _, key := range t.Writes {
		all = append(all, func() { s.values[key] = t.Run(read)[key] })
	}
	return append(all, func() {
		e := event()
		op.End(fmt.Sprint(read))
		if s.found == nil {
			s.found = s.graph.end(t.Name, read, e)
		}
	})
}

// Package linear searches for an order, which takes too long for the tests' histories but not for these. The history
// must never reject what linear accepts, and it may miss a violation only if clients have crashed.
func TestHistoryAgreesWithLinear(t *testing.T) {
	const transactions = 7
	verdicts := make(map[linear.Verdict]int)
	for seed := range uint64(600) {
		r, crashes := rand.New(rand.NewPCG(seed, 0)), seed%2 == 1
		s := &lockless{values: make(txnapi.Values), graph: newHistory()}
		s.search = linear.NewHistory(model, func() time.Duration { return s.now })
		var running [][]func()
		for begun := 0; begun < transactions || len(running) > 0; {
			if begun < transactions && (len(running) == 0 || r.IntN(6) == 0) {
				begun++
				txn, _ := parse(fmt.Sprint("T", begun, " ", Random(r, modelKeys...)))
				steps := s.steps(begun, txn)
				if crashes && r.IntN(3) == 0 {
					steps = steps[:len(steps)-1-r.IntN(2)]
				}
				running = append(running, steps)
			}
			i := r.IntN(len(running))
			running[i][0]()
			if running[i] = running[i][1:]; len(running[i]) == 0 {
				running = slices.Delete(running, i, i+1)
			}
		}
		verdict := s.search.Check().Verdict
		verdicts[verdict]++
		if s.found != nil {
			require.Equal(t, linear.Illegal, verdict, "seed %d", seed)
		} else if !crashes {
			require.Equal(t, linear.Legal, verdict, "seed %d", seed)
		}
	}
	require.Greater(t, verdicts[linear.Legal], 100)
	require.Greater(t, verdicts[linear.Illegal], 100)
}
