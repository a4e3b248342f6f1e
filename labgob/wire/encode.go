package wire

import (
	"encoding"
	"encoding/gob"
	"fmt"
	"math"
	"math/bits"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unsafe"

	"distlabs/labgob/internal/complaint"
	"distlabs/labgob/internal/gobtype"
)

// A failure is the reason why a value cannot be encoded, without the place.
type failure struct{ error }

// An encoder encodes one value. The race detector sees it read the value, but not write the bytes.
//
// The methods that run for every log entry are norace, because checking their accesses to the encoder and its plans
// would take most of the time. They report their reads of the value with raceRead. Other functions that read the value
// must never be inlined into them, where those reads would go unchecked.
type encoder struct {
	buf    []byte
	depth  int
	size   sizer
	method string    // whose reply this is, for complaints; or ""
	stream *Stream   // to which the value is written; nil for a message
	recent *sendPlan // of the last value in an interface, because the next one often has the same type

	numbered *sendPlan // the last type whose number was looked up in the stream
	number   int64

	tracing bool // keep the path; only for the second run that finds the place of an error
	path    []string
}

type sliceHeader struct {
	data     unsafe.Pointer
	len, cap int
}

type eface struct{ word, data unsafe.Pointer }

//go:norace
func (e *encoder) uint(x uint64) { e.buf = appendUint(e.buf, x) }

//go:norace
func (e *encoder) raw(p unsafe.Pointer, n int) {
	e.buf = appendUint(e.buf, uint64(n))
	e.buf = appendRaw(e.buf, p, n)
}

// enterField and leave maintain the path to the current value.
func (e *encoder) enterField(name string) {
	if e.tracing {
		e.path = append(e.path, "."+name)
	}
}

func (e *encoder) leave() {
	if e.tracing {
		e.path = e.path[:len(e.path)-1]
	}
}

func (e *encoder) fail(format string, args ...any) { panic(failure{fmt.Errorf(format, args...)}) }

//go:norace
func (e *encoder) down() {
	if e.depth++; e.depth > gobtype.MaxDepth {
		e.fail("is nested more than %d levels deep, probably because of a cycle; cyclic values cannot be encoded", gobtype.MaxDepth)
	}
}

// top encodes a value at the top of a message or of an interface. As in gob, a
// value that is not a struct has a zero before it.
//
//go:norace
func (e *encoder) top(plan *sendPlan, p unsafe.Pointer) {
	if plan.root.op != opStruct {
		e.buf = appendByte(e.buf, 0)
	}
	e.value(plan.root, p)
}

//go:noinline
//go:nocheckptr
func follow(p unsafe.Pointer, indir int) unsafe.Pointer {
	for ; indir > 0 && p != nil; indir-- {
		p = *(*unsafe.Pointer)(p)
	}
	return p
}

func loadInt(p unsafe.Pointer, size uintptr) int64 {
	unused := 64 - 8*size // the bits of an int64 that are only its sign
	return int64(loadUint(p, size)<<unused) >> unused
}

func loadUint(p unsafe.Pointer, size uintptr) uint64 {
	switch size {
	case 8:
		return *(*uint64)(p)
	case 4:
		return uint64(*(*uint32)(p))
	case 2:
		return uint64(*(*uint16)(p))
	}
	return uint64(*(*uint8)(p))
}

func loadFloat(p unsafe.Pointer, size uintptr) float64 {
	if size == 8 {
		return *(*float64)(p)
	}
	return float64(*(*float32)(p))
}

func loadComplex(p unsafe.Pointer, size uintptr) complex128 {
	if size == 16 {
		return *(*complex128)(p)
	}
	return complex128(*(*complex64)(p))
}

// float reverses the bytes, so that round numbers become short.
func (e *encoder) float(f float64) { e.uint(bits.ReverseBytes64(math.Float64bits(f))) }

// value encodes the value at p, even if it is zero.
//
//go:norace
//go:nocheckptr
func (e *encoder) value(n *sender, p unsafe.Pointer) {
	if n.op <= opBytes {
		e.basic(n, p)
		return
	}
	e.down()
	switch n.op {
	case opSlice:
		raceRead(p, int(n.size))
		h := *(*sliceHeader)(p)
		e.elements(n, h.data, h.len, elemSize(n))
	case opArray:
		e.elements(n, p, n.length, elemSize(n))
	case opMap:
		e.mapping(n, p)
	case opStruct:
		e.structure(n, p)
	case opInterface:
		e.iface(n, p)
	case opSelf:
		e.self(n, p)
	}
	e.depth--
}

