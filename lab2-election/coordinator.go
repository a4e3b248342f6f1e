package election

import (
	"distlabs/lab2-election/electionapi"
	"distlabs/labrpc"
)

// A Coordinator grants a lock to one process at a time, in the order in which the
// REQUESTs arrive.
//
// The network may lose, delay, duplicate and reorder messages. The Coordinator must
// ignore a REQUEST that arrives twice, and a RELEASE that arrives late, twice or from
// a process that does not hold the lock.
type Coordinator struct {
	// Your fields here (2A).
}

// NewCoordinator returns a coordinator with a free lock.
func NewCoordinator(env *labrpc.Env) *Coordinator {
	// Your code here (2A).
	return &Coordinator{}
}

// Kill stops the coordinator. Its goroutines should end.
func (c *Coordinator) Kill() {
	// Your code here (2A).
}

// Request handles a REQUEST. It grants the lock if it is free, and otherwise adds the
// request to the queue.
func (c *Coordinator) Request(args *electionapi.RequestArgs, reply *electionapi.Ack) {
	// Your code here (2A).
}

// Release handles a RELEASE. It grants the lock to the first request in the queue.
func (c *Coordinator) Release(args *electionapi.ReleaseArgs, reply *electionapi.Ack) {
	// Your code here (2A).
}

// A Client is a process that uses the lock of a coordinator.
type Client struct {
	// Your fields here (2A).
}

// NewClient returns a client of a coordinator.
func NewClient(env *labrpc.Env, coordinator labrpc.NodeID) *Client {
	// Your code here (2A).
	return &Client{}
}

// Kill stops the client. A Lock that is waiting returns false. Nobody calls Lock
// after Kill.
func (c *Client) Kill() {
	// Your code here (2A).
}

// Lock waits until the coordinator has granted the lock, and returns true. It returns
// false if Kill is called first.
//
// Only one goroutine at a time uses Lock and Unlock.
func (c *Client) Lock() bool {
	// Your code here (2A).
	return false
}

// Unlock releases the lock. It does not wait for the network.
func (c *Client) Unlock() {
	// Your code here (2A).
}

// Grant handles a GRANT. The waiting Lock returns. Grant must ignore a GRANT for an
// earlier request, and one that arrives twice.
func (c *Client) Grant(args *electionapi.GrantArgs, reply *electionapi.Ack) {
	// Your code here (2A).
}
