package wire

// A preamble holds the sizes of what a new [Stream] writes in addition to a value, in bytes.
type preamble struct {
	definitions int // of the type, and of the types within it
	number      int // of the type
}

// preambleOf returns the preamble of the values of a type.
func preambleOf(n *sender) preamble {
	var types typeTable
	number := types.define(n)
	return preamble{definitions: len(types.appendDefinitions(nil, 0)), number: uintSize(zigzag(number))}
}

// A sizer counts what a Stream would write in addition to a message. It does not take into
// account that two types of a message may have definitions in common.
type sizer struct {
	extra int
	seen  [8]*sendPlan // types in interfaces whose definitions are counted
}

// dynamic counts the preamble of a value in an interface, which takes n bytes.
func (s *sizer) dynamic(plan *sendPlan, n int) {
	s.extra += plan.preamble.number + uintSize(uint64(n))
	for i, seen := range s.seen {
		if seen == plan {
			return
		}
		if seen == nil {
			s.seen[i] = plan
			s.extra += plan.preamble.definitions
			return
		}
	}
}

// total returns the size of a message whose value takes n bytes.
func (s *sizer) total(plan *sendPlan, n int) int {
	n += s.extra + plan.preamble.number
	return plan.preamble.definitions + uintSize(uint64(n)) + n
}