// basic encodes a value that contains no other values.
//
//go:noinline
//go:nocheckptr
func (e *encoder) basic(n *sender, p unsafe.Pointer) {
	switch n.op {
	case opBool:
		if *(*bool)(p) {
			e.uint(1)
		} else {
			e.uint(0)
		}
	case opInt:
		e.uint(zigzag(loadInt(p, n.size)))
	case opUint:
		e.uint(loadUint(p, n.size))
	case opFloat:
		e.float(loadFloat(p, n.size))
	case opComplex:
		c := loadComplex(p, n.size)
		e.float(real(c))
		e.float(imag(c))
	case opString:
		s := *(*string)(p)
		e.raw(unsafe.Pointer(unsafe.StringData(s)), len(s))
	case opBytes:
		h := *(*sliceHeader)(p)
		raceRead(h.data, h.len)
		e.raw(h.data, h.len)
	}
}

// elemSize returns the distance between two elements, which may be pointers.
func elemSize(n *sender) uintptr {
	if n.elemIndir > 0 {
		return unsafe.Sizeof(uintptr(0))
	}
	return n.elem.size
}

// structure encodes the fields that are not zero, each after the difference between
// its index and the previous one. A zero ends the struct.
//
//go:norace
//go:nocheckptr
func (e *encoder) structure(n *sender, base unsafe.Pointer) {
	last := -1
	for i := range n.fields {
		f := &n.fields[i]
		p := unsafe.Add(base, f.off)
		if f.indir > 0 {
			if p = follow(p, f.indir); p == nil {
				continue
			}
		}
		// Most fields are integers or strings. Handling them here saves two calls and a second read.
		switch node := f.node; {
		case node.op == opInt && node.size == 8:
			raceRead(p, 8)
			x := *(*int64)(p)
			if x == 0 {
				continue
			}
			e.buf = appendUint(appendUint(e.buf, uint64(i-last)), zigzag(x))
		case node.op == opString:
			raceRead(p, int(node.size))
			s := *(*string)(p)
			if s == "" {
				continue
			}
			e.uint(uint64(i - last))
			e.raw(unsafe.Pointer(unsafe.StringData(s)), len(s))
		case unsent(node, p):
			continue
		default:
			e.uint(uint64(i - last))
			e.enterField(f.name)
			e.value(node, p)
			e.leave()
		}
		last = i
	}
	e.buf = appendByte(e.buf, 0)
}

// unsent reports whether gob omits a field with the value at p.
//
//go:noinline
//go:nocheckptr
func unsent(n *sender, p unsafe.Pointer) bool {
	switch n.op {
	case opBool:
		return !*(*bool)(p)
	case opInt:
		return loadInt(p, n.size) == 0
	case opUint:
		return loadUint(p, n.size) == 0
	case opFloat:
		return loadFloat(p, n.size) == 0
	case opComplex:
		return loadComplex(p, n.size) == 0
	case opString:
		return *(*string)(p) == ""
	case opBytes, opSlice:
		return (*(*sliceHeader)(p)).len == 0
	case opMap, opInterface:
		return *(*unsafe.Pointer)(p) == nil
	case opSelf:
		v, ok := selfReceiver(n.typ, n.raw.EncIndir, p)
		return !ok || v.IsZero()
	}
	return false // structs and arrays are always sent
}

//go:norace
func (e *encoder) elements(n *sender, data unsafe.Pointer, count int, step uintptr) {
	e.uint(uint64(count))
	for i := range count {
		p := unsafe.Add(data, uintptr(i)*step)
		if n.elemIndir > 0 {
			p = follow(p, n.elemIndir)
		}
		if e.tracing {
			e.path = append(e.path, "["+strconv.Itoa(i)+"]")
		}
		if p == nil {
			e.fail("is a nil pointer, which cannot be encoded in a slice or array; omit it or use a value")
		}
		e.value(n.elem, p)
		e.leave()
	}
}

// mapping encodes the entries in the order of their keys, so that equal maps have
// equal messages.
//
//go:noinline
func (e *encoder) mapping(n *sender, p unsafe.Pointer) {
	m := reflect.NewAt(n.typ, p).Elem()
	count := m.Len()
	e.uint(uint64(count))
	if count == 0 {
		return
	}
	key, elem := reflect.New(n.typ.Key()), reflect.New(n.typ.Elem())
	spans := make([]span, 0, count)
	from := len(e.buf)
	for it := m.MapRange(); it.Next(); {
		key.Elem().SetIterKey(it)
		elem.Elem().SetIterValue(it)
		var s span
		s.start = len(e.buf)
		if e.tracing {
			e.path = append(e.path, "[key]")
		}
		e.entry(n.key, n.keyIndir, key.UnsafePointer())
		e.leave()
		s.mid = len(e.buf)
		if e.tracing {
			e.path = append(e.path, fmt.Sprintf("[%.40v]", key.Elem()))
		}
		e.entry(n.elem, n.elemIndir, elem.UnsafePointer())
		e.leave()
		s.end = len(e.buf)
		spans = append(spans, s)
	}
	if count > 1 {
		b := e.buf
		slices.SortFunc(spans, func(x, y span) int { return compareKeys(b, n.key.op, x, y) })
		permute(b, from, spans)
	}
}

