package wire

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unsafe"
)

var stringer = reflect.TypeFor[fmt.Stringer]()

// prints reports whether type t has a String method that Text and Summary may call: it is
// of package time or of the course, whose packages have names such as raftapi. A String
// method of a student could wait for a lock, or call itself until the process dies, and the
// report of a failed run would be lost.
func prints(t reflect.Type) bool {
	pkg := t.PkgPath()
	return (pkg == "time" || strings.HasSuffix(pkg, "api")) && reflect.PointerTo(t).Implements(stringer)
}

// summarizes reports whether the String method of t omits fields, so that only Summary
// calls it. This is so for messages and for structs with more than three fields: that of a
// command in lab 5 omits the client and the serial number, which show whether it is a retry.
func summarizes(t reflect.Type) bool {
	isMessage := strings.HasSuffix(t.Name(), "Args") || strings.HasSuffix(t.Name(), "Reply")
	return t.Kind() == reflect.Struct && (t.NumField() > 3 || isMessage)
}

// prints reports whether the String method of a type describes its values.
func (r *renderer) prints(n *sender) bool { return n.prints && (r.brief || !summarizes(n.typ)) }

// Summary describes the contents in a few words, cut after max bytes. If the message has all
// fields of type like, these are the words of like's String method, and then the other
// fields unless they are zero; described is true. Otherwise, and if like is nil, Summary is
// like Text, but it calls the String methods of large structs too.
func (m Message) Summary(like reflect.Type, max int) (text string, described bool) {
	plan, body := m.read()
	if plan == nil {
		return "", false
	}
	r := renderer{buf: body, max: max, brief: true, from: plan.dialect}
	if like != nil && plan.root.has(like) {
		v := reflect.New(like)
		if m.UnmarshalValue(v) == nil {
			if text, err := stringOf(v); err == nil {
				r.say(text)
				r.others(plan.root, like)
				return r.cut(), true
			}
		}
	}
	r.root(plan)
	return r.cut(), false
}

// has reports whether n has all fields of the struct t.
func (n *sender) has(t reflect.Type) bool {
	for f := range t.Fields() {
		if !slices.ContainsFunc(n.fields, func(s sentField) bool { return s.name == f.Name }) {
			return false
		}
	}
	return n.op == opStruct
}

// others shows the fields of a struct that type t lacks.
func (r *renderer) others(n *sender, t reflect.Type) {
	before := len(r.out)
	r.say(" ")
	r.fields(n, func(name string) bool { _, known := t.FieldByName(name); return !known })
	if string(r.out[before:]) == " {}" {
		r.out = r.out[:before]
	}
}

// printed decodes the next value and appends what its String method returns. If that
// panics, printed returns false and reads nothing.
func (r *renderer) printed(n *sender) bool {
	zero := reflect.Zero(n.typ).Interface()
	plan := receivePlanFor(sendPlanFor(*(*eface)(unsafe.Pointer(&zero))), n.typ)
	if plan.err != nil {
		return false
	}
	v := reflect.New(n.typ)
	d := decoder{buf: r.buf, pos: r.pos}
	if caught(func() { d.value(plan.root, v.UnsafePointer()) }) != nil {
		return false
	}
	text, err := stringOf(v)
	if err != nil {
		return false
	}
	r.pos = d.pos
	r.say(text)
	return true
}

// stringOf calls the String method of the variable that v points to.
func stringOf(v reflect.Value) (text string, err error) {
	err = caught(func() { text = v.Interface().(fmt.Stringer).String() })
	return text, err
}
