package linear

import (
	"reflect"
	"strings"
	"sync/atomic"

	"distlabs/labrpc/trace"
)

// A reply is the arrival of a reply at a node.
type reply struct {
	*trace.Event
	content trace.Payload // nil if it was sent before the history watched the run
}

// replies follows the replies of a run, so that a violation can name the node that sent a wrong result.
type replies struct {
	inFlight map[int64]trace.Payload // by the event that sent them; belongs to the caller of observe
	arrived  atomic.Pointer[reply]   // see latest
}

// observe records an event of the run.
func (rs *replies) observe(e *trace.Event) {
	switch {
	case e.Kind == trace.Send && e.Reply:
		if rs.inFlight == nil {
			rs.inFlight = make(map[int64]trace.Payload)
		}
		rs.inFlight[e.ID] = e.Payload
	case e.Kind == trace.Deliver && e.Reply:
		rs.setLatest(&reply{Event: e, content: rs.inFlight[e.Cause]})
		delete(rs.inFlight, e.Cause)
	case e.Kind == trace.Drop:
		delete(rs.inFlight, e.Cause)
	case e.Step(), e.Kind == trace.Timeout:
		rs.setLatest(nil)
	}
}

// latest returns the latest reply that arrived at a node, or nil if a node has received another input since then. In
// virtual time, nothing else happens before the client that received it waits again, and no time passes.
func (rs *replies) latest() *reply {
	hide()
	defer unhide()
	return rs.arrived.Load()
}

func (rs *replies) setLatest(r *reply) {
	hide()
	defer unhide()
	rs.arrived.Store(r)
}

// source returns the reply whose arrival made the call return, if that reply contains the call's output. Otherwise it
// returns nil: the last reply of a quorum, for example, may hold another value. It reads the event, so it must not run
// next to the network.
func (r *record[I, O]) source() *reply {
	if r.reply == nil || r.reply.At != r.returnedAt {
		return nil
	}
	content, ok := r.reply.content.(interface{ Type() reflect.Type })
	if !ok || content.Type() == nil {
		return nil
	}
	sent, out := reflect.New(content.Type()), reflect.ValueOf(r.out)
	if !out.IsValid() || r.reply.content.Unmarshal(sent.Interface()) != nil {
		return nil
	}
	// If several parts could be the output, one of them may equal it by chance.
	if parts := partsLike(sent.Elem(), out.Type()); len(parts) != 1 || !isSame(parts[0], out) {
		return nil
	}
	return r.reply
}

// partsLike returns v if it is like the type t, and otherwise those of its fields and their fields that are.
func partsLike(v reflect.Value, t reflect.Type) (parts []reflect.Value) {
	if isLike(v.Type(), t) {
		return []reflect.Value{v}
	}
	if v.Kind() == reflect.Struct {
		for _, field := range v.Fields() {
			parts = append(parts, partsLike(field, t)...)
		}
	}
	return parts
}

// isLike reports whether a type is t, or a struct that has all fields of the struct t. The case of their names may
// differ, because a message needs exported fields and an output doesn't.
func isLike(sent, t reflect.Type) bool {
	if sent == t || sent.Kind() != reflect.Struct || t.Kind() != reflect.Struct || t.NumField() == 0 {
		return sent == t
	}
	for want := range t.Fields() {
		if field, ok := sent.FieldByNameFunc(named(want.Name)); !ok || len(field.Index) > 1 || field.Type != want.Type {
			return false
		}
	}
	return true
}

// isSame reports whether a value that is like an output equals it.
func isSame(sent, out reflect.Value) bool {
	if sent.Type() == out.Type() {
		return sent.Equal(out)
	}
	for field, value := range out.Fields() {
		if !sent.FieldByNameFunc(named(field.Name)).Equal(value) {
			return false
		}
	}
	return true
}

func named(name string) func(string) bool {
	return func(other string) bool { return strings.EqualFold(name, other) }
}
