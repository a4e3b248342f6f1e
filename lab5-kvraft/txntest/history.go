package txntest

import (
	"slices"
	"sort"
	"strings"

	"distlabs/lab5-kvraft/txnapi"
	"distlabs/labrpc/trace"
)

// A history checks [StrictlySerializable] whenever a call returns. Each write follows a read of the same key, and each
// value names its writer and what the writer read. So the order of a key's values is known without a search, and a
// violation is a cycle of transactions, each of which must come before the next.
//
// It never rejects a legal history. It can miss a violation only if it involves a call that never returned and whose
// values nobody returned, because that transaction's reads stay unknown.
type history struct {
	byName  map[string]*record
	byBegin []*record
	readers map[version][]*record
}

// A record is what is known about a transaction.
type record struct {
	txnapi.Txn
	began, ended *trace.Event // ended is nil while the call is open
	run          *run         // nil until it has returned, or a result shows one of its writes
}

// A run is an execution of a transaction that a result has revealed.
type run struct {
	sources map[string]string // by key: the writer of the value that it read
	shownBy *record           // the transaction that returned the result
	shownIn string            // the key whose value shows it; "" if it is the transaction's own result
}

// A version is the value of a key that one transaction wrote.
type version struct{ key, writer string }

// An edge says that one transaction must come before another.
type edge struct {
	from, to *record
	reason   reason
	key      string // "" for realTime
}

type reason int

const (
	readFrom  reason = iota // to read what from wrote
	overwrote               // to replaced a value that from read
	realTime                // from returned before to began
)

// A violation is a reason why no order of the transactions explains their results.
type violation struct {
	kind  violationKind
	cycle []edge // for inCycle

	// For the other kinds:
	txn   *record
	key   string
	value string // for invented: the value, or its writer's name if only that is known
	other *run   // for ranTwice: it differs from txn.run in key
}

type violationKind int

const (
	inCycle  violationKind = iota
	invented               // txn read a value of key that nobody wrote to it
	readOwn                // txn read its own write to key
	ranTwice               // the results show two runs of txn
)

func newHistory() *history {
	return &history{byName: make(map[string]*record), readers: make(map[version][]*record)}
}

func (h *history) begin(t txnapi.Txn, e *trace.Event) {
	r := &record{Txn: t, began: e}
	h.byName[t.Name] = r
	h.byBegin = append(h.byBegin, r)
}

// end records that a call has returned these values.
func (h *history) end(name string, read txnapi.Values, e *trace.Event) *violation {
	r := h.byName[name]
	r.ended = e
	own := &run{sources: make(map[string]string), shownBy: r}
	changed := []*record{r}
	for _, key := range r.Keys {
		own.sources[key] = txnapi.Writer(read[key])
		if read[key] == "" {
			continue
		}
		writer := h.writer(key, own.sources[key])
		if writer == r {
			return &violation{kind: readOwn, txn: r, key: key}
		}
		sources := sourcesIn(read[key], writer)
		if sources == nil {
			return &violation{kind: invented, txn: r, key: key, value: read[key]}
		}
		if writer.run == nil {
			changed = append(changed, writer)
		}
		if v := h.learn(writer, &run{sources: sources, shownBy: r, shownIn: key}); v != nil {
			return v
		}
	}
	if v := h.learn(r, own); v != nil {
		return v
	}
	var shortest []edge
	for _, start := range changed { // every new edge touches one of them
		if cycle := h.cycleThrough(start); cycle != nil && (shortest == nil || len(cycle) < len(shortest)) {
			shortest = cycle
		}
	}
	if shortest != nil {
		return &violation{kind: inCycle, cycle: shortest}
	}
	return nil
}

// writer returns the transaction with this name if it has begun and writes the key, or else nil.
func (h *history) writer(key, name string) *record {
	if r := h.byName[name]; r != nil && slices.Contains(r.Writes, key) {
		return r
	}
	return nil
}

// sourcesIn returns what a value's writer read, by key. It returns nil if [txnapi.Txn.Run] can't have produced the value.
func sourcesIn(value string, writer *record) map[string]string {
	_, list, _ := strings.Cut(value, "(")
	list, isClosed := strings.CutSuffix(list, ")")
	names := strings.Split(list, ",")
	if writer == nil || !isClosed || len(names) != len(writer.Keys) {
		return nil
	}
	sources := make(map[string]string)
	for i, key := range writer.Keys {
		sources[key] = names[i]
	}
	return sources
}

// learn records a run of a transaction.
func (h *history) learn(r *record, shown *run) *violation {
	for _, key := range r.Keys {
		switch source := shown.sources[key]; {
		case source == r.Name:
			return &violation{kind: readOwn, txn: r, key: key}
		case source != txnapi.Nobody && h.writer(key, source) == nil:
			return &violation{kind: invented, txn: r, key: key, value: source + "(…)"}
		case r.run != nil && r.run.sources[key] != source:
			return &violation{kind: ranTwice, txn: r, key: key, other: shown}
		}
	}
	if r.run == nil {
		r.run = shown
		for _, key := range r.Keys {
			v := version{key, shown.sources[key]}
			h.readers[v] = append(h.readers[v], r)
		}
	}
	return nil
}

// edges returns the edges that leave a transaction whose run is known. They lead only to such transactions.
//
// If several edges join the same pair, a cycle gets the first. Real time comes before overwriting, because nobody can
// be blamed for missing the write of a transaction that began later.
func (h *history) edges(r *record) (out []edge) {
	for _, key := range r.Writes {
		for _, to := range h.readers[version{key, r.Name}] {
			out = append(out, edge{from: r, to: to, reason: readFrom, key: key})
		}
	}
	out = append(out, h.realTimeEdges(r)...)
	for _, key := range r.Keys {
		for _, to := range h.readers[version{key, r.run.sources[key]}] {
			if to != r && slices.Contains(to.Writes, key) {
				out = append(out, edge{from: r, to: to, reason: overwrote, key: key})
			}
		}
	}
	return out
}

// realTimeEdges returns the edges to the transactions that began after one returned.
func (h *history) realTimeEdges(r *record) (out []edge) {
	if r.ended == nil {
		return nil
	}
	first := sort.Search(len(h.byBegin), func(i int) bool { return h.byBegin[i].began.ID > r.ended.ID })
	for _, to := range h.byBegin[first:] {
		// The events of two nodes at the same instant have no fixed order.
		if to.run != nil && (to.began.At > r.ended.At || to.began.Node == r.ended.Node) {
			out = append(out, edge{from: r, to: to, reason: realTime})
		}
	}
	return out
}

// cycleThrough returns a shortest cycle that begins and ends at a transaction, or nil.
func (h *history) cycleThrough(start *record) []edge {
	reachedBy := make(map[*record]edge)
	for queue := []*record{start}; len(queue) > 0; queue = queue[1:] {
		for _, e := range h.edges(queue[0]) {
			if e.to == start {
				cycle := []edge{e}
				for cycle[0].from != start {
					cycle = slices.Insert(cycle, 0, reachedBy[cycle[0].from])
				}
				return cycle
			}
			if _, ok := reachedBy[e.to]; !ok {
				reachedBy[e.to] = e
				queue = append(queue, e.to)
			}
		}
	}
	return nil
}
