package fields

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"
)

// The limits of a snapshot keep a look below a millisecond, and a value within a line.
const (
	mostDepth    = 6    // levels of fields within fields
	mostElements = 32   // elements of a map or slice that are shown one by one
	mostValues   = 2000 // values of a struct
	mostText     = 24   // bytes of a string
	mostCompared = 64   // elements at the end of a longer slice
)

// A value is a part of a struct that is compared as a whole.
type value struct {
	text     string
	hash     uint64 // a hash of what text omits
	isZero   bool
	isLength bool // text is the length of a map or slice
}

// An address identifies a struct. The type is needed because its first field has the same pointer.
type address struct {
	pointer uintptr
	typ     reflect.Type
}

// A snapshot is a copy of a struct and of the student's structs that it leads to. It omits times and durations,
// which change in every step, and mutexes, channels and functions.
type snapshot struct {
	lab      string   // the folder of the student's package
	paths    []string // the paths of the values, in the order of the fields
	values   map[string]value
	structs  map[address]string // their paths
	isStruct map[string]bool    // by path
}

func read(object any, lab string) *snapshot {
	s := &snapshot{
		lab:      lab,
		values:   make(map[string]value),
		structs:  make(map[address]string),
		isStruct: make(map[string]bool),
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
	v := reflect.ValueOf(pointer)
	path, inside = s.structs[address{v.Pointer(), v.Type().Elem()}]
	return path, inside
}

func (s *snapshot) add(path string, v value) {
	if _, twice := s.values[path]; !twice { // a field may hide one of an embedded struct
		s.paths = append(s.paths, path)
		s.values[path] = v
	}
}

func (s *snapshot) walk(path string, v reflect.Value, depth int) {
	if !v.IsValid() || depth > mostDepth || len(s.paths) > mostValues || v.Type() == reflect.TypeFor[time.Duration]() {
		return
	}
	if text, isScalar := scalar(v); isScalar {
		leaf := value{text: text, isZero: v.IsZero()}
		if v.Kind() == reflect.String && v.Len() > mostText {
			leaf.hash = hash(v.String())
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
		if _, seen := s.structs[at]; seen {
			return // a cycle, or a second way to it
		}
		s.structs[at] = path
	}
	s.isStruct[path] = true
	for i := range t.NumField() {
		field := t.Field(i)
		inner := strings.TrimPrefix(path+"."+field.Name, ".")
		if field.Anonymous && (field.Type.Kind() == reflect.Struct || field.Type.Kind() == reflect.Pointer) {
			inner = path // as the student writes it
		}
		s.walk(inner, v.Field(i), depth+1)
	}
}

func (s *snapshot) walkMap(path string, v reflect.Value, depth int) {
	if v.Len() > mostElements {
		s.add(path, value{text: strconv.Itoa(v.Len()), isLength: true})
		return
	}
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
		if s.walk(inner, e.value, depth+1); len(s.paths) == before && !isTime(e.value.Type()) {
			s.add(inner, value{text: "present"}) // a set, or a map of channels
		}
	}
}

func (s *snapshot) walkList(path string, v reflect.Value, depth int) {
	element := v.Type().Elem()
	switch kind := element.Kind(); {
	case kind == reflect.Func, kind == reflect.Chan, isTime(element):
	case v.Len() > mostElements, kind == reflect.Uint8, holdsCommands(element):
		length := value{text: strconv.Itoa(v.Len()), isZero: v.Len() == 0, isLength: true}
		for i := max(0, v.Len()-mostCompared); i < v.Len(); i++ {
			length.hash = length.hash*31 + hash(s.brief(v.Index(i), 0))
		}
		s.add(path, length)
	default:
		for i := range v.Len() {
			s.walk(path+"["+strconv.Itoa(i)+"]", v.Index(i), depth+1)
		}
	}
}

func isTime(t reflect.Type) bool { return t.PkgPath() == "time" }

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
	return pkg == "" || strings.HasSuffix(pkg, "/"+s.lab) || strings.HasPrefix(pkg, "distlabs/lab") && strings.HasSuffix(pkg, "api")
}

// brief returns a value on one line. It does not follow pointers.
func (s *snapshot) brief(v reflect.Value, depth int) string {
	const most = 3
	if text, isScalar := scalar(v); isScalar {
		return text
	}
	if v.Kind() == reflect.Interface && depth < most {
		return s.brief(v.Elem(), depth+1)
	}
	if v.Kind() != reflect.Struct || depth >= most || !s.isReadable(v.Type()) {
		return "…"
	}
	var fields []string
	for i := range v.NumField() {
		fields = append(fields, s.brief(v.Field(i), depth+1))
	}
	return "{" + strings.Join(fields, " ") + "}"
}

// scalar returns the text of a number, a string or a bool. It calls no String method, which could lock or panic.
func scalar(v reflect.Value) (text string, isScalar bool) {
	switch {
	case !v.IsValid():
		return "nil", true
	case v.CanInt():
		return strconv.FormatInt(v.Int(), 10), true
	case v.CanUint() && v.Kind() != reflect.Uintptr:
		return strconv.FormatUint(v.Uint(), 10), true
	case v.CanFloat():
		return fmt.Sprint(v.Float()), true
	case v.Kind() == reflect.Bool:
		return strconv.FormatBool(v.Bool()), true
	case v.Kind() == reflect.String && v.Len() > mostText:
		return strconv.Quote(strings.ToValidUTF8(v.String()[:mostText], "")) + "…", true
	case v.Kind() == reflect.String:
		return strconv.Quote(v.String()), true
	}
	return "", false
}

func hash(text string) uint64 {
	h := fnv.New64a()
	h.Write([]byte(text))
	return h.Sum64()
}

// changes compares two snapshots. old may be nil.
func changes(old, now *snapshot) (all []Change) {
	if old == nil {
		old = new(snapshot)
	}
	for _, path := range now.paths {
		is := now.values[path]
		if was, existed := old.values[path]; !existed || was != is {
			all = append(all, Change{Field: path, Old: was.text, New: is.text, IsLength: is.isLength, IsTrivial: !existed && is.isZero})
		}
	}
	for _, path := range old.paths {
		was := old.values[path]
		if _, exists := now.values[path]; !exists {
			all = append(all, Change{Field: path, Old: was.text, IsLength: was.isLength, IsTrivial: was.isZero})
		}
	}
	return all
}
