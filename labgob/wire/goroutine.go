package wire

import (
	"reflect"
	"unsafe"

	"distlabs/labgob/internal/gobtype"
)

// hidden calls f in a new goroutine whose start is hidden from the race detector, and
// waits. So the detector does not order f after anything that students' goroutines did
// before. A norace function must create f and read its results.
//
// The caller makes the channel, so hidden also works in a synctest bubble.
//
// Without the race detector, hidden calls f directly. Waiting would let other goroutines go
// first, but only in the run of a process that first uses a type.
//
//go:norace
func hidden(f func()) {
	if !raceEnabled {
		f()
		return
	}
	done := make(chan struct{})
	raceDisable()
	go run(f, done)
	<-done
	raceEnable()
}

//go:norace
func run(f func(), done chan struct{}) {
	acquirePlans() // and the initialisation of this package
	f()
	raceDisable()
	close(done)
	raceEnable()
}

// strip removes the pointers of a type, and pointers adds them again. A pointer type may
// have been created by reflect at run time, and must not be passed to a hidden goroutine,
// which has to create it itself.
func strip(t reflect.Type) (base reflect.Type, indir int) {
	for t.Kind() == reflect.Pointer && indir < 100 {
		t = t.Elem()
		indir++
	}
	return t, indir
}

func pointers(base reflect.Type, indir int) reflect.Type {
	for range indir {
		base = reflect.PointerTo(base)
	}
	return base
}

//go:norace
func compileSendPlan(word unsafe.Pointer, base reflect.Type, indir int) {
	hidden(func() { sendPlans.add(key{uintptr(word)}, newSendPlan(word, pointers(base, indir))) })
}

//go:norace
func compileReceivePlan(k key, from *sendPlan, base reflect.Type, indir int) {
	hidden(func() { receivePlans.add(k, newReceivePlan(from, pointers(base, indir))) })
}

//go:norace
func compileNamedType(from *dialect, k key, name string) {
	name = cloneString(name)
	hidden(func() {
		if named := newNamedType(from, name); named != nil {
			from.namedTypes().add(k, named)
		}
	})
}

// The registry of types has a lock, which students' goroutines use as well. So the following
// functions need a hidden goroutine of their own, also when a plan is compiled.

// registeredName returns the name under which t is registered, or "".
//
//go:norace
func registeredName(t reflect.Type) string {
	base, _ := strip(t)
	var name string
	hidden(func() { name = gobtype.NameOf(base) })
	return cloneString(name)
}

// registeredType returns the type that is registered under a name, or nil.
//
//go:norace
func registeredType(name string) (t reflect.Type) {
	hidden(func() { t = gobtype.TypeOf(name) })
	return t
}

// cloneString returns a copy that any goroutine may read.
//
//go:norace
func cloneString(s string) string {
	b := make([]byte, 0, len(s))
	for i := range len(s) {
		b = append(b, s[i])
	}
	return unsafe.String(unsafe.SliceData(b), len(b))
}
