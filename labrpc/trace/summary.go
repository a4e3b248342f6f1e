package trace

import (
	"fmt"
	"reflect"
	"strings"
)

// A messageType identifies the requests or the replies of a method.
type messageType struct {
	method string
	reply  bool
}

// described holds the types of the labs' messages. It only changes while packages are initialised.
var described = make(map[messageType]reflect.Type)

// Describe registers the types of a method's messages. If they have String methods, these describe the messages in
// diagrams and short runs, as in "append 4–5 after 3 (term 2)". A program may send types of its own, if they include the
// same fields; otherwise its failures name the missing ones. reply may be nil.
//
// The package that defines the messages of a lab calls Describe when it is initialised.
func Describe(method string, request, reply any) {
	described[messageType{method, false}] = reflect.TypeOf(request)
	if reply != nil {
		described[messageType{method, true}] = reflect.TypeOf(reply)
	}
}

// APIType returns the type that [Describe] has registered for the message of e, or nil.
func (e *Event) APIType() reflect.Type { return described[messageType{e.Method, e.Reply}] }

// labelMax is the largest size of a summary in a diagram, in bytes.
const labelMax = 200

// A summarizer is a [Payload] that a type of the lab can describe. described reports whether
// it has.
type summarizer interface {
	Summary(like reflect.Type, max int) (text string, described bool)
}

// Summary describes the message or command of e in a few words, in at most max bytes. If no
// type describes a message, its method and contents are shown, as in "Prepare {Number:3}".
// See [Describe].
func (e *Event) Summary(max int) string {
	if e.Label != "" || e.Payload == nil {
		return shorten(e.Label, max)
	}
	text, known := "", false
	if p, ok := e.Payload.(summarizer); ok {
		like := e.APIType()
		if like != nil && !like.Implements(reflect.TypeFor[fmt.Stringer]()) {
			like = nil
		}
		text, known = p.Summary(like, payloadLimit)
	} else {
		text = e.Payload.Text(payloadLimit)
	}
	if !known && e.Kind.message() {
		word := "reply"
		if !e.Reply {
			word = e.Method[strings.LastIndexByte(e.Method, '.')+1:]
		}
		text = strings.TrimSuffix(strings.TrimSpace(word+" "+text), " {}")
	}
	return shorten(text, max)
}

// Brief returns the contents of a message without the fields that are zero, cut after about max bytes.
func (e *Event) Brief(max int) string {
	switch p := e.Payload.(type) {
	case nil:
		return "{}"
	case interface{ Brief(max int) string }:
		return p.Brief(max)
	}
	return e.Payload.Text(max)
}
