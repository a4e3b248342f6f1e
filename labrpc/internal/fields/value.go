package fields

import (
	"fmt"
	"hash/maphash"
	"math"
	"reflect"
	"strconv"
	"strings"
	"time"
)

// A value is a part of a struct that is compared as a whole.
type value struct {
	text     string
	hash     uint64 // a hash of what text omits
	isZero   bool
	isLength bool // text is the length of a map or slice
	isTime   bool
	inSlice  bool // it is an element of a slice

	isPartial bool // the value is a length, and hash leaves out some of the elements
}

// valueOf returns v as one value, unless it consists of several. It calls no String method of the student, which could
// lock or panic.
func (s *snapshot) valueOf(v reflect.Value) (leaf value, isLeaf bool) {
	if !v.IsValid() {
		return value{text: "nil", isZero: true}, true
	}
	switch t := v.Type(); {
	case t == reflect.TypeFor[time.Duration]():
		leaf.text = time.Duration(v.Int()).Round(time.Microsecond).String()
		leaf.hash = uint64(v.Int())
	case t == reflect.TypeFor[time.Time]() && v.CanInterface():
		leaf = s.timeValue(v.Interface().(time.Time))
	case v.CanInt():
		leaf.text = strconv.FormatInt(v.Int(), 10)
	case v.CanUint() && v.Kind() != reflect.Uintptr:
		leaf.text = strconv.FormatUint(v.Uint(), 10)
	case v.CanFloat():
		leaf.text = fmt.Sprint(v.Float())
	case v.Kind() == reflect.Bool:
		leaf.text = strconv.FormatBool(v.Bool())
	case v.Kind() == reflect.String && v.Len() > mostText:
		leaf.text = strconv.Quote(strings.ToValidUTF8(v.String()[:mostText], "")) + "…"
		leaf.hash = hashOf(v, 0)
	case v.Kind() == reflect.String:
		leaf.text = strconv.Quote(v.String())
	case isIdentifier(t) && v.CanInterface():
		leaf.text = identifierText(v)
		leaf.hash = hashOf(v, 0)
	default:
		return value{}, false
	}
	leaf.isZero = v.IsZero()
	return leaf, true
}

// timeValue returns a time as the time since the beginning of the run, like all times in a failure.
func (s *snapshot) timeValue(t time.Time) value {
	since := t.Sub(s.Began)
	leaf := value{hash: uint64(since), isTime: true}
	switch {
	case t.IsZero():
		leaf.text = "zero"
	case since.Abs() < time.Hour:
		leaf.text = fmt.Sprintf("%.3fs", since.Seconds())
	default: // the time of a wrong clock
		leaf.text = since.Round(time.Millisecond).String()
	}
	return leaf
}

// isIdentifier reports whether a type is a lab's ID or Contact. Their fields are parts of one large number.
func isIdentifier(t reflect.Type) bool {
	return t.Kind() == reflect.Struct && (t.Name() == "ID" || t.Name() == "Contact") && isOfAPI(t) &&
		t.Implements(reflect.TypeFor[fmt.Stringer]())
}

// identifierText returns the text of an ID, or the node of a Contact, which is how failures name it.
func identifierText(v reflect.Value) string {
	id := v.Interface().(fmt.Stringer).String()
	machine := v.FieldByName("Machine")
	switch {
	case !machine.CanInt():
		return id
	case strings.HasSuffix(id, "…"): // a hash, which means nothing to the reader
		return fmt.Sprintf("node %d", machine.Int())
	}
	return fmt.Sprintf("node %d (ID %s)", machine.Int(), id)
}

// Present is the value of a pointer that isn't nil, and of an element that has no values to show.
const Present = "present"

// presence returns whether a pointer is nil, as a value.
func presence(pointer reflect.Value) value {
	if pointer.IsNil() {
		return value{text: "nil", isZero: true}
	}
	return value{text: Present}
}

// hashOf returns a hash of the numbers, strings and bools in a value. It does not follow pointers.
func hashOf(v reflect.Value, depth int) (h uint64) {
	const prime = 1099511628211
	switch {
	case !v.IsValid(), depth > mostDepth:
	case v.CanInt():
		h = uint64(v.Int())
	case v.CanUint():
		h = v.Uint()
	case v.CanFloat():
		h = math.Float64bits(v.Float())
	case v.Kind() == reflect.Bool && v.Bool():
		h = 1
	case v.Kind() == reflect.String:
		h = maphash.String(hashSeed, v.String())
	case v.Kind() == reflect.Interface:
		h = hashOf(v.Elem(), depth+1)
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			h = (h ^ hashOf(v.Field(i), depth+1)) * prime
		}
	}
	return h
}

var hashSeed = maphash.MakeSeed()

// addressable returns a struct, or a copy of it if it has no address, as in a map.
func addressable(v reflect.Value) reflect.Value {
	if v.CanAddr() || !v.CanInterface() {
		return v
	}
	copied := reflect.New(v.Type()).Elem()
	copied.Set(v)
	return copied
}

// fieldOf returns a field of a struct. If the struct has an address, Interface also works for an unexported field.
func fieldOf(v reflect.Value, i int) reflect.Value {
	field := v.Field(i)
	if !field.CanAddr() {
		return field
	}
	return reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem()
}
