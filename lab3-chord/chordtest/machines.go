package chordtest

import (
	"fmt"
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// A Holder is a node of a distributed hash table; see chord.Chord and chord.Kademlia.
type Holder interface {
	chordapi.DHT
	Join(known labrpc.NodeID) error
}

const (
	tableDelay   = 5 * time.Millisecond // minimum delay of a message; the maximum is twice as long
	tableTimeout = 12 * tableDelay      // call timeout
	patience     = 20 * time.Second     // time limit for an operation on a hash table
)

// tableOptions returns the options of tests in which nodes use or form any hash table.
func tableOptions(machines int) simtest.Options {
	return simtest.Options{
		Rules:       Rules,
		Names:       simtest.Numbered("node", 0, machines),
		Link:        labrpc.Link{Delay: labrpc.Uniform(tableDelay, 2*tableDelay)},
		CallTimeout: tableTimeout,
	}
}

// Machines are the nodes of a distributed hash table, which may be a ring or a tree.
type Machines struct {
	table
	start   func(labrpc.NodeID) // starts a node
	holders []Holder            // by node; nil if it is down or scripted
	grown   labrpc.NodeID       // the next node for Grow
}

// RunTable runs body with the nodes of a hash table. None of them is up at first.
func RunTable[H Holder](t *testing.T, newHolder func(*labrpc.Env) H, machines int, body func(m *Machines)) {
	t.Helper()
	peertest.Run(t, tableOptions(machines), func(w *peertest.World) *Machines {
		m := new(Machines)
		prepare(m, w, machines, newHolder)
		w.Show(m.picture)
		return m
	}, nil, body)
}

// prepare sets the fields of m.
func prepare[H Holder](m *Machines, w *peertest.World, machines int, newHolder func(*labrpc.Env) H) {
	m.table = table{
		World:   w,
		rule:    FoundFromAnywhere,
		anyNode: m.AnyUp,
		operate: m.operate,
		whereIs: m.lastMove,
		values:  make(map[string]string),
	}
	m.holders = make([]Holder, machines)
	m.start = func(p labrpc.NodeID) {
		w.Start(p, func(env *labrpc.Env) {
			m.holders[p] = newHolder(env)
			env.Serve(m.holders[p])
		})
	}
}

// operate calls an operation on node p, which must return within a time limit.
func (m *Machines) operate(p labrpc.NodeID, operation string, call func(node chordapi.DHT) error) (err error) {
	m.Within(m.rule, fmt.Sprintf("%s of node %d", operation, p), patience, func() { err = call(m.holders[p]) })
	return err
}

// Grow starts the given number of nodes, one after another. The first node of all starts
// the table, and each of the others joins through a random node that is up.
func (m *Machines) Grow(count int) {
	for range count {
		p := m.grown
		m.grown++
		if p == 0 {
			m.start(p)
		} else {
			m.Join(p, m.AnyUp())
		}
	}
}

// Start starts node p without any contact.
func (m *Machines) Start(p labrpc.NodeID) { m.start(p) }

// Join starts node p, which joins through the node known.
func (m *Machines) Join(p, known labrpc.NodeID) {
	m.Acted(joinAction, p, fmt.Sprint(known))
	m.start(p)
	if err := m.operate(p, "Join", func(chordapi.DHT) error { return m.holders[p].Join(known) }); err != nil {
		m.Failf(JoinersAreKnown, "Join on node %d returned an error even though its contact, node %d, is up: %v", p, known, err)
	}
}

// Node returns the running instance of node p.
func (m *Machines) Node(p labrpc.NodeID) Holder { return m.holders[p] }

// AnyUp returns a random node that is up.
func (m *Machines) AnyUp() labrpc.NodeID {
	for {
		if p := labrpc.NodeID(m.Rand().IntN(len(m.holders))); m.up(p) {
			return p
		}
	}
}

// up reports whether node p is up and not scripted.
func (m *Machines) up(p labrpc.NodeID) bool { return m.holders[p] != nil }

// Crash crashes nodes.
func (m *Machines) Crash(machines ...labrpc.NodeID) {
	for _, p := range machines {
		m.holders[p] = nil
	}
	m.table.Crash(machines...)
}

// Latest returns the latest value of a key.
func (m *Machines) Latest(key string) string {
	value, _ := m.latest(key)
	return value
}

// Get calls Get on node p.
func (m *Machines) Get(p labrpc.NodeID, key string) (value string, found bool) { return m.get(p, key) }

// Expect fails the test with rule unless node p finds the latest value of a key, or none if
// the key has no value.
func (m *Machines) Expect(rule string, p labrpc.NodeID, key string) { m.expect(rule, p, key) }

// ExpectValue fails the test with rule unless node p finds this value.
func (m *Machines) ExpectValue(rule string, p labrpc.NodeID, key, want string) {
	m.expectResult(rule, p, key, want, true)
}

// ExpectNothing fails the test with rule if node p finds a value.
func (m *Machines) ExpectNothing(rule string, p labrpc.NodeID, key string) {
	m.expectResult(rule, p, key, "", false)
}

// ExpectAll fails the test with rule unless all values are found: every key from a
// random node, and one key from every node.
func (m *Machines) ExpectAll(rule string) {
	m.expectAll(rule)
	keys := m.Keys()
	for p := range m.holders {
		if p := labrpc.NodeID(p); m.up(p) {
			m.expect(rule, p, keys[m.Rand().IntN(len(keys))])
		}
	}
}
