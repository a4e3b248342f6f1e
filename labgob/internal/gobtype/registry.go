package gobtype

import (
	"encoding/gob"
	"fmt"
	"reflect"
	"sync"

	"distlabs/labgob/internal/complaint"
)

// Gob's own registry is private, so this package keeps a second one.
var (
	registry sync.RWMutex                    // protects the maps below
	byName   = make(map[string]reflect.Type) // the types as registered
	byBase   = make(map[reflect.Type]string) // the names by the type without pointers
)

// Gob registers these types itself.
func init() {
	for _, v := range []any{
		int(0), int8(0), int16(0), int32(0), int64(0),
		uint(0), uint8(0), uint16(0), uint32(0), uint64(0), uintptr(0),
		float32(0), float64(0), complex64(0), complex128(0), false, "",
		[]int(nil), []int8(nil), []int16(nil), []int32(nil), []int64(nil),
		[]uint(nil), []uint8(nil), []uint16(nil), []uint32(nil), []uint64(nil), []uintptr(nil),
		[]float32(nil), []float64(nil), []complex64(nil), []complex128(nil), []bool(nil), []string(nil),
	} {
		add(defaultName(reflect.TypeOf(v)), reflect.TypeOf(v))
	}
}

// Register registers the type of value under gob's default name, here and in gob. It
// reports a conflict as a complaint.
func Register(value any) {
	name := ""
	if value != nil {
		name = defaultName(reflect.TypeOf(value))
	}
	RegisterName(name, value)
}

// RegisterName is like Register with a given name.
func RegisterName(name string, value any) {
	if value == nil {
		conflict("nil", "it has no type; register a value of the type, as in labgob.Register(T{})")
		return
	}
	t := reflect.TypeOf(value)
	defer func() {
		if r := recover(); r != nil {
			conflict(t.String(), fmt.Sprint(r)+"; register each type once, under one name")
		}
	}()
	gob.RegisterName(name, value)
	add(name, t)
}

func add(name string, t reflect.Type) {
	registry.Lock()
	defer registry.Unlock()
	byName[name] = t
	byBase[withoutPointers(t)] = name
}

func withoutPointers(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t
}

func conflict(typ, why string) {
	where := complaint.Where()
	complaint.Raise(complaint.Complaint{
		Rule: complaint.RegisterConflict, Type: typ, Where: where,
		Text: fmt.Sprintf("%s cannot be registered%s: %s.", typ, atPlace(where), why),
	})
}

// NameOf returns the name under which t, or the type without its pointers, is
// registered, or "".
func NameOf(t reflect.Type) string {
	t = withoutPointers(t)
	registry.RLock()
	defer registry.RUnlock()
	return byBase[t]
}

// TypeOf returns the type that is registered under name, or nil.
func TypeOf(name string) reflect.Type {
	registry.RLock()
	defer registry.RUnlock()
	return byName[name]
}

// Registered returns the number of registered names. It calls each for every name, unless each is nil.
func Registered(each func(name string, t reflect.Type)) int {
	registry.RLock()
	defer registry.RUnlock()
	if each != nil {
		for name, t := range byName {
			each(name, t)
		}
	}
	return len(byName)
}

// NotRegistered returns the error for an interface that holds a value of type t. The
// caller adds the place before it.
func NotRegistered(t reflect.Type) error {
	t = withoutPointers(t)
	sample := t.String() + "{}"
	switch t.Kind() {
	case reflect.Struct, reflect.Slice, reflect.Map, reflect.Array:
	default:
		sample = "*new(" + t.String() + ")"
	}
	return fmt.Errorf("is an interface that holds a %s, which is not registered; "+
		"call labgob.Register(%s) in func init()", t, sample)
}

// defaultName returns the name that gob.Register gives to t. Like gob, it does not
// qualify a pointer to a named type with its import path.
func defaultName(t reflect.Type) string {
	if t.Name() == "" || t.PkgPath() == "" {
		return t.String()
	}
	return t.PkgPath() + "." + t.Name()
}
