package labrpc

import (
	"cmp"
	"slices"

	"distlabs/labrpc/trace"
)

// If several goroutines do something at the same virtual time, the Go scheduler
// decides about their order, and it is different in each run. To repeat a run with
// its seed, the dispatcher waits until all other goroutines wait. Then it sorts
// their operations by content, and takes one choice at a time.

// settle waits until all other goroutines wait. It is hidden from the race
// detector, so it does not order them.
//
//go:norace
func (n *Network) settle() {
	if n.cfg.Settle != nil {
		hide()
		n.cfg.Settle()
		unhide()
	}
}

// A rank determines the order of an op among those that happen at the same time.
type rank struct {
	node   NodeID
	part   int // which ops of the node it may change places with
	class  int // log lines first, then states, and then what blocks a goroutine
	kind   opKind
	id     uint64 // of a call, its stream; of a reply, its call
	method string
	hash   uint64
	op     op
}

//go:norace
func (a *rank) compare(b *rank) int {
	c := cmp.Or(cmp.Compare(a.node, b.node), cmp.Compare(a.part, b.part), cmp.Compare(a.class, b.class))
	if c != 0 || a.class == 0 {
		return c
	}
	return cmp.Or(
		cmp.Compare(a.kind, b.kind),
		cmp.Compare(a.id, b.id),
		cmp.Compare(a.method, b.method),
		cmp.Compare(a.hash, b.hash),
	)
}

// inOrder sorts ops that happened at the same time, so that their order does not
// depend on the Go scheduler. A node's log lines keep their order, and so do its
// states. A Save or Apply stays between the ops of its node before and after it. A
// goroutine waits after a Call or a reply, so these are its last ops at that time and
// may change places.
// The end of the network comes before everything else that happens at its time.
//
//go:norace
func (n *Network) inOrder(ops []op) {
	endFirst(ops)
	for len(ops) > 1 {
		end := 0
		for end < len(ops) && ops[end].kind <= opEvent {
			end++
		}
		n.sort(ops[:end])
		ops = ops[min(end+1, len(ops)):] // the other kinds keep their places
	}
}

// endFirst moves opClose to the beginning. It is a norace function like become.
//
//go:norace
func endFirst(ops []op) {
	for i := range ops {
		if ops[i].kind == opClose {
			for ; i > 0; i-- {
				ops[i], ops[i-1] = ops[i-1], ops[i]
			}
			return
		}
	}
}

//go:norace
func (n *Network) sort(ops []op) {
	if len(ops) < 2 {
		return
	}
	parts := make(map[NodeID]int)
	ranks := n.ranks[:0]
	for i := range ops {
		r := rank{op: ops[i], kind: ops[i].kind, class: 2}
		switch o := &r.op; o.kind {
		case opCall:
			r.node = o.call.end.from
			r.id = n.streamOf(o.call.end).key
			r.method = o.call.method
			r.hash = o.call.args.Hash()
		case opReply:
			r.node = o.inc.id()
			r.id = o.call.id
			r.method = o.call.method
			r.hash = o.msg.Hash()
		case opDead:
			r.node = o.inc.id()
			r.id = o.call.id
			r.method = o.call.method
		case opEvent:
			r.node = NodeID(o.event.Node)
			r.class = 0
			if o.event.Kind == trace.State {
				r.class = 1
			}
			if o.inc != nil {
				r.node = o.inc.id()
			}
		}
		if r.kind == opEvent && r.op.event.Kind != trace.LogLine && r.op.event.Kind != trace.State {
			parts[r.node]++
			r.part = parts[r.node]
			parts[r.node]++
		} else {
			r.part = parts[r.node]
		}
		ranks = append(ranks, r)
	}
	slices.SortStableFunc(ranks, func(a, b rank) int { return a.compare(&b) })
	for i := range ranks {
		ops[i].become(&ranks[i].op)
		ranks[i] = rank{}
	}
	n.ranks = ranks
}

// become copies from in a norace function.
//
//go:norace
func (o *op) become(from *op) { *o = *from }
