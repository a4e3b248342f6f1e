// Package pitfall makes mistakes that a test notices only by their later effects.
package pitfall

import (
	"bytes"

	"distlabs/labgob"
	"distlabs/labrpc"
)

// A Node has a state and an event loop, but sets up neither correctly.
type Node struct {
	votes  map[int]bool
	events chan int
}

// Serve runs a node.
func Serve(env *labrpc.Env) { env.Serve(new(Node)) }

// Restore forgets the & and ignores the error.
func (n *Node) Restore(*int, *int) {
	labgob.NewDecoder(new(bytes.Buffer)).Decode(n.votes)
}

// Vote writes to the map that Restore should have made.
func (n *Node) Vote(*int, *int) {
	go func() { n.votes[0] = true }()
}

// Post sends on a channel that was never made.
func (n *Node) Post(event *int, _ *int) {
	n.events <- *event
}
