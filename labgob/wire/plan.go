package wire

import (
	"fmt"
	"reflect"
	"sync/atomic"
	"unsafe"

	"distlabs/labgob/internal/gobtype"
)

// An op is the kind of a value. The kinds up to opBytes contain no other values.
type op uint8

const (
	opBool op = iota
	opInt
	opUint
	opFloat
	opComplex
	opString
	opBytes
	opSlice
	opArray
	opMap
	opStruct
	opInterface
	opSelf // the type encodes itself
)

// A sender describes how to encode a type. It is read-only after its plan has been
// published.
type sender struct {
	op   op
	typ  reflect.Type // without pointers, except for opSelf; nil if another process has sent it
	size uintptr
	raw  gobtype.Shape // for opSelf
	away string        // the name of the type, if another process has sent it

	key, elem           *sender // of a map; elem also of a slice or array
	keyIndir, elemIndir int
	length              int // of an array
	fields              []sentField

	empty  bool // opInterface: it has no methods
	static bool // the type decides whether its values can be encoded
	prints bool // Text shows what the type's String method returns
}

// String returns the name of the type, for errors.
func (n *sender) String() string {
	if n.typ == nil {
		return n.away
	}
	return n.typ.String()
}

// A sentField is a field that is encoded. Its number in a message is its index.
type sentField struct {
	name  string
	off   uintptr
	indir int // the number of pointers to the value
	node  *sender
}

// A sendPlan describes how to encode a value of a type. Each type has one.
type sendPlan struct {
	word     unsafe.Pointer // the type, as in the first word of an interface
	typ      reflect.Type
	base     reflect.Type // typ without its pointers
	root     *sender
	indir    int  // the number of pointers from typ to root
	direct   bool // an interface holds the value of typ itself, not a pointer to it
	lower    []gobtype.LowerCaseField
	err      error
	hash     uint64 // of the name of the type
	name     string // as registered, or "" if it was not when the plan was compiled
	preamble preamble
	dialect  *dialect // of the process that has sent the type; nil for this one

	lastSize atomic.Int64 // of the last value written to a Stream, in bytes; only set under the race detector
}

// A receiver describes how to store a value of one type in a variable of another
// type. If the variable does not exist, only skip is set.
type receiver struct {
	op   op
	typ  reflect.Type // without pointers
	size uintptr
	name string // of the field or type, for errors
	raw  gobtype.Shape
	skip *sender // set if the value has no destination

	key, elem         *receiver
	keyType, elemType reflect.Type // with their pointers
	length            int
	fields            []storedField
	matched           int // the number of fields with a destination

	empty bool // opInterface: it has no methods
}

// A storedField is the destination of a sentField, and has the same index.
type storedField struct {
	name  string
	index []int // the path, if it leads through an embedded pointer
	off   uintptr
	typ   reflect.Type
	node  *receiver

	pointer bool // typ is a pointer
}

// A receivePlan describes how to store a message of one type in a variable of
// another type. Each pair of types has one.
type receivePlan struct {
	root *receiver
	err  error
}

// A sendCompiler compiles senders. The map is for recursive types.
type sendCompiler struct {
	done map[reflect.Type]*sender
}

// compile returns the sender for type t, and the number of pointers from t to the
// value.
func (c *sendCompiler) compile(t reflect.Type) (*sender, int) {
	shape, err := gobtype.ShapeOf(t)
	if err != nil {
		panic(err)
	}
	if shape.Enc != gobtype.No {
		warm(t)
		return &sender{op: opSelf, typ: t, size: t.Size(), raw: shape, static: true}, 0
	}
	b := shape.Base
	if n := c.done[b]; n != nil {
		return n, shape.Indir
	}
	n := &sender{typ: b, size: b.Size(), raw: shape, prints: prints(b)}
	c.done[b] = n
	warm(b)
	n.static = b.Kind() <= reflect.Complex128 || b.Kind() == reflect.String
	switch b.Kind() {
	case reflect.Bool:
		n.op = opBool
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		n.op = opInt
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64, reflect.Uintptr:
		n.op = opUint
	case reflect.Float32, reflect.Float64:
		n.op = opFloat
	case reflect.Complex64, reflect.Complex128:
		n.op = opComplex
	case reflect.String:
		n.op = opString
	case reflect.Slice:
		n.op = opSlice
		if b.Elem().Kind() == reflect.Uint8 {
			n.op, n.static = opBytes, true
			break
		}
		n.elem, n.elemIndir = c.compile(b.Elem())
		n.static = n.elem.static && n.elemIndir == 0
	case reflect.Array:
		n.op, n.length = opArray, b.Len()
		n.elem, n.elemIndir = c.compile(b.Elem())
		n.static = n.elem.static && n.elemIndir == 0
	case reflect.Map:
		n.op = opMap
		n.key, n.keyIndir = c.compile(b.Key())
		n.elem, n.elemIndir = c.compile(b.Elem())
		n.static = n.key.static && n.keyIndir == 0 && n.elem.static && n.elemIndir == 0
	case reflect.Struct:
		n.op = opStruct
		static := true // n.static must stay false until a recursive type is complete
		for f := range b.Fields() {
			if f.IsExported() {
				node, indir := c.compile(f.Type)
				n.fields = append(n.fields, sentField{name: f.Name, off: f.Offset, indir: indir, node: node})
				static = static && node.static
			}
		}
		n.static = static
	case reflect.Interface:
		n.op = opInterface
		n.empty = b.NumMethod() == 0
	default:
		panic(fmt.Errorf("labgob: a %s cannot be encoded", b))
	}
	return n, shape.Indir
}

