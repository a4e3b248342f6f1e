package wire

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"
	"unsafe"

	"distlabs/labgob/internal/gobtype"
)

// Messages also pass between processes. These may have been compiled from different versions
// of a program, so the sender describes its types, and the receiver matches their fields by name.
// As in gob, each type is described once for each connection.
//
// A value in an interface has the name of its type, so the sender also describes all registered
// types, and again if more are registered later.

// A Writer writes messages for another process. Each connection needs one for its direction. Only
// one goroutine at a time may use it.
type Writer struct {
	numbers    map[*sendPlan]uint64 // of the types that were described
	registered int                  // how many types were registered when they were described
}

// Append appends a message to b, which may be the zero Message.
func (w *Writer) Append(b []byte, m Message) []byte {
	plan, body := m.read()
	if plan == nil {
		return append(b, 0)
	}
	if plan.dialect != nil {
		panic("labgob: cannot forward a message from another process")
	}
	var types, names []byte
	number, known := w.numbers[plan]
	if n := gobtype.Registered(nil); n != w.registered {
		names, known = describeRegistered(), false
		w.registered = n
		w.numbers = make(map[*sendPlan]uint64)
	}
	if !known {
		number = uint64(len(w.numbers) + 1)
		w.numbers[plan] = number
		types = describe(map[string]*sender{"": plan.root})
	}
	_, _, size := m.m.open()
	b = appendUint(b, number)
	for _, part := range [][]byte{names, types} {
		b = append(appendUint(b, uint64(len(part))), part...)
	}
	b = appendUint(b, uint64(size))
	return append(b, body...)
}

// A Reader reads what a [Writer] of another process has written.
type Reader struct {
	dialect *dialect
	plans   []*sendPlan // by their numbers, from 1
}

// Read returns the message in b, which must not be changed afterwards.
func (r *Reader) Read(b []byte) (Message, error) {
	number, at := ReadUint(b, 0)
	if number == 0 && at == len(b) {
		return Message{}, nil
	}
	if at < 0 {
		return Message{}, errForeign
	}
	var parts [2][]byte
	for i := range parts {
		length, from := ReadUint(b, at)
		if from < 0 || length > uint64(len(b)-from) {
			return Message{}, errForeign
		}
		at = from + int(length)
		parts[i] = b[from:at]
	}
	size, at := ReadUint(b, at)
	if at < 0 {
		return Message{}, errForeign
	}
	if names := parts[0]; len(names) > 0 {
		d, err := dialectOf(names)
		if err != nil {
			return Message{}, err
		}
		r.dialect, r.plans = d, nil
	}
	if types := parts[1]; len(types) > 0 && r.dialect != nil {
		plan, err := r.dialect.plan(types)
		if err != nil {
			return Message{}, err
		}
		r.plans = append(r.plans, plan)
	}
	if number == 0 || number > uint64(len(r.plans)) {
		return Message{}, errForeign
	}
	m := new(message)
	m.seal(r.plans[number-1], unseen(b[at:]), int(min(size, 1<<40)))
	return Message{m}, nil
}

// unseen returns b, or a copy if the race detector has seen who wrote it.
//
//go:norace
func unseen(b []byte) []byte {
	if !raceEnabled {
		return b
	}
	return appendRaw(nil, unsafe.Pointer(unsafe.SliceData(b)), len(b))
}

var errForeign = errors.New("labgob: received a corrupt message from another process")

// A dialect has the types of a program that runs in other processes. There is one for all
// processes of the same program, and it remains, because the plans for receiving its types do.
type dialect struct {
	registered map[string]*sendPlan // immutable
	named      cache[namedType]

	mu    sync.Mutex           // protects the next field
	plans map[string]*sendPlan // by their descriptions
}

var dialects struct {
	sync.Mutex
	by map[string]*dialect // by the descriptions of their registered types
}

// namedTypes returns the cache of the types that the sender has registered.
func (d *dialect) namedTypes() *cache[namedType] {
	if d == nil {
		return &namedTypes
	}
	return &d.named
}

func dialectOf(description []byte) (*dialect, error) {
	dialects.Lock()
	defer dialects.Unlock()
	if d := dialects.by[string(description)]; d != nil {
		return d, nil
	}
	d := &dialect{plans: make(map[string]*sendPlan)}
	var err error
	if d.registered, err = d.read(description); err != nil {
		return nil, err
	}
	if dialects.by == nil {
		dialects.by = make(map[string]*dialect)
	}
	dialects.by[string(description)] = d
	return d, nil
}

// plan returns the plan of a described type.
func (d *dialect) plan(description []byte) (*sendPlan, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if plan := d.plans[string(description)]; plan != nil {
		return plan, nil
	}
	types, err := d.read(description)
	if err != nil || types[""] == nil {
		return nil, errors.Join(err, errForeign)
	}
	d.plans[string(description)] = types[""]
	return types[""], nil
}

