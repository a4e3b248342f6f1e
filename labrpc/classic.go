package labrpc

import (
	"fmt"
	"slices"
	"unsafe"

	"distlabs/labrpc/trace"
)

// MakeNetwork returns a network without nodes that loses and delays nothing. It uses the fault model of the classic
// labs; see [Classic].
//
// In a test that runs in package simtest, the first call returns the test's network, which uses the test's seed and
// records its trace.
func MakeNetwork() *Network {
	if adopt := host.Load(); adopt != nil {
		if n := (*adopt)(); n != nil {
			n.SetFaults(&Classic{})
			return n
		}
	}
	return New(Config{Faults: &Classic{}, CallTimeout: ClassicCallTimeout})
}

// A classicEnd is a connection made by MakeEnd.
type classicEnd struct {
	server    any
	connected bool
	enabled   bool
}

// MakeEnd returns a connection with a new name. It must be connected and enabled
// before it can be used.
func (n *Network) MakeEnd(name any) *ClientEnd {
	var end *ClientEnd
	n.do(func() {
		if _, taken := n.ends[name]; taken {
			return
		}
		named := &classicEnd{}
		n.ends[name] = named
		end = &ClientEnd{
			net:    n,
			from:   trace.Nobody,
			to:     trace.Nobody,
			named:  named,
			stream: &stream{key: uint64(len(n.ends)) << 48},
		}
	})
	if end == nil {
		panic(fmt.Sprintf("labrpc: MakeEnd: the name %v is already in use", name))
	}
	return end
}

// Connect connects an end to a server.
func (n *Network) Connect(end, server any) {
	n.Command(func() {
		if e, ok := n.ends[end]; ok {
			e.server, e.connected = server, true
		}
	})
}

// Enable enables or disables an end. Calls on a disabled end return false after a
// while. Disabling an end also fails its calls in progress: their handlers continue,
// but the replies are discarded, even if the end is enabled again.
func (n *Network) Enable(end any, enabled bool) {
	n.Command(func() {
		e, ok := n.ends[end]
		if !ok {
			return
		}
		if e.enabled && !enabled {
			n.cutOff(func(from *classicEnd, _ NodeID) bool { return from == e })
		}
		e.enabled = enabled
	})
}

// cutOff fails the affected calls in progress on ends from MakeEnd. It makes their
// timeouts due now, so that the callers continue one at a time, in an order that the
// seed repeats. Only the dispatcher calls it.
//
//go:norace
func (n *Network) cutOff(isAffected func(end *classicEnd, to NodeID) bool) {
	for _, choice := range slices.Clone(n.pending.heap) { // fix reorders the heap
		if c := choice.call; choice.Act == Expire && c.end.named != nil && isAffected(c.end.named, c.to) {
			c.cutOff = true
			choice.At = min(choice.At, n.at)
			n.pending.fix(choice)
		}
	}
}

// removeServer ends a node's incarnation, if it has one, and fails the calls to it from
// classic ends. Only the dispatcher calls it.
func (n *Network) removeServer(nd *node) {
	if nd.inc != nil {
		n.retire(nd, "")
		n.cutOff(func(_ *classicEnd, to NodeID) bool { return to == nd.id })
	}
}

// resolve returns the node to which an end is connected. Only the dispatcher calls
// it.
func (n *Network) resolve(ce *classicEnd) (to NodeID, reachable bool) {
	to, ok := n.names[ce.server]
	if !ce.connected || !ok {
		return trace.Nobody, false
	}
	return to, ce.enabled
}

// classic changes the settings of the fault model Classic. If the network uses another fault model, it is replaced.
func (n *Network) classic(change func(*Classic)) {
	n.Command(func() {
		f := Classic{}
		if old, ok := n.cfg.Faults.(*Classic); ok {
			f = *old
		}
		change(&f)
		n.cfg.Faults = &f
	})
}

// Reliable sets whether the network delivers all messages without delay.
func (n *Network) Reliable(yes bool) { n.classic(func(f *Classic) { f.Unreliable = !yes }) }

// LongDelays sets whether a call to a server that cannot be reached may take up to
// 7 s to return false.
func (n *Network) LongDelays(yes bool) { n.classic(func(f *Classic) { f.LongDelays = yes }) }

// LongReordering sets whether two thirds of the replies are delayed.
func (n *Network) LongReordering(yes bool) { n.classic(func(f *Classic) { f.LongReordering = yes }) }

// AddServer adds a server to the network. It replaces the server with the same
// name, as if [Network.DeleteServer] had been called first.
func (n *Network) AddServer(name any, server *Server) {
	n.Command(func() {
		id, ok := n.names[name]
		var nd *node
		if ok {
			nd = n.nodes[id]
			n.removeServer(nd)
		} else {
			nd = n.addNode(name, fmt.Sprint(name))
		}
		n.begin(nd).isStarted = true
		nd.server = server
		publish(unsafe.Pointer(&server.sync)) // so that handlers see the labels of the incarnation
		if nd.startCount > 1 {
			n.event(trace.Event{Kind: trace.Restart, Node: int(nd.id)})
		}
	})
}

// DeleteServer removes a server from the network. Replies that it has not sent yet
// are lost. Calls to it that are in progress on ends from [Network.MakeEnd] fail
// without waiting for their handlers.
func (n *Network) DeleteServer(name any) {
	n.Command(func() {
		if id, ok := n.names[name]; ok {
			n.removeServer(n.nodes[id])
		}
	})
}

// GetCount returns the number of requests that a server has received.
func (n *Network) GetCount(name any) (count int) {
	n.do(func() {
		if id, ok := n.names[name]; ok && n.nodes[id].server != nil {
			count = n.nodes[id].server.GetCount()
		}
	})
	return count
}

// GetTotalCount returns the number of calls.
func (n *Network) GetTotalCount() (count int) {
	n.do(func() { count = int(n.total.Requests) })
	return count
}

// GetTotalBytes returns the approximate size of all requests and replies, encoded with gob.
func (n *Network) GetTotalBytes() (bytes int64) {
	n.do(func() { bytes = n.total.Bytes })
	return bytes
}
