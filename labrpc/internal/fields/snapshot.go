package fields

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// The limits of a snapshot keep a look below a millisecond, and a value within a line.
const (
	mostDepth    = 6    // levels of fields within fields
	mostElements = 32   // elements of a map or slice that are shown one by one
	mostValues   = 2000 // values of a struct
	mostText     = 24   // bytes of a string
	mostCompared = 64   // elements at the end of a longer slice
)

// An address identifies a struct. The type is needed because its first field has the same pointer.
type address struct {
	pointer uintptr
	typ     reflect.Type
}

func addressOf(pointer any) address {
	v := reflect.ValueOf(pointer)
	return address{v.Pointer(), v.Type().Elem()}
}

// A snapshot is a copy of a struct and of the student's structs that it leads to. It omits mutexes, channels, timers
// and functions.
type snapshot struct {
	*Options
	apart    []address // structs that have snapshots of their own, and are left out of this one
	paths    []string  // the paths of the values, in the order of the fields
	values   map[string]value
	structs  map[address]string // their paths
	isStruct map[string]bool    // by path
	listed   map[string]int     // by path: the lengths of the maps and slices whose elements are among the values
}

// read takes a snapshot of the struct to which object points. size is the expected number of values.
func read(object any, o *Options, apart []address, size int) *snapshot {
	s := &snapshot{
		Options:  o,
		apart:    apart,
		paths:    make([]string, 0, size),
		values:   make(map[string]value, size),
		structs:  make(map[address]string),
		isStruct: make(map[string]bool),
		listed:   make(map[string]int),
	}
	s.walk("", reflect.ValueOf(object).Elem(), 0)
	return s
}

// pathOf returns the path of the struct to which a pointer points, and whether the snapshot contains it. s and
// pointer may be nil.
func (s *snapshot) pathOf(pointer any) (path string, inside bool) {
	if s == nil || pointer == nil {
		return "", false
	}
	path, inside = s.structs[addressOf(pointer)]
	return path, inside
}

// isReachedFrom reports whether a pointer points to a struct of the snapshot, or to another object of the node, which
// may lead to it. s and pointer may be nil.
func (s *snapshot) isReachedFrom(pointer any) bool {
	if s == nil || pointer == nil {
		return false
	}
	_, inside := s.pathOf(pointer)
	return inside || slices.Contains(s.apart, addressOf(pointer))
}

// isFull reports whether the snapshot has stopped taking values.
func (s *snapshot) isFull() bool { return len(s.paths) > mostValues }

func (s *snapshot) add(path string, v value) {
	if _, twice := s.values[path]; !twice && !s.isFull() { // a field may hide one of an embedded struct
		s.paths = append(s.paths, path)
		s.values[path] = v
	}
}

func (s *snapshot) walk(path string, v reflect.Value, depth int) {
	if deepest, _ := s.limits(); !v.IsValid() || depth > deepest || s.isFull() {
		return
	}
	if leaf, isLeaf := s.valueOf(v); isLeaf {
		if v.Kind() == reflect.Struct && v.CanAddr() {
			s.structs[address{v.UnsafeAddr(), v.Type()}] = path // an assignment may begin with a pointer to it
		}
		s.add(path, leaf)
		return
	}
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		s.walk(path, v.Elem(), depth+1)
	case reflect.Struct:
		s.walkStruct(path, v, depth)
	case reflect.Map:
		s.walkMap(path, v, depth)
	case reflect.Slice, reflect.Array:
		s.walkList(path, v, depth)
	}
}

func (s *snapshot) walkStruct(path string, v reflect.Value, depth int) {
	t := v.Type()
	if strings.HasSuffix(t.PkgPath(), "sync/atomic") {
		s.walk(path, v.FieldByName("v"), depth) // if a later Go has no such field, the value is missing
	}
	if !s.isReadable(t) {
		return
	}
	if v.CanAddr() {
		at := address{v.UnsafeAddr(), t}
		if _, seen := s.structs[at]; seen || slices.Contains(s.apart, at) {
			return // a cycle, a second way to it, or a struct that is watched by itself
		}
		s.structs[at] = path
	}
	if s.isRecord(path, t) {
		s.add(path, value{text: s.record(v, 0)})
		return
	}
	s.isStruct[path] = true
	v = addressable(v)
	for i := range t.NumField() {
		field := t.Field(i)
		inner := field.Name
		if path != "" {
			inner = path + "." + field.Name
		}
		switch kind := field.Type.Kind(); {
		case field.Anonymous && (kind == reflect.Struct || kind == reflect.Pointer):
			inner = path // as the student writes it
		case kind == reflect.Pointer && field.Type.Elem().Kind() == reflect.Struct && s.isReadable(field.Type.Elem()):
			isValue := isIdentifier(field.Type.Elem()) || s.isRecord(inner, field.Type.Elem())
			if pointer := v.Field(i); pointer.IsNil() || !isValue {
				s.add(inner, presence(pointer)) // the pointer itself may serve as a flag
			}
		}
		s.walk(inner, fieldOf(v, i), depth+1)
	}
}

