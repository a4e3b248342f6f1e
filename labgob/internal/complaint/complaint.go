// Package complaint delivers reports of mistakes in the use of gob to listeners, such
// as the running test.
package complaint

import (
	"fmt"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"
)

// A Complaint reports a mistake. It does not change the result of the call.
type Complaint struct {
	Rule  string // LowerCaseField, DecodeIntoNonZero or RegisterConflict
	Type  string // the type that was encoded, decoded or registered
	Field string // the path to the field within Type, or "" for the value itself
	Where string // file:line of the caller, or "" if it is unknown
	Text  string // the mistake and its remedy
}

// The names of the rules.
const (
	LowerCaseField    = "LowerCaseField"
	DecodeIntoNonZero = "DecodeIntoNonZero"
	RegisterConflict  = "RegisterConflict"
)

// Two complaints with the same place are the same mistake.
type place struct{ rule, typ, field, where string }

type listener struct {
	seen   map[place]bool // protected by mu
	report func(Complaint)
}

var (
	mu        sync.Mutex // protects the variables below
	listeners []*listener
	stderr    = &listener{
		seen:   make(map[place]bool),
		report: func(c Complaint) { fmt.Fprintln(os.Stderr, "labgob: "+c.Text) },
	}
)

// Listen calls f for each new complaint, once for each place, until stop is called.
func Listen(f func(Complaint)) (stop func()) {
	l := &listener{seen: make(map[place]bool), report: f}
	mu.Lock()
	defer mu.Unlock()
	listeners = append(listeners, l)
	return func() {
		mu.Lock()
		defer mu.Unlock()
		listeners = slices.DeleteFunc(listeners, func(other *listener) bool { return other == l })
	}
}

// Raise reports c to every listener that has not received it yet, or to standard error
// if there are no listeners.
func Raise(c Complaint) {
	at := place{rule: c.Rule, typ: c.Type, field: c.Field, where: c.Where}
	var reports []func(Complaint)
	mu.Lock()
	to := listeners
	if len(to) == 0 {
		to = []*listener{stderr}
	}
	for _, l := range to {
		if !l.seen[at] {
			l.seen[at] = true
			reports = append(reports, l.report)
		}
	}
	mu.Unlock()
	for _, report := range reports {
		report(c)
	}
}

// Where returns the file:line of the nearest caller outside of labgob, labrpc and the
// standard library, or "" if there is none. The tests of labgob and labrpc count as
// callers.
func Where() string {
	pcs := make([]uintptr, 64)
	frames := runtime.CallersFrames(pcs[:runtime.Callers(2, pcs)])
	for {
		f, more := frames.Next()
		if f.Function != "" && !internal(f) {
			return fmt.Sprintf("%s:%d", f.File, f.Line)
		}
		if !more {
			return ""
		}
	}
}

func internal(f runtime.Frame) bool {
	return !strings.HasSuffix(f.File, "_test.go") && slices.ContainsFunc([]string{
		"distlabs/labgob", "distlabs/labrpc.",
		"runtime.", "reflect.", "encoding/", "testing.", "internal/",
	}, func(prefix string) bool { return strings.HasPrefix(f.Function, prefix) })
}
