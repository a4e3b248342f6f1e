package simtest

import (
	"reflect"
	"slices"
	"strings"
	"sync/atomic"

	"distlabs/labrpc"
	"distlabs/labrpc/internal/required"
	"distlabs/labrpc/result"
	"distlabs/labrpc/trace"
)

// A SavedFormat describes the state that a lab's checkers read from the disks. If a run fails, and a node's state lacks
// one of its fields, the failure says so. [trace.Describe] does the same for messages.
type SavedFormat struct {
	Like         any             // a struct with the required fields
	ForSnapshots []string        // the fields that are required only with a snapshot
	Nodes        []labrpc.NodeID // the nodes that must use the format; nil means all
}

// formats observes a run, and compares the types of its messages and saved states with the lab's API. It never ends the
// run.
type formats struct {
	lab   string
	saved *SavedFormat // may be nil

	seen        map[sentType]bool
	sawSnapshot bool
	advice      atomic.Pointer[string] // about the first type that lacks a field, or nil; any goroutine may read it
}

// A sentType is the type of a method's request or reply.
type sentType struct {
	method string
	typ    reflect.Type
}

// firstSaves is the number of a node's saves that are compared. The test may have made the very first.
const firstSaves = 3

// Observe compares each type once.
func (f *formats) Observe(e *trace.Event) error {
	advice := ""
	switch e.Kind {
	case trace.Send:
		advice = f.compareMessage(e)
	case trace.Save:
		advice = f.compareState(e)
	}
	if advice != "" {
		f.advice.CompareAndSwap(nil, new(advice))
	}
	return nil
}

func (f *formats) compareMessage(e *trace.Event) string {
	message, hasType := e.Payload.(interface{ Type() reflect.Type })
	if !hasType {
		return ""
	}
	sent := sentType{e.Method, message.Type()}
	if sent.typ == nil || f.seen[sent] {
		return ""
	}
	if f.seen == nil {
		f.seen = make(map[sentType]bool)
	}
	f.seen[sent] = true
	api := e.APIType()
	if api == nil || api == sent.typ || !strings.Contains(api.PkgPath(), "/"+f.lab+"/") { // a later lab doesn't read it
		return ""
	}
	return required.InMessage(sent.typ, api)
}

func (f *formats) compareState(e *trace.Event) string {
	image, isImage := e.Payload.(*labrpc.Image)
	if !isImage || f.saved == nil || f.saved.Nodes != nil && !slices.Contains(f.saved.Nodes, labrpc.NodeID(e.Node)) {
		return ""
	}
	optional := f.saved.ForSnapshots
	if !f.sawSnapshot && len(image.Snapshot()) > 0 {
		f.sawSnapshot = true
		optional = nil
	} else if e.N > firstSaves {
		return ""
	}
	return required.InState(image.State(), reflect.TypeOf(f.saved.Like), optional)
}

// explain makes the advice the first detail of a failure.
func (f *formats) explain(failure *result.Failure) {
	if advice := f.advice.Load(); advice != nil && !failure.Cause.Ours() {
		failure.Detail = slices.Concat([]string{*advice}, failure.Detail)
	}
}