func (s *snapshot) walkMap(path string, v reflect.Value, depth int) {
	if _, most := s.limits(); v.Len() > most {
		s.add(path, value{text: strconv.Itoa(v.Len()), isLength: true, isPartial: true})
		return
	}
	s.listed[path] = v.Len()
	type element struct {
		key   string
		value reflect.Value
	}
	var all []element
	for key, value := range v.Seq2() {
		all = append(all, element{s.brief(key, 0), value})
	}
	slices.SortFunc(all, func(a, b element) int {
		return cmp.Or(cmp.Compare(len(a.key), len(b.key)), cmp.Compare(a.key, b.key))
	})
	for _, e := range all {
		inner := path + "[" + e.key + "]"
		before := len(s.paths)
		if s.walk(inner, e.value, depth+1); len(s.paths) == before {
			s.add(inner, value{text: Present}) // a set, or a map of channels
		}
	}
}

func (s *snapshot) walkList(path string, v reflect.Value, depth int) {
	element := v.Type().Elem()
	_, most := s.limits()
	switch kind := element.Kind(); {
	case kind == reflect.Func, kind == reflect.Chan:
	case v.Len() > most, kind == reflect.Uint8, holdsCommands(element):
		length := value{text: strconv.Itoa(v.Len()), isZero: v.Len() == 0, isLength: true}
		length.isPartial = v.Len() > mostCompared
		for i := max(0, v.Len()-mostCompared); i < v.Len(); i++ {
			length.hash = length.hash*31 + hashOf(v.Index(i), 0)
		}
		s.add(path, length)
	default:
		s.listed[path] = v.Len()
		for i := range v.Len() {
			inner := path + "[" + strconv.Itoa(i) + "]"
			s.walk(inner, v.Index(i), depth+1)
			if s.Records && v.Kind() == reflect.Slice {
				if leaf, isLeaf := s.values[inner]; isLeaf {
					leaf.inSlice = true
					s.values[inner] = leaf
				}
			}
		}
	}
}

// holdsCommands reports whether a type represents a log entry. A slice of other structs may describe the peers.
func holdsCommands(t reflect.Type) bool {
	if t.Kind() != reflect.Struct {
		return false
	}
	for field := range t.Fields() {
		if field.Type.Kind() == reflect.Interface {
			return true
		}
	}
	return false
}

// isReadable reports whether a struct is the student's, or plain data of a lab, such as kvapi.Value.
func (s *snapshot) isReadable(t reflect.Type) bool {
	pkg := t.PkgPath()
	return pkg == "" || strings.HasSuffix(pkg, "/"+s.Lab) || isOfAPI(t)
}

// isOfAPI reports whether a type is declared in a package such as kvapi.
func isOfAPI(t reflect.Type) bool {
	return strings.HasPrefix(t.PkgPath(), "distlabs/lab") && strings.HasSuffix(t.PkgPath(), "api")
}

// brief returns a value on one line. It does not follow pointers.
func (s *snapshot) brief(v reflect.Value, depth int) string {
	const most = 3
	if leaf, isLeaf := s.valueOf(v); isLeaf {
		return leaf.text
	}
	if v.Kind() == reflect.Interface && depth < most {
		return s.brief(v.Elem(), depth+1)
	}
	if v.Kind() != reflect.Struct || depth >= most || !s.isReadable(v.Type()) {
		return "…"
	}
	v = addressable(v)
	var fields []string
	for i := range v.NumField() {
		fields = append(fields, s.brief(fieldOf(v, i), depth+1))
	}
	return "{" + strings.Join(fields, " ") + "}"
}