// warm makes reflect create the pointer types that are needed for values of type t.
// If a student's goroutine created them, the race detector would order it before
// all later goroutines that use them.
func warm(t reflect.Type) {
	reflect.PointerTo(t)
	switch t.Kind() {
	case reflect.Map:
		reflect.PointerTo(t.Key())
		reflect.PointerTo(t.Elem())
	case reflect.Slice, reflect.Array, reflect.Pointer:
		reflect.PointerTo(t.Elem())
	}
}

// wireID returns gob's identity of a sent type. All signed integers have the same,
// for example.
func wireID(n *sender) any {
	switch n.op {
	case opSlice, opArray, opMap, opStruct, opSelf:
		if n.typ == nil {
			return n.away
		}
		return n.typ
	}
	return n.op
}

// A receiveCompiler compiles receivers. The map is for recursive types.
type receiveCompiler struct {
	done map[typePair]*receiver
}

type typePair struct {
	from *sender
	to   reflect.Type
}

// compatible reports whether gob can store the values of from in a variable of type
// t. It does not check the fields of structs.
func compatible(from *sender, t reflect.Type, seen map[reflect.Type]any) bool {
	if id, ok := seen[t]; ok {
		return id == wireID(from)
	}
	seen[t] = wireID(from)
	shape, err := gobtype.ShapeOf(t)
	if err != nil {
		return false
	}
	sent := gobtype.No
	if from.op == opSelf {
		sent = from.raw.Enc
	}
	if shape.Dec != sent {
		return false
	}
	if sent != gobtype.No {
		return true
	}
	switch b := shape.Base; b.Kind() {
	case reflect.Bool:
		return from.op == opBool
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return from.op == opInt
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64, reflect.Uintptr:
		return from.op == opUint
	case reflect.Float32, reflect.Float64:
		return from.op == opFloat
	case reflect.Complex64, reflect.Complex128:
		return from.op == opComplex
	case reflect.String:
		return from.op == opString
	case reflect.Interface:
		return from.op == opInterface
	case reflect.Array:
		return from.op == opArray && b.Len() == from.length && compatible(from.elem, b.Elem(), seen)
	case reflect.Map:
		return from.op == opMap && compatible(from.key, b.Key(), seen) && compatible(from.elem, b.Elem(), seen)
	case reflect.Slice:
		if b.Elem().Kind() == reflect.Uint8 {
			return from.op == opBytes
		}
		elem, err := gobtype.ShapeOf(b.Elem())
		return err == nil && from.op == opSlice && compatible(from.elem, elem.Base, seen)
	case reflect.Struct:
		return true
	}
	return false
}

// compile returns the receiver that stores the values of from in a variable of type
// t. The place is called what in errors.
func (c *receiveCompiler) compile(from *sender, t reflect.Type, what string) *receiver {
	shape, err := gobtype.ShapeOf(t)
	if err != nil {
		panic(err)
	}
	if shape.Dec != gobtype.No {
		warm(shape.Base)
		return &receiver{op: opSelf, typ: shape.Base, size: shape.Base.Size(), raw: shape, name: what}
	}
	b := shape.Base
	if b.Kind() == reflect.Struct && from.op != opStruct {
		panic(fmt.Errorf("labgob: %s was sent as a %s and cannot be received as the struct %s; "+
			"use the same type on both sides", what, from, b))
	}
	if n := c.done[typePair{from, b}]; n != nil {
		return n
	}
	n := &receiver{op: from.op, typ: b, size: b.Size(), raw: shape, name: what}
	c.done[typePair{from, b}] = n
	warm(b)
	switch from.op {
	case opSlice, opArray:
		n.length = from.length
		n.elemType = b.Elem()
		n.elem = c.compile(from.elem, b.Elem(), "element of "+what)
	case opMap:
		n.keyType, n.elemType = b.Key(), b.Elem()
		n.key = c.compile(from.key, b.Key(), "key of "+what)
		n.elem = c.compile(from.elem, b.Elem(), "element of "+what)
	case opStruct:
		c.fields(n, from, b)
	case opInterface:
		n.empty = b.NumMethod() == 0
	}
	return n
}

func (c *receiveCompiler) fields(n *receiver, from *sender, b reflect.Type) {
	for _, sent := range from.fields {
		f, ok := b.FieldByName(sent.name)
		if !ok {
			n.fields = append(n.fields, storedField{name: sent.name, node: &receiver{skip: sent.node}})
			continue
		}
		place := b.String() + "." + sent.name
		if !compatible(sent.node, f.Type, make(map[reflect.Type]any)) {
			panic(fmt.Errorf("labgob: field %s of %s was sent as a %s and cannot be received as a %s in %s; "+
				"use the same type on both sides",
				sent.name, from, sent.node, f.Type, b))
		}
		to := storedField{
			name:    sent.name,
			typ:     f.Type,
			node:    c.compile(sent.node, f.Type, place),
			pointer: f.Type.Kind() == reflect.Pointer,
		}
		if off, direct := offset(b, f.Index); direct {
			to.off = off
		} else {
			to.index = f.Index
		}
		n.fields = append(n.fields, to)
		n.matched++
	}
}

// offset returns the distance of a field, which may be promoted, from the start of
// its struct. direct is false if the path leads through a pointer.
func offset(t reflect.Type, index []int) (off uintptr, direct bool) {
	for i, x := range index {
		if i > 0 && t.Kind() == reflect.Pointer {
			return 0, false
		}
		f := t.Field(x)
		off += f.Offset
		t = f.Type
	}
	return off, true
}
