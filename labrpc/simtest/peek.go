package simtest

import (
	"reflect"
	"slices"
	"strings"
)

// Some states have no method that returns them, such as Raft's log. A picture finds them in the student's struct by
// their types, and names the field, because the field may have another purpose than its type suggests.

// A Field is a collection in a student's struct. Read it only while all goroutines wait; see [World.Show].
type Field struct {
	Path  string        // as the student writes it, such as "log.entries"
	Value reflect.Value // a slice, an array or a map
}

// NotFound is the value of a state whose field [FindField] didn't find.
const NotFound = "not found in your struct"

// mostPeekDepth limits the levels of structs and collections that are searched. It also ends cycles.
const mostPeekDepth = 6

// FindField returns the collection whose type matches, in the struct to which object points or in the student's structs
// that it leads to. If there are several, it returns the longest one whose path contains hint, preferably as a whole
// name. It calls none of the student's code.
func FindField(object any, hint string, matches func(reflect.Type) bool) (Field, bool) {
	root := reflect.Indirect(reflect.ValueOf(object))
	if root.Kind() != reflect.Struct {
		return Field{}, false
	}
	search := fieldSearch{pkg: root.Type().PkgPath(), matches: matches, seen: make(map[structAddress]bool)}
	search.walk(root, nil)
	slices.SortStableFunc(search.found, func(a, b Field) int { return b.Value.Len() - a.Value.Len() })
	isOnly := func(Field) bool { return len(search.found) == 1 }
	hasName := func(f Field) bool { return slices.Contains(strings.Split(strings.ToLower(f.Path), "."), hint) }
	hasHint := func(f Field) bool { return strings.Contains(strings.ToLower(f.Path), hint) }
	for _, fits := range []func(Field) bool{isOnly, hasName, hasHint} {
		if i := slices.IndexFunc(search.found, fits); i >= 0 {
			return search.found[i], true
		}
	}
	return Field{}, false
}

// Source returns the label of a state that was read from the field.
func (f Field) Source() string { return "your field " + f.Path }

type fieldSearch struct {
	pkg     string // the student's
	matches func(reflect.Type) bool
	seen    map[structAddress]bool
	found   []Field
}

// A structAddress identifies a struct. The type is needed because its first field has the same pointer.
type structAddress struct {
	pointer uintptr
	typ     reflect.Type
}

func (s *fieldSearch) walk(v reflect.Value, path []string) {
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		s.walk(v.Elem(), path)
	case reflect.Slice, reflect.Array, reflect.Map:
		if s.matches(v.Type()) {
			s.found = append(s.found, Field{Path: strings.Join(path, "."), Value: v})
		}
	case reflect.Struct:
		pkg := v.Type().PkgPath()
		isReadable := pkg == s.pkg || pkg == "" || strings.HasSuffix(pkg, "api")
		if !isReadable || len(path) == mostPeekDepth || s.visit(v) {
			return
		}
		for i, field := range StructFields(v) {
			s.walk(field, append(slices.Clip(path), v.Type().Field(i).Name))
		}
	}
}

// visit records a struct, and reports whether the search has been there before.
func (s *fieldSearch) visit(v reflect.Value) (again bool) {
	if !v.CanAddr() {
		return false
	}
	at := structAddress{v.UnsafeAddr(), v.Type()}
	again, s.seen[at] = s.seen[at], true
	return again
}

// StructFields returns the fields of a struct. Their method Interface works even if they are unexported.
func StructFields(v reflect.Value) (fields []reflect.Value) {
	if !v.CanAddr() {
		copied := reflect.New(v.Type()).Elem()
		copied.Set(v)
		v = copied
	}
	for i := range v.NumField() {
		field := v.Field(i)
		fields = append(fields, reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem())
	}
	return fields
}

// Holds reports whether a value of type t can contain a T as a key, an element or a field.
func Holds[T any](t reflect.Type) bool { return holds(t, reflect.TypeFor[T](), mostPeekDepth) }

func holds(t, wanted reflect.Type, depth int) bool {
	if t == wanted || depth == 0 {
		return t == wanted
	}
	switch t.Kind() {
	case reflect.Map:
		return holds(t.Key(), wanted, depth-1) || holds(t.Elem(), wanted, depth-1)
	case reflect.Pointer, reflect.Slice, reflect.Array:
		return holds(t.Elem(), wanted, depth-1)
	case reflect.Struct:
		for field := range t.Fields() {
			if !isMachinery(t) && holds(field.Type, wanted, depth-1) {
				return true
			}
		}
	}
	return false
}

// isMachinery reports whether a struct belongs to the network, such as a ClientEnd, whose fields lead to all nodes.
func isMachinery(t reflect.Type) bool { return t.PkgPath() == "distlabs/labrpc" }

// ValuesIn returns the values of type T in a field's value or in one of its elements. Those in maps are in no
// particular order.
func ValuesIn[T any](value reflect.Value) (all []T) {
	wanted := reflect.TypeFor[T]()
	var walk func(v reflect.Value, depth int)
	walk = func(v reflect.Value, depth int) {
		switch {
		case !v.IsValid():
		case v.Type() == wanted:
			all = append(all, v.Interface().(T))
		case depth == 0:
		case v.Kind() == reflect.Pointer:
			walk(v.Elem(), depth-1)
		case v.Kind() == reflect.Struct && !isMachinery(v.Type()):
			for _, field := range StructFields(v) {
				walk(field, depth-1)
			}
		case v.Kind() == reflect.Map, v.Kind() == reflect.Slice, v.Kind() == reflect.Array:
			if v.Len() == 0 || !holds(v.Type(), wanted, depth) {
				return
			}
			for key, element := range v.Seq2() {
				if v.Kind() == reflect.Map {
					walk(key, depth-1)
				}
				walk(element, depth-1)
			}
		}
	}
	walk(value, mostPeekDepth)
	return all
}
