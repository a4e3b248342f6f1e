package simtest

import (
	"context"
	"fmt"
	"runtime"
	"runtime/pprof"
	"slices"
	"strconv"
	"strings"
	"sync"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/stack"
	_ "distlabs/labrpc/sync" // compiled into the student's files, so a release needs them
	_ "distlabs/labrpc/sync/atomic"
	"distlabs/labrpc/trace"
)

// compiledUnchanged is set by the linker if the student's files do not compile with pauses; see computer.UnchangedFlag.
var compiledUnchanged string

var noPauses = "the framework could not add pauses to this program, so the tests ran it unchanged. They may miss " +
	"bugs that occur between critical sections, and the same seed may not reproduce a run. This is a bug in the " +
	"course and " + costsNothing() + "; the staff should report it."

// longestPause limits the pauses in a test's own runs to 2^6 ms; see [explore.Pauses]. Tests wait for progress, so
// their pauses are short.
const longestPause = 6

// pauser returns the Pauser of a run, or nil if the run has no pauses.
func (x *test) pauser(seed uint64, s *explore.Scheduler) explore.Pauser {
	switch {
	case !x.opt.Pauses || x.order.RealTime, s != nil && !s.CanPause():
		return nil
	case s != nil:
		return s
	case x.pauses || x.order.Pauses:
		return explore.NewPauses(seed, longestPause)
	}
	return nil
}

// allowPauses lets goroutines of the nodes stop during the run, until release is called.
func (r *run) allowPauses() (release func()) {
	if r.pauser == nil {
		return func() {}
	}
	var mu sync.Mutex // held while pauser decides
	labrpc.SetPauser(func(op string) {
		net, at := r.net.Load(), stopOf(op)
		if net == nil || at == nil || r.live.bodyEnded.Load() {
			return
		}
		node, where := trace.Nobody, ""
		mu.Lock()
		length := r.pauser.Pause(at, net.Now(), func() int {
			if where == "" {
				node, where = r.mayStop()
			}
			return node
		})
		mu.Unlock()
		if length > 0 {
			r.live.paused.Store(true)
			text := fmt.Sprintf("the goroutine of %s stopped for %v %s", where, length, at.Name)
			net.Pause(labrpc.NodeID(node), at.Name, length, text)
		}
	})
	return func() { labrpc.SetPauser(nil) }
}

// stops caches the results of stopOf, by the innermost frames.
var stops sync.Map

// stopOf returns the place of the calling goroutine in the student's code, or nil.
func stopOf(op string) *explore.Place {
	var pcs [6]uintptr
	runtime.Callers(4, pcs[:]) // skip Callers, this function, the function passed to SetPauser, and MayPause
	if at, ok := stops.Load(pcs); ok {
		return at.(*explore.Place)
	}
	var at *explore.Place
	own := ownFrames(pcs[:])
	if op == labrpc.AfterGo && len(own) > 1 {
		own = nil // a function that go starts elsewhere has been called
	}
	if len(own) > 0 {
		name := op + " at " + own[0].Position()
		if len(own) > 1 {
			name += ", called at " + own[1].Position()
		}
		at = explore.NewPlace(name)
	}
	stops.Store(pcs, at)
	return at
}

// framesOf returns the frames of a stack, the innermost one first.
func framesOf(pcs []uintptr) (all []stack.Frame) {
	for frames, more := runtime.CallersFrames(pcs), true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		all = append(all, stack.Frame{Func: f.Function, File: f.File, Line: f.Line})
	}
	return all
}

// ownFrames returns the frames in the student's code, without functions that only lock or unlock a mutex.
func ownFrames(pcs []uintptr) (own []stack.Frame) {
	for _, f := range framesOf(pcs) {
		if goroutines.OfLab(&f) && (len(own) > 0 || !goroutines.OnlyLocks(&f)) {
			own = append(own, f)
		}
	}
	return own
}

// beginnings caches the results of beginningOf, by stack.
var beginnings sync.Map

// mayStop returns the node of the calling goroutine and the function in which it has begun. It returns Nobody if
// the goroutine must not stop.
func (r *run) mayStop() (node int, where string) {
	var pcs [48]uintptr
	depth := runtime.Callers(2, pcs[:])
	begun, ok := beginnings.Load(pcs)
	if !ok {
		begun = beginningOf(framesOf(slices.Clone(pcs[:depth])))
		beginnings.Store(pcs, begun)
	}
	if begun == "" || depth == len(pcs) {
		return trace.Nobody, "nobody"
	}
	self, _ := stack.Self()
	node = goroutines.NodeOf(self)
	if node < 0 || !r.bubble.holds(self) {
		return trace.Nobody, "nobody"
	}
	return node, begun.(string)
}

// beginningOf returns the outermost function of the student's in a stack. It returns "" if the goroutine must not stop:
// in the constructor of a node and in Kill, and if a test that may hold a mutex has called the student's code.
func beginningOf(frames []stack.Frame) (where string) {
	called := false // by a test
	for _, f := range frames {
		switch {
		case f.Func == "distlabs/labrpc/simtest.(*World).Unhurried":
			return where
		case f.Func == "distlabs/labrpc.(*Network).boot", strings.HasSuffix(f.Func, ").Kill"), called && goroutines.OfLab(&f):
			return ""
		case goroutines.OfLab(&f):
			where = functionOf(f.Name())
		case goroutines.OfTests(&f):
			called = true
		}
	}
	if called {
		return ""
	}
	return where
}

// functionOf returns the name of a function without its receiver and without closures: "solicit" for
// "(*Raft).solicit.func1".
func functionOf(name string) string {
	name = name[strings.Index(name, ").")+1:]
	name, _, _ = strings.Cut(strings.TrimPrefix(name, "."), ".")
	return name
}

// Unhurried calls a method of the student's code on a node. Meanwhile time may pass, even if the method does not
// wait: the caller holds no mutex that another goroutine needs.
func (w *World) Unhurried(node labrpc.NodeID, call func()) {
	if w.run.pauser == nil {
		call()
		return
	}
	labels := pprof.Labels(labrpc.NodeLabel, strconv.Itoa(int(node)))
	pprof.Do(context.Background(), labels, func(context.Context) { call() })
}

// Pauses reports whether goroutines may stop in this run. Then a test can also check what several of them do at
// the same time.
func (w *World) Pauses() bool { return w.run.pauser != nil }

// excuses reports whether a violation does not count because of a pause.
func (r *run) excuses(b *trace.RuleError) bool {
	return r.live.paused.Load() && (b.Late || !b.Async())
}
