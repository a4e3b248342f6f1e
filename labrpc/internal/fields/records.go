package fields

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// A replicated service nests its state deeply: a group has shards, a shard has a queue, and the queue has requests. With
// [Options.Records], a snapshot therefore goes deeper, and holds each of the innermost structs as one value.

const (
	mostRecordDepth = 12
	mostRecords     = 64 // elements of a map or slice that are shown one by one
	mostListed      = 4  // elements of a map or slice within a record
	mostNested      = 4  // levels within a record
)

// limits returns the levels of fields that a snapshot reads, and the number of elements that it shows one by one.
func (o *Options) limits() (depth, elements int) {
	if o.Records {
		return mostRecordDepth, mostRecords
	}
	return mostDepth, mostElements
}

// isRecord reports whether the struct at a path is one value. It isn't if it mainly holds collections, as a shard does.
func (s *snapshot) isRecord(path string, t reflect.Type) bool {
	if !s.Records || !strings.Contains(path, "[") {
		return false
	}
	var maps, lists int
	for field := range t.Fields() {
		switch field.Type.Kind() {
		case reflect.Map:
			maps++
		case reflect.Slice:
			lists++
		}
	}
	holdsCollections := 2*(maps+lists) > t.NumField() || maps > 1 && 3*maps >= t.NumField()
	return isOfAPI(t) || !holdsCollections
}

// record returns a value on one line, as in {ID:{12 3} Keys:["b1"]}. Only the outermost struct names its fields. Fields
// that are zero are left out where that is unambiguous.
func (s *snapshot) record(v reflect.Value, depth int) string {
	if leaf, isLeaf := s.valueOf(v); isLeaf {
		return leaf.text
	}
	if depth > mostNested {
		return "…"
	}
	var parts []string
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		return s.record(v.Elem(), max(1, depth))
	case reflect.Struct:
		if !s.isReadable(v.Type()) {
			return "…"
		}
		v = addressable(v)
		for i := range v.NumField() {
			switch field := fieldOf(v, i); {
			case depth == 0 && !isEmpty(field):
				parts = append(parts, v.Type().Field(i).Name+":"+s.record(field, 1))
			case depth > 0 && (!isEmpty(field) || field.CanInt()):
				parts = append(parts, s.record(field, depth+1))
			}
		}
		return "{" + strings.Join(parts, " ") + "}"
	case reflect.Map:
		for key, value := range v.Seq2() {
			parts = append(parts, s.record(key, depth+1)+":"+s.record(value, depth+1))
		}
		slices.Sort(parts)
	case reflect.Slice, reflect.Array:
		if v.Type().Elem().Kind() == reflect.Uint8 {
			return "(" + strconv.Itoa(v.Len()) + " bytes)"
		}
		for i := range min(v.Len(), mostListed) {
			parts = append(parts, s.record(v.Index(i), depth+1))
		}
	default:
		return "…"
	}
	if more := v.Len() - mostListed; more > 0 {
		parts = append(parts[:mostListed], "… "+strconv.Itoa(more)+" more")
	}
	return "[" + strings.Join(parts, " ") + "]"
}

func isEmpty(v reflect.Value) bool {
	return v.IsZero() || (v.Kind() == reflect.Map || v.Kind() == reflect.Slice) && v.Len() == 0
}

// Collection returns the map or slice of which the field is an element, or "" if it is none.
func (c Change) Collection() string {
	all := index.FindAllStringIndex(c.Field, -1)
	if all == nil || all[len(all)-1][1] < len(c.Field) {
		return ""
	}
	return c.Field[:all[len(all)-1][0]]
}

// IsHidden reports whether the value may still exist, although the snapshots no longer show it.
func (c Change) IsHidden() bool { return c.New == notShown }
