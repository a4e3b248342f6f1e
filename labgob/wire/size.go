package wire

import (
	"bytes"
	"encoding/gob"
	"reflect"
)

// A preamble is what a new gob encoder writes in addition to a value. Gob numbers types in
// the order in which a process first uses them, so preambles differ between processes.
type preamble struct {
	types string // the definitions of the types
	id    uint64 // the number of the type, as it is encoded
}

// basicTypes has the numbers that gob documents.
var basicTypes = map[op]int64{
	opBool: 1, opInt: 2, opUint: 3, opFloat: 4, opBytes: 5, opString: 6, opComplex: 7, opInterface: 8,
}

// A place is a type that no other package can use.
type place int8

// measure returns the preamble of values of type t, which is the type of a sender. It lets
// gob encode an empty map of them, because that calls no method of t, and leaves out the
// definition of the map.
func measure(t reflect.Type) (p preamble) {
	var out bytes.Buffer
	if gob.NewEncoder(&out).EncodeValue(reflect.New(reflect.MapOf(reflect.TypeFor[place](), t))) != nil {
		return p
	}
	b := out.Bytes()
	for first := true; ; first = false {
		length, body := ReadUint(b, 0)
		id, _ := ReadUint(b, body)
		if id&1 == 0 { // the map itself; a definition has a negative number
			return p
		}
		end := body + int(length)
		if !first {
			if p.types == "" {
				p.id = zigzag(-unzigzag(id))
			}
			p.types += string(b[:end])
		}
		b = b[end:]
	}
}

// A sizer counts what gob would write in addition to our bytes. It does not take into
// account that two types of a message may have definitions in common.
type sizer struct {
	extra int
	seen  [8]*sendPlan // types in interfaces whose definitions are counted
}

// dynamic counts the preamble of a value in an interface, which takes n bytes.
func (s *sizer) dynamic(plan *sendPlan, n int) {
	s.extra += uintSize(plan.preamble.id) + uintSize(uint64(n))
	for i, seen := range s.seen {
		if seen == plan {
			return
		}
		if seen == nil {
			s.seen[i] = plan
			s.extra += len(plan.preamble.types)
			return
		}
	}
}

// total returns the size of a message whose value takes n bytes.
func (s *sizer) total(plan *sendPlan, n int) int {
	n += s.extra + uintSize(plan.preamble.id)
	return len(plan.preamble.types) + uintSize(uint64(n)) + n
}
