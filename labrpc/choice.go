package labrpc

import (
	"container/heap"
	"fmt"
	"time"

	"distlabs/labrpc/trace"
)

// An Act is what happens when a [Choice] is taken.
type Act uint8

const (
	// Deliver delivers a message to its receiver.
	Deliver Act = iota + 1
	// Drop loses a message.
	Drop
	// Duplicate delivers a request and keeps it in the network, so that it can be
	// delivered again.
	Duplicate
	// Expire makes a call return false.
	Expire
	// Crash crashes a node.
	Crash
	// Restart starts a node.
	Restart
	// Command executes a change of the network that the test has requested.
	Command
	// Durable completes the oldest write of a disk.
	Durable
)

var actNames = [...]string{
	Deliver:   "deliver",
	Drop:      "drop",
	Duplicate: "duplicate",
	Expire:    "expire",
	Crash:     "crash",
	Restart:   "restart",
	Command:   "command",
	Durable:   "durable",
}

func (a Act) String() string {
	if int(a) < len(actNames) && actNames[a] != "" {
		return actNames[a]
	}
	return fmt.Sprintf("Act(%d)", uint8(a))
}

// A Choice is something that can happen next. The fault model sets Act and At. A scheduler may decide otherwise; see
// [Decision].
type Choice struct {
	ID       uint64        // the same in every run with the same seed and the same history
	Act      Act           // what happens when the choice is taken
	At       time.Duration // when it is due, in virtual time since the network began
	From, To NodeID        // a message's sender and receiver; for a crash, restart or write, To is the node
	Method   string        // a message's method, or the name of an action from Network.Offer
	Reply    bool          // whether the message is a reply

	seq   uint64 // order of arrival, for choices that are due at the same time
	index int    // in the heap of Pending, or -1
	call  *call
	carry carried // only for a message
	fn    func()  // only for a crash, restart, command or write
}

// Number returns the position of c in the order in which the choices of the run were
// added, from 1.
func (c *Choice) Number() uint64 { return c.seq }

// Call returns the number of a message's call in the trace, or 0 if c is not a message.
func (c *Choice) Call() int64 {
	if c.call == nil {
		return 0
	}
	return c.call.number
}

// Void reports whether c is a reply for which the caller no longer waits, so that its
// arrival has no effect.
//
//go:norace
func (c *Choice) Void() bool { return c.Reply && !c.call.waits() }

// Awaited reports whether c is a message that has not arrived, and whose call still waits for
// the reply.
//
//go:norace
func (c *Choice) Awaited() bool { return c.call != nil && c.carry.copies == 0 && c.call.waits() }

// Payload returns the content of a message, or nil if c is not a message.
//
//go:norace
func (c *Choice) Payload() trace.Payload {
	switch {
	case c.call == nil || c.Act == Expire:
		return nil
	case c.Reply:
		return c.call.answer
	}
	return c.call.args
}

// carried describes a message that is in flight.
type carried struct {
	copies    int   // how often the request has been delivered
	cause     int64 // the event in the trace that sent it
	lossKnown bool  // if it is lost, the call returns false immediately
}

// Pending is the set of all choices.
type Pending struct {
	heap pendingHeap
	seq  uint64
}

// Len returns the number of choices.
func (p *Pending) Len() int { return len(p.heap) }

// Earliest returns the choice that is due first, or nil if there is none. If several are due at the same time, it
// returns the one that was added first.
//
//go:norace
func (p *Pending) Earliest() *Choice {
	if len(p.heap) == 0 {
		return nil
	}
	return p.heap[0]
}

// All calls yield for each choice, in no particular order, until yield returns
// false.
func (p *Pending) All(yield func(*Choice) bool) {
	for _, c := range p.heap {
		if !yield(c) {
			return
		}
	}
}

// Find returns the choice with the given ID, or nil.
func (p *Pending) Find(id uint64) *Choice {
	for c := range p.All {
		if c.ID == id {
			return c
		}
	}
	return nil
}

//go:norace
func (p *Pending) add(c *Choice) {
	p.seq++
	c.seq = p.seq
	heap.Push(&p.heap, c)
}

//go:norace
func (p *Pending) remove(c *Choice) {
	if c.index >= 0 {
		heap.Remove(&p.heap, c.index)
	}
}

// fix restores the order after c.At has changed.
//
//go:norace
func (p *Pending) fix(c *Choice) { heap.Fix(&p.heap, c.index) }

type pendingHeap []*Choice

func (h pendingHeap) Len() int { return len(h) }

//go:norace
func (h pendingHeap) Less(i, j int) bool {
	if h[i].At != h[j].At {
		return h[i].At < h[j].At
	}
	return h[i].seq < h[j].seq
}

//go:norace
func (h pendingHeap) Swap(i, j int) {
	h[i], h[j] = h[j], h[i]
	h[i].index, h[j].index = i, j
}

//go:norace
func (h *pendingHeap) Push(x any) {
	c := x.(*Choice)
	c.index = len(*h)
	*h = append(*h, c)
}

//go:norace
func (h *pendingHeap) Pop() any {
	old := *h
	last := old[len(old)-1]
	old[len(old)-1] = nil
	*h = old[:len(old)-1]
	last.index = -1
	return last
}
