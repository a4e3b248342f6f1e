package election

import (
	"sync"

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
	env  *labrpc.Env   // immutable
	over chan struct{} // closed by Kill

	mu sync.Mutex
	// mu guards:
	latest map[labrpc.NodeID]int64 // the highest request number seen, by process
	held   bool
	holder request // while held
	queue  []request
}

// A request identifies a call of Lock.
type request struct {
	process labrpc.NodeID
	number  int64
}

// NewCoordinator returns a coordinator with a free lock.
func NewCoordinator(env *labrpc.Env) *Coordinator {
	return &Coordinator{env: env, over: make(chan struct{}), latest: make(map[labrpc.NodeID]int64)}
}

// Kill stops the coordinator. Its goroutines should end.
func (c *Coordinator) Kill() { close(c.over) }

// Request handles a REQUEST. It grants the lock if it is free, and otherwise adds the
// request to the queue.
func (c *Coordinator) Request(args *electionapi.RequestArgs, reply *electionapi.Ack) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if args.Number <= c.latest[args.Process] {
		return // a duplicate
	}
	c.latest[args.Process] = args.Number
	c.queue = append(c.queue, request{args.Process, args.Number})
	c.next()
}

// Release handles a RELEASE. It grants the lock to the first request in the queue.
func (c *Coordinator) Release(args *electionapi.ReleaseArgs, reply *electionapi.Ack) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.holder != (request{args.Process, args.Number}) {
		return
	}
	c.held = false
	c.next()
}

// next grants the lock to the first request in the queue if the lock is free. c.mu must
// be held.
func (c *Coordinator) next() {
	if c.held || len(c.queue) == 0 {
		return
	}
	c.held, c.holder, c.queue = true, c.queue[0], c.queue[1:]
	go sendUntilAcked(c.over, c.env.Peers()[c.holder.process], "Client.Grant", &electionapi.GrantArgs{Number: c.holder.number})
}

// A Client is a process that uses the lock of a coordinator.
type Client struct {
	coordinator *labrpc.ClientEnd // immutable
	id          labrpc.NodeID     // immutable
	over        chan struct{}     // closed by Kill

	mu sync.Mutex
	// mu guards:
	number  int64         // of the last request
	granted chan struct{} // closed when this request is granted; nil if Lock is not waiting
}

// NewClient returns a client of a coordinator.
func NewClient(env *labrpc.Env, coordinator labrpc.NodeID) *Client {
	return &Client{coordinator: env.Peers()[coordinator], id: env.ID(), over: make(chan struct{})}
}

// Kill stops the client. A Lock that is waiting returns false. Nobody calls Lock
// after Kill.
func (c *Client) Kill() { close(c.over) }

// Lock waits until the coordinator has granted the lock, and returns true. It returns
// false if Kill is called first.
//
// Only one goroutine at a time uses Lock and Unlock.
func (c *Client) Lock() bool {
	c.mu.Lock()
	c.number++
	granted := make(chan struct{})
	c.granted = granted
	args := &electionapi.RequestArgs{Process: c.id, Number: c.number}
	c.mu.Unlock()

	go sendUntilAcked(c.over, c.coordinator, "Coordinator.Request", args)
	select {
	case <-granted:
		return true
	case <-c.over:
		return false
	}
}

// Unlock releases the lock. It does not wait for the network.
func (c *Client) Unlock() {
	c.mu.Lock()
	args := &electionapi.ReleaseArgs{Process: c.id, Number: c.number}
	c.mu.Unlock()
	go sendUntilAcked(c.over, c.coordinator, "Coordinator.Release", args)
}

// Grant handles a GRANT. The waiting Lock returns. Grant must ignore a GRANT for an
// earlier request, and one that arrives twice.
func (c *Client) Grant(args *electionapi.GrantArgs, reply *electionapi.Ack) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.granted == nil || args.Number != c.number {
		return
	}
	close(c.granted)
	c.granted = nil
}

// sendUntilAcked sends a message again and again until it is acknowledged.
func sendUntilAcked(over <-chan struct{}, to *labrpc.ClientEnd, method string, args any) {
	for !to.Call(method, args, &electionapi.Ack{}) {
		select {
		case <-over:
			return
		default:
		}
	}
}
