// Package required finds the fields of a lab's API that a student's message or saved state lacks.
//
//	advice := required.InMessage(reflect.TypeOf(args), reflect.TypeFor[raftapi.RequestVoteArgs]())
//
// Gob matches fields by name and ignores the others, so the tests read a missing field as zero, and then blame the
// algorithm. The advice only explains such a failure: a program that passes without the field stays correct.
package required

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"distlabs/labrpc/internal/say"
)

// A layout describes a struct as gob sees it. To gob, an embedded struct is an ordinary field.
type layout struct {
	name   string
	fields map[string]*layout // the value is nil unless the field is a struct, or a list of structs
}

// mostDepth limits the nesting of a layout, because a type may contain itself.
const mostDepth = 4

// InMessage returns advice about the fields of the API's type that a message's type lacks, or "".
func InMessage(sent, api reflect.Type) string { return advise(layoutOf(sent, 0), api, nil, true) }

// InState is like [InMessage] for a saved state. It returns "" if the state isn't a struct in gob's format.
func InState(state []byte, api reflect.Type, optional []string) string {
	return advise(layoutOfStream(state), api, optional, true)
}

// structOf returns the struct that a type is, points to or lists, or nil.
func structOf(t reflect.Type) reflect.Type {
	for range mostDepth {
		switch t.Kind() {
		case reflect.Struct:
			return t
		case reflect.Pointer, reflect.Slice, reflect.Array:
			t = t.Elem()
		}
	}
	return nil
}

func layoutOf(t reflect.Type, depth int) *layout {
	if t = structOf(t); t == nil || depth == mostDepth {
		return nil
	}
	l := &layout{name: t.Name(), fields: make(map[string]*layout)}
	for f := range t.Fields() {
		l.fields[f.Name] = layoutOf(f.Type, depth+1)
	}
	return l
}

// has reports whether a field is in the struct, or in any struct within it. l may be nil.
func (l *layout) has(field string) bool {
	if l == nil {
		return false
	}
	_, isOwn := l.fields[field]
	return isOwn || slices.ContainsFunc(slices.Collect(maps.Values(l.fields)), func(in *layout) bool { return in.has(field) })
}

// holderOf returns the student's additional field within which one of the API's fields is hidden, or "".
func (l *layout) holderOf(field string, api reflect.Type) string {
	for _, name := range slices.Sorted(maps.Keys(l.fields)) {
		if _, isOfAPI := api.FieldByName(name); !isOfAPI && l.fields[name].has(field) {
			return name
		}
	}
	return ""
}

// advise describes the first struct that lacks fields. A hidden field is always a mistake. An absent one is mentioned
// only in the outermost struct, and not if it is a pointer, because the labs use these for later parts.
func advise(l *layout, api reflect.Type, optional []string, isOutermost bool) string {
	if api = structOf(api); l == nil || api == nil {
		return ""
	}
	var names, declarations []string
	var holder, inner string
	for f := range api.Fields() {
		if own, exists := l.fields[f.Name]; exists {
			if inner == "" {
				inner = advise(own, f.Type, nil, false)
			}
			continue
		}
		isRequired := isOutermost && f.IsExported() && f.Type.Kind() != reflect.Pointer && !slices.Contains(optional, f.Name)
		if in := l.holderOf(f.Name, api); in != "" {
			holder = in
		} else if !isRequired {
			continue
		}
		names = append(names, f.Name)
		declarations = append(declarations, f.Name+" "+strings.ReplaceAll(f.Type.String(), "[]uint8", "[]byte"))
	}
	if names == nil {
		return inner
	}
	text := "The likely cause: your struct"
	if l.name != "" {
		text += fmt.Sprintf(" %q", l.name)
	}
	text += fmt.Sprintf(" lacks %s from %s, so the tests read zero instead.", say.Series(names), api)
	if holder != "" {
		text += " They can't see into an embedded or nested struct, such as " + holder + "."
	}
	return text + " Write this in the struct itself: " + strings.Join(declarations, "; ")
}
