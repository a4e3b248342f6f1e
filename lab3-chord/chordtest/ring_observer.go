package chordtest

import (
	"maps"
	"slices"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// A ringObserver follows the neighbours of the nodes, as far as the messages show them, for the diagram of a run.
type ringObserver struct {
	most   int // the length of a successor list
	ids    []chordapi.ID
	nodes  []neighbours
	record trace.Record
	asked  map[int64]*trace.Event     // the calls of Chord.Neighbours
	news   map[int64]chordapi.Contact // the node that a call of Chord.Notify names
}

// neighbours are those of a node.
type neighbours struct {
	successors  []chordapi.Contact
	predecessor *chordapi.Contact
}

// observer returns the function that creates an observer. The nodes that form the ring at first know each other.
func (o RingSetup) observer() func() simtest.Observer {
	return func() simtest.Observer {
		x := &ringObserver{
			most:  o.options().Successors,
			nodes: make([]neighbours, o.Machines),
			asked: make(map[int64]*trace.Event),
			news:  make(map[int64]chordapi.Contact),
		}
		t := truth{bits: o.options().Bits, list: x.most}
		for p := range labrpc.NodeID(o.Machines) {
			x.ids = append(x.ids, o.idOf(p))
			if o.forms(p) {
				t.nodes = append(t.nodes, chordapi.Contact{ID: x.ids[p], Machine: p})
			}
		}
		slices.SortFunc(t.nodes, func(a, b chordapi.Contact) int { return a.ID.Compare(b.ID) })
		for _, n := range t.nodes {
			before := t.beside(n.ID, -1)
			x.nodes[n.Machine] = neighbours{t.successors(n.ID), &before}
		}
		return x
	}
}

// Observe implements [trace.Checker].
func (x *ringObserver) Observe(e *trace.Event) error {
	x.record.Observe(e)
	if e.Node < 0 || e.Node >= len(x.nodes) {
		return nil
	}
	n := &x.nodes[e.Node]
	switch {
	case e.Kind == trace.Crash:
		*n = neighbours{}
	case e.Sends("Chord.Neighbours"):
		x.asked[e.Call] = e
	case e.Kind == trace.Deliver && e.Reply && e.Method == "Chord.Neighbours":
		var reply chordapi.NeighboursReply
		if s, ok := x.asked[e.Call]; ok && x.record.Unmarshal(e, &reply) == nil && len(reply.Successors) > 0 {
			x.follow(e.Node, chordapi.Contact{ID: x.ids[s.To], Machine: labrpc.NodeID(s.To)}, reply.Successors)
		}
	case e.Kind == trace.Timeout:
		n.successors = slices.DeleteFunc(slices.Clone(n.successors), func(c chordapi.Contact) bool {
			return int(c.Machine) == e.To
		})
		if n.predecessor != nil && int(n.predecessor.Machine) == e.To {
			n.predecessor = nil
		}
	case e.Arrives("Chord.NewSuccessor"):
		var args chordapi.NewSuccessorArgs
		if x.record.Unmarshal(e, &args) == nil {
			x.follow(e.Node, args.Node, n.successors)
		}
	case e.Arrives("Chord.Leaving"):
		var args chordapi.LeavingArgs
		if x.record.Unmarshal(e, &args) == nil {
			x.leaves(n, args)
			maps.DeleteFunc(x.asked, func(_ int64, s *trace.Event) bool {
				return s.From == e.Node && s.To == int(args.Node.Machine)
			})
		}
	case e.Sends("Chord.Notify"):
		var args chordapi.NotifyArgs
		if e.Payload.Unmarshal(&args) == nil {
			x.news[e.Call] = args.Node
		}
		if len(n.successors) == 0 { // it joins
			n.successors = []chordapi.Contact{{ID: x.ids[e.To], Machine: labrpc.NodeID(e.To)}}
		}
	case e.Kind == trace.Deliver && e.Reply && e.Method == "Chord.Notify" && n.predecessor == nil:
		var reply chordapi.NotifyReply
		accepted := x.record.Unmarshal(e, &reply) == nil && reply.Accepted
		if accepted && reply.HasPredecessor && int(reply.Predecessor.Machine) != e.Node {
			n.predecessor = &reply.Predecessor
		}
	case e.Kind == trace.Send && e.Reply && e.Method == "Chord.Notify":
		x.notified(n, e)
	}
	return nil
}

// follow records that the next node after node p is first, which has these successors. If p knows a nearer one,
// nothing changes.
func (x *ringObserver) follow(p int, first chordapi.Contact, rest []chordapi.Contact) {
	n := &x.nodes[p]
	knowsNearer := len(n.successors) > 0 && n.successors[0] != first && !onWay(first.ID, x.ids[p], n.successors[0].ID)
	if int(first.Machine) == p || knowsNearer {
		return
	}
	list := []chordapi.Contact{first}
	for _, c := range rest {
		if c.Machine == labrpc.NodeID(p) || len(list) == x.most {
			break
		}
		if c != first {
			list = append(list, c)
		}
	}
	n.successors = list
}

// leaves records that a neighbour of n leaves.
func (x *ringObserver) leaves(n *neighbours, args chordapi.LeavingArgs) {
	if len(n.successors) > 0 && n.successors[0] == args.Node && len(args.Successors) > 0 {
		n.successors = args.Successors
	}
	if n.predecessor != nil && *n.predecessor == args.Node {
		n.predecessor = nil
		if args.HasPredecessor {
			n.predecessor = &args.Predecessor
		}
	}
}

// notified records the predecessor that n has accepted with the reply e.
func (x *ringObserver) notified(n *neighbours, e *trace.Event) {
	var reply chordapi.NotifyReply
	if node, ok := x.news[e.Call]; ok && e.Payload.Unmarshal(&reply) == nil && reply.Accepted {
		n.predecessor = &node
		if len(n.successors) == 1 && int(n.successors[0].Machine) == e.Node { // it was alone
			n.successors = []chordapi.Contact{node}
		}
	}
}

// States implements [simtest.Observer].
func (x *ringObserver) States() [][]explore.State {
	all := make([][]explore.State, len(x.nodes))
	for p, n := range x.nodes {
		s := chordapi.RingState{HasPredecessor: n.predecessor != nil}
		if s.HasPredecessor {
			s.Predecessor = *n.predecessor
		}
		all[p] = []explore.State{
			{Key: "predecessor", Value: predecessor(s)},
			{Key: "successors", Value: machines(n.successors)},
			{Key: "identifier", Value: allOf(x.ids[p]), Known: true},
		}
	}
	return all
}