func (e *encoder) entry(n *sender, indir int, p unsafe.Pointer) {
	p = follow(p, indir)
	if p == nil {
		e.fail("is a nil pointer, which cannot be encoded in a map; omit it or use a value")
	}
	e.value(n, p)
}

// iface encodes the name of the dynamic type and then the value.
//
//go:norace
//go:nocheckptr
func (e *encoder) iface(n *sender, p unsafe.Pointer) {
	raceRead(p, int(n.size))
	var word eface
	if n.empty {
		word = *(*eface)(p)
	} else if v := reflect.NewAt(n.typ, p).Elem().Elem(); v.IsValid() {
		boxed := v.Interface()
		word = *(*eface)(unsafe.Pointer(&boxed))
	}
	if word.word == nil {
		e.uint(0)
		return
	}
	plan := e.recent
	if plan == nil || plan.word != word.word {
		plan = sendPlanFor(word)
		e.recent = plan
	}
	if plan.err != nil {
		e.fail("holds a %s: %w", plan.typ, plan.err)
	}
	name := plan.registered()
	if name == "" {
		panic(failure{gobtype.NotRegistered(plan.typ)})
	}
	if len(plan.lower) > 0 {
		e.complain(plan)
	}
	data, indir := plan.pointer(word)
	if data = follow(data, indir); data == nil {
		e.fail("holds a nil pointer of type %s, which cannot be encoded; use a nil interface or a value", plan.typ)
	}
	e.raw(unsafe.Pointer(unsafe.StringData(name)), len(name))
	if e.stream != nil {
		e.stream.dynamic(e, plan, data)
		return
	}
	start := len(e.buf)
	e.top(plan, data)
	e.size.dynamic(plan, len(e.buf)-start)
}

// selfReceiver returns the receiver of the methods that encode or decode the value
// of type t at p. ok is false if a pointer on the way is nil.
func selfReceiver(t reflect.Type, indir int, p unsafe.Pointer) (_ reflect.Value, ok bool) {
	v := reflect.NewAt(t, p)
	if indir < 0 {
		return v, true
	}
	v = v.Elem()
	for ; indir > 0; indir-- {
		if v.IsNil() {
			return v, false
		}
		v = v.Elem()
	}
	return v, true
}

//go:noinline
func (e *encoder) self(n *sender, p unsafe.Pointer) {
	v, ok := selfReceiver(n.typ, n.raw.EncIndir, p)
	if !ok {
		e.fail("is a nil pointer, which cannot be encoded; use a value")
	}
	var data []byte
	var err error
	if n.raw.Enc == gobtype.Gob {
		data, err = v.Interface().(gob.GobEncoder).GobEncode()
	} else {
		data, err = v.Interface().(encoding.BinaryMarshaler).MarshalBinary()
	}
	if err != nil {
		e.fail("of type %s cannot be encoded: %w", n.typ, err)
	}
	raceRead(unsafe.Pointer(unsafe.SliceData(data)), len(data))
	e.raw(unsafe.Pointer(unsafe.SliceData(data)), len(data))
}

// complain reports the lower-case fields of the plan's type.
func (e *encoder) complain(plan *sendPlan) {
	if e.tracing {
		return
	}
	where := complaint.Where()
	if where == "" && e.method != "" {
		where = "the reply to " + e.method
	}
	gobtype.Complain(plan.typ, plan.lower, where)
}

// whole encodes the value at p and reports its lower-case fields. An error names the place.
func (e *encoder) whole(plan *sendPlan, p unsafe.Pointer) error {
	if len(plan.lower) > 0 {
		e.complain(plan)
	}
	if err := e.encode(plan, p); err != nil {
		return explain(plan, p, err)
	}
	return nil
}

// encode encodes the value at p. If this fails or a method of a type panics, it
// returns an error without the place.
func (e *encoder) encode(plan *sendPlan, p unsafe.Pointer) (err error) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case failure:
			err = r.error
		default:
			err = fmt.Errorf("caused a panic during encoding: %v", r)
		}
	}()
	e.top(plan, p)
	return nil
}

// explain encodes the value again to find the place of the error.
func explain(plan *sendPlan, p unsafe.Pointer, err error) error {
	again := encoder{tracing: true}
	if second := again.encode(plan, p); second != nil {
		err = second
	}
	if again.depth > gobtype.MaxDepth {
		again.path = append(again.path[:6], "…")
	}
	return fmt.Errorf("labgob: %s%s %w", plan.root.typ, strings.Join(again.path, ""), err)
}
