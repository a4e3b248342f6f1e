//go:build ignore

// Package probe stands for a student's program. See probe.go.
package probe

import (
	"bytes"
	"fmt"
	"math/rand"
	"slices"
	"sync"
	"time"

	"distlabs/labgob"
	"distlabs/labrpc"
)

// A Message is a request or a reply.
type Message struct {
	Entries []string
	Seen    map[int]int
}

// A Node has one correct activity, Gossip, and a method for each mistake.
type Node struct {
	env *labrpc.Env

	mu      sync.Mutex // protects the fields below
	entries []string
	count   int
}

// Start starts a node.
func Start(env *labrpc.Env) *Node {
	n := &Node{env: env}
	env.Serve(n)
	return n
}

// Gossip sends the entries to all nodes, until the node is killed.
func (n *Node) Gossip() {
	for n.env.Sleep(10 * time.Millisecond) {
		for _, peer := range n.env.Peers() {
			n.mu.Lock()
			args := &Message{Entries: slices.Clone(n.entries), Seen: map[int]int{int(n.env.ID()): n.count}}
			n.mu.Unlock()
			go peer.Call("Node.Hear", args, new(Message))
		}
	}
}

// Hear saves and records the last entry of a message.
func (n *Node) Hear(args, reply *Message) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.count++
	n.entries = append(args.Entries[max(0, len(args.Entries)-3):], fmt.Sprint(n.count))
	var state bytes.Buffer
	if err := labgob.NewEncoder(&state).Encode(n.entries); err != nil {
		panic(err)
	}
	n.env.Persister().Save(state.Bytes(), nil)
	n.env.Logf("%v", n.entries)
	reply.Entries, reply.Seen = slices.Clone(n.entries), args.Seen
}

// Draw returns a global random number.
func Draw() int64 { return rand.Int63() }

// Print prints a line.
func (n *Node) Print(_, _ *Message) { fmt.Println("hello") }

// Count has two critical sections, between which it may pause.
func (n *Node) Count(_, _ *Message) {
	for range 2 {
		n.mu.Lock()
		n.count++
		n.mu.Unlock()
	}
}

// Panic panics.
func (n *Node) Panic(args, _ *Message) { args.Seen[0] = 1 }

// PanicLater panics in another goroutine.
func (n *Node) PanicLater(args, reply *Message) { go n.Panic(args, reply) }

// Hold holds the mutex while it sleeps.
func (n *Node) Hold(_, _ *Message) {
	n.mu.Lock()
	defer n.mu.Unlock()
	time.Sleep(time.Second)
}

// Leak starts a goroutine that never ends.
func (n *Node) Leak(_, _ *Message) {
	go func() { <-make(chan struct{}) }()
}

// Race counts without the mutex.
func (n *Node) Race(_, _ *Message) { n.count++ }
