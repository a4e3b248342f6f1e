package wire

import (
	"unsafe"

	"distlabs/labgob/internal/gobtype"
)

// Valid reports whether v can be encoded without a complaint. It only looks at the parts of
// v that its type does not decide, so it is much faster than [Marshal]. It may return false
// for a valid value. Marshal gives the final answer and the reason.
//
// Deprecated: [Marshal] and [Stream.Write] check a value while they encode it.
func Valid(v any) bool {
	word := *(*eface)(unsafe.Pointer(&v))
	return word.word != nil && validIn(word, sendPlanFor(word), 0)
}

// validIn checks the value in an interface.
func validIn(word eface, plan *sendPlan, depth int) bool {
	if plan.err != nil || len(plan.lower) > 0 {
		return false
	}
	p, indir := plan.pointer(word)
	p = follow(p, indir)
	return p != nil && valid(plan.root, p, depth+1)
}

// valid checks the value at p.
func valid(n *sender, p unsafe.Pointer, depth int) bool {
	if n.static {
		return true
	}
	if depth > gobtype.MaxDepth {
		return false
	}
	switch n.op {
	case opStruct:
		for i := range n.fields {
			f := &n.fields[i]
			if f.node.static {
				continue
			}
			if field := follow(unsafe.Add(p, f.off), f.indir); field != nil && !valid(f.node, field, depth+1) {
				return false
			}
		}
		return true
	case opSlice:
		h := *(*sliceHeader)(p)
		for i := range h.len {
			elem := follow(unsafe.Add(h.data, uintptr(i)*elemSize(n)), n.elemIndir)
			if elem == nil || !valid(n.elem, elem, depth+1) {
				return false
			}
		}
		return true
	case opInterface:
		if !n.empty {
			return false
		}
		word := *(*eface)(p)
		if word.word == nil {
			return true
		}
		plan := sendPlanFor(word)
		return plan.name != "" && validIn(word, plan, depth)
	}
	return false
}
