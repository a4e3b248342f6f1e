package chordtest

import (
	"sync"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
)

// A PlayedNode is a scripted node. Unless the test sets other replies, it replies like a
// node of a fixed ring, but it accepts every key.
type PlayedNode struct {
	*peertest.Script
	c *Ring

	mu     sync.Mutex                         // protects the fields below
	around *chordapi.NeighboursReply          // the reply to Neighbours; nil for the correct one
	names  map[chordapi.ID]chordapi.NextReply // the replies to Next that the test has set
	items  map[string]string                  // the values that it stores
	refuse time.Duration                      // until when it owns no keys
}

// run starts the node.
func (n *PlayedNode) run(env *labrpc.Env) {
	type Chord struct{ *PlayedNode } // the type determines the name of the service
	env.Serve(Chord{n})
}

// Play returns the scripted node with this number.
func (c *Ring) Play(p labrpc.NodeID) *PlayedNode { return c.players[p] }

func (n *PlayedNode) id() chordapi.ID { return n.c.ids[n.Node] }

// IsBetween sets the reply to Neighbours.
func (n *PlayedNode) IsBetween(predecessor labrpc.NodeID, successors ...labrpc.NodeID) {
	reply := &chordapi.NeighboursReply{Predecessor: n.c.Contact(predecessor), HasPredecessor: true}
	for _, s := range successors {
		reply.Successors = append(reply.Successors, n.c.Contact(s))
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.around = reply
}

// Names sets the reply to a Next for an identifier.
func (n *PlayedNode) Names(id chordapi.ID, node labrpc.NodeID, done bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.names[id] = chordapi.NextReply{Done: done, Node: n.c.Contact(node)}
}

// OwnsNothingFor makes the node refuse all keys and predecessors for a duration d, like a
// node that is leaving.
func (n *PlayedNode) OwnsNothingFor(d time.Duration) {
	until := n.c.Now() + d
	n.mu.Lock()
	defer n.mu.Unlock()
	n.refuse = until
}

// mine reports whether the node owns keys now. n.mu must be held.
func (n *PlayedNode) mine() bool { return n.c.Net().Now() >= n.refuse }

// taken returns the items that the node has received.
func (n *PlayedNode) taken() (items []chordapi.Item) {
	for _, args := range peertest.Received[chordapi.TakeArgs](n.Script, "Take") {
		items = append(items, args.Items...)
	}
	for _, args := range peertest.Received[chordapi.LeavingArgs](n.Script, "Leaving") {
		items = append(items, args.Items...)
	}
	return items
}

// SayNotify sends a Notify and returns the reply.
func (n *PlayedNode) SayNotify(to labrpc.NodeID, joining bool) (reply chordapi.NotifyReply) {
	n.MustSend(RingHeals, to, "Chord.Notify", &chordapi.NotifyArgs{Node: n.c.Contact(n.Node), Joining: joining}, &reply)
	return reply
}

// SayNewSuccessor sends a NewSuccessor.
func (n *PlayedNode) SayNewSuccessor(to labrpc.NodeID) {
	n.MustSend(RingHeals, to, "Chord.NewSuccessor", &chordapi.NewSuccessorArgs{Node: n.c.Contact(n.Node)},
		&chordapi.Ack{})
}

// SayTake sends a Take and reports whether the receiver accepted the items.
func (n *PlayedNode) SayTake(to labrpc.NodeID, items ...chordapi.Item) (taken bool) {
	var reply chordapi.TakeReply
	n.Send(to, "Chord.Take", &chordapi.TakeArgs{From: n.c.Contact(n.Node), Items: items}, &reply)
	return reply.Taken
}

// SayLeaving sends a Leaving of this node, which has the given neighbours.
func (n *PlayedNode) SayLeaving(to, predecessor, successor labrpc.NodeID, items ...chordapi.Item) (taken bool) {
	var reply chordapi.LeavingReply
	args := &chordapi.LeavingArgs{
		Node:           n.c.Contact(n.Node),
		Predecessor:    n.c.Contact(predecessor),
		HasPredecessor: true,
		Successors:     []chordapi.Contact{n.c.Contact(successor)},
		Items:          items,
	}
	n.MustSend(RingHeals, to, "Chord.Leaving", args, &reply)
	return reply.Taken
}

// Ask sends a Next and returns the reply.
func (n *PlayedNode) Ask(to labrpc.NodeID, id chordapi.ID, avoid ...labrpc.NodeID) (reply chordapi.NextReply) {
	args := &chordapi.NextArgs{ID: id}
	for _, p := range avoid {
		args.Avoid = append(args.Avoid, n.c.Contact(p))
	}
	n.MustSend(RingHeals, to, "Chord.Next", args, &reply)
	return reply
}

// Next sends the reply that the test has set, or the correct one.
func (n *PlayedNode) Next(args *chordapi.NextArgs, reply *chordapi.NextReply) {
	right := n.c.truth().next(n.id(), args.ID)
	n.mu.Lock()
	defer n.mu.Unlock()
	if told, ok := n.names[args.ID]; ok {
		right = told
	}
	*reply = right
}

// Neighbours sends the reply that the test has set, or the correct one.
func (n *PlayedNode) Neighbours(args *chordapi.NeighboursArgs, reply *chordapi.NeighboursReply) {
	t := n.c.truth()
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.around != nil {
		*reply = *n.around
		return
	}
	reply.Predecessor = t.beside(n.id(), -1)
	reply.HasPredecessor = true
	reply.Successors = t.successors(n.id())
}

// Notify accepts every node if this node can own keys.
func (n *PlayedNode) Notify(args *chordapi.NotifyArgs, reply *chordapi.NotifyReply) {
	var around chordapi.NeighboursReply
	n.Neighbours(nil, &around)
	n.mu.Lock()
	defer n.mu.Unlock()
	reply.Accepted = n.mine()
	reply.Predecessor = around.Predecessor
	reply.HasPredecessor = around.HasPredecessor
}

// NewSuccessor acknowledges the message.
func (n *PlayedNode) NewSuccessor(args *chordapi.NewSuccessorArgs, reply *chordapi.Ack) {}

// Take accepts the items if the node can own keys.
func (n *PlayedNode) Take(args *chordapi.TakeArgs, reply *chordapi.TakeReply) {
	n.mu.Lock()
	defer n.mu.Unlock()
	reply.Taken = n.mine()
}

// Leaving accepts the items if the node can own keys.
func (n *PlayedNode) Leaving(args *chordapi.LeavingArgs, reply *chordapi.LeavingReply) {
	n.mu.Lock()
	defer n.mu.Unlock()
	reply.Taken = n.mine()
}

// Ping replies that the node is in the ring.
func (n *PlayedNode) Ping(args *chordapi.PingArgs, reply *chordapi.PingReply) { reply.InRing = true }

// Store stores a value.
func (n *PlayedNode) Store(args *chordapi.StoreArgs, reply *chordapi.StoreReply) {
	n.mu.Lock()
	defer n.mu.Unlock()
	reply.Mine = n.mine()
	if reply.Mine {
		n.items[args.Key] = args.Value
	}
}

// Fetch replies with the value that the node has stored.
func (n *PlayedNode) Fetch(args *chordapi.FetchArgs, reply *chordapi.FetchReply) {
	n.mu.Lock()
	defer n.mu.Unlock()
	reply.Mine = n.mine()
	if reply.Mine {
		reply.Value, reply.Found = n.items[args.Key]
	}
}
