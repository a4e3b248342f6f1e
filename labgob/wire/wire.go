// Package wire encodes and decodes the messages between nodes.
//
// A message follows the rules of encoding/gob: fields are matched by name, zero fields are
// omitted, fields that the receiver does not have are skipped, and a field that was not
// sent leaves the receiver's variable unchanged. The code for a type is compiled once, and
// so is the code for each pair of a sent and a received type.
//
// Passing a message from one goroutine to another needs no synchronisation that the race
// detector can see, and adds none. So the detector finds races between nodes as on a real
// network. The files cache.go, goroutine.go and bytes.go explain how. Marshal, Unmarshal and
// Text must not be called between runtime.RaceDisable and RaceEnable. The other methods
// may.
//
// Where gob's rules are surprising, this package differs from gob:
//   - Channels and functions are errors, also as fields of structs, which gob omits.
//   - If the pointer of a type has the methods that encode it, they are used everywhere.
//   - Cycles, and panics in the methods of a type, are errors.
//   - A nil interface in a slice can be skipped.
//   - Two fields of one received type may have different types at the sender.
package wire

import (
	"errors"
	"fmt"
	"reflect"
	"unsafe"
)

// A Message is an encoded value. It is immutable. The zero Message is empty.
type Message struct{ m *message }

// inline is the number of bytes for which a message needs no second allocation.
const inline = 88

// Only norace functions may access the fields of a message.
type message struct {
	plan  *sendPlan
	body  []byte
	size  int
	space [inline]byte
}

// Marshal encodes v, or the value that v points to. It must run in the sender's
// goroutine.
//
// If v cannot be encoded, the error names the field and the remedy. Fields with
// lower-case names are reported as a complaint; see labgob.Listen.
func Marshal(v any) (Message, error) { return marshal(v, "") }

// MarshalReply is like Marshal for the reply of a method. Complaints name the method,
// because the call stack contains no line of the student's code.
func MarshalReply(v any, method string) (Message, error) { return marshal(v, method) }

func marshal(v any, method string) (Message, error) {
	plan, p, err := valueOf(v)
	if err != nil {
		return Message{}, err
	}
	m := new(message)
	e := encoder{buf: m.room(), method: method}
	if err := e.whole(plan, p); err != nil {
		return Message{}, err
	}
	m.seal(plan, e.buf, e.size.total(plan, len(e.buf)))
	return Message{m}, nil
}

// valueOf returns the plan for v, and the address of the value to encode.
func valueOf(v any) (*sendPlan, unsafe.Pointer, error) {
	word := *(*eface)(unsafe.Pointer(&v))
	if word.word == nil {
		return nil, nil, errors.New("labgob: a nil interface cannot be encoded; use a value")
	}
	plan := sendPlanFor(word)
	if plan.err != nil {
		return nil, nil, plan.err
	}
	p, indir := plan.pointer(word)
	if p = follow(p, indir); p == nil {
		return nil, nil, fmt.Errorf("labgob: a nil pointer of type %s cannot be encoded; use a value", plan.typ)
	}
	return plan, p, nil
}

//go:norace
func (m *message) room() []byte { return m.space[:0] }

//go:norace
func (m *message) seal(plan *sendPlan, body []byte, size int) {
	m.plan = plan
	m.body = body
	m.size = size
}

//go:norace
func (m *message) open() (plan *sendPlan, body []byte, size int) {
	return m.plan, m.body, m.size
}

// read returns the parts of the message. Ordinary code may read the plan afterwards.
func (m Message) read() (plan *sendPlan, body []byte) {
	if m.m == nil {
		return nil, nil
	}
	plan, body, _ = m.m.open()
	acquirePlans()
	return plan, body
}

// Unmarshal stores the message in the variable that ptr points to. It must run in the
// receiver's goroutine.
//
// If the types do not fit, the error names both. Old content that remains because it was
// not sent is reported as a complaint; see labgob.Listen. Fields that the sent type does
// not have keep their content and are not reported.
func (m Message) Unmarshal(ptr any) error { return m.UnmarshalValue(reflect.ValueOf(ptr)) }

// UnmarshalValue is like Unmarshal for the pointer in ptr.
func (m Message) UnmarshalValue(ptr reflect.Value) error {
	plan, body := m.read()
	if plan == nil {
		return errors.New("labgob: the message is empty")
	}
	if ptr.Kind() != reflect.Pointer || ptr.IsNil() {
		return fmt.Errorf("labgob: a %s can only be stored through a non-nil pointer; pass the address of a variable", plan)
	}
	t := ptr.Type().Elem()
	to := receivePlanFor(plan, t)
	if to.err != nil {
		return to.err
	}
	d := decoder{buf: body, from: plan.dialect}
	return d.decode(to, t, ptr.UnsafePointer())
}

// Size returns about how many bytes a new [Stream] would write for the message, including
// the definitions of its types. The size is exact for messages without interfaces, and the
// same in every process.
func (m Message) Size() int {
	if m.m == nil {
		return 0
	}
	_, _, size := m.m.open()
	return size
}

// Hash returns a hash of the contents and of the name of the sent type. It is the same in
// every process, and for equal maps.
func (m Message) Hash() uint64 {
	if m.m == nil {
		return 0
	}
	seed, body := m.m.contents()
	return hashBytes(seed, body)
}

//go:norace
func (m *message) contents() (seed uint64, body []byte) { return m.plan.hash, m.body }

// Type returns the sent type without its pointers. It is nil for the zero Message, and for a
// message of another process.
func (m Message) Type() reflect.Type {
	if m.m == nil {
		return nil
	}
	return m.m.typ()
}

//go:norace
func (m *message) typ() reflect.Type { return m.plan.base }