// A description is a graph of types. They refer to each other by their indexes in Types.
type description struct {
	Names map[string]int // "" for the type of a message
	Types []describedType
}

type describedType struct {
	Op     op
	Name   string
	Size   uintptr
	Enc    gobtype.Self     `json:",omitempty"` // for opSelf
	Length int              `json:",omitempty"` // of an array
	Key    int              `json:",omitempty"` // of a map
	Elem   int              `json:",omitempty"` // of a map, slice or array
	Fields []describedField `json:",omitempty"`
}

type describedField struct {
	Name    string
	Type    int
	Pointer bool `json:",omitempty"`
}

func describeRegistered() []byte {
	types := make(map[string]reflect.Type)
	gobtype.Registered(func(name string, t reflect.Type) { types[name] = t })
	roots := make(map[string]*sender)
	for name, t := range types {
		zero := reflect.Zero(t).Interface()
		if plan := sendPlanFor(*(*eface)(unsafe.Pointer(&zero))); plan.err == nil {
			roots[name] = plan.root
		}
	}
	return describe(roots)
}

// describe returns the description of named types. It is the same in all processes of a program.
func describe(roots map[string]*sender) []byte {
	d := description{Names: make(map[string]int)}
	indexes := make(map[*sender]int)
	var queue []*sender
	index := func(n *sender) int {
		if n == nil {
			return 0
		}
		i, known := indexes[n]
		if !known {
			i = len(queue)
			indexes[n] = i
			queue = append(queue, n)
		}
		return i
	}
	for _, name := range slices.Sorted(maps.Keys(roots)) {
		d.Names[name] = index(roots[name])
	}
	for i := 0; i < len(queue); i++ {
		n := queue[i]
		t := describedType{
			Op:     n.op,
			Name:   n.typ.String(),
			Size:   n.size,
			Length: n.length,
			Key:    index(n.key),
			Elem:   index(n.elem),
		}
		if n.op == opSelf {
			t.Enc = n.raw.Enc
		}
		for _, f := range n.fields {
			t.Fields = append(t.Fields, describedField{Name: f.name, Type: index(f.node), Pointer: f.indir > 0})
		}
		d.Types = append(d.Types, t)
	}
	text, err := json.Marshal(d)
	if err != nil {
		panic(err) // names, numbers and slices of them can always be encoded
	}
	return text
}

// read returns the plans of the named types in a description.
func (d *dialect) read(text []byte) (map[string]*sendPlan, error) {
	var described description
	if err := json.Unmarshal(text, &described); err != nil {
		return nil, fmt.Errorf("labgob: cannot read the types sent by another process: %w", err)
	}
	nodes := make([]*sender, len(described.Types))
	for i := range nodes {
		nodes[i] = new(sender)
	}
	valid := true
	at := func(i int) *sender {
		if i < 0 || i >= len(nodes) {
			valid = false
			return nil
		}
		return nodes[i]
	}
	for i, t := range described.Types {
		n := nodes[i]
		n.op = t.Op
		n.away = t.Name
		n.size = t.Size
		n.length = t.Length
		n.raw.Enc = t.Enc
		valid = valid && t.Op <= opSelf && t.Length >= 0
		switch t.Op {
		case opMap:
			n.key, n.elem = at(t.Key), at(t.Elem)
		case opSlice, opArray:
			n.elem = at(t.Elem)
		case opSelf:
			if strings.TrimLeft(t.Name, "*") == "time.Time" {
				n.raw.Base = reflect.TypeFor[time.Time]()
			}
		}
		for _, f := range t.Fields {
			field := sentField{name: f.Name, node: at(f.Type)}
			if f.Pointer {
				field.indir = 1
			}
			n.fields = append(n.fields, field)
		}
	}
	plans := make(map[string]*sendPlan)
	for name, i := range described.Names {
		plan := &sendPlan{root: at(i), dialect: d}
		plan.word = unsafe.Pointer(plan) // differs from that of all other plans
		if plan.root != nil {
			plan.hash = hashString(0, plan.root.away)
		}
		plans[name] = plan
	}
	if !valid {
		return nil, errForeign
	}
	raceRelease(unsafe.Pointer(&compiled)) // each user of a plan acquires it
	return plans, nil
}

// String returns the name of the plan's type, for errors.
func (plan *sendPlan) String() string {
	if plan.typ == nil {
		return plan.root.away
	}
	return plan.typ.String()
}

// shortName returns the name of the type without its package.
func (n *sender) shortName() string {
	if n.typ == nil {
		return n.away[strings.LastIndexByte(n.away, '.')+1:]
	}
	return n.typ.Name()
}
