// Package goroutines reads the goroutines of a test process: whose code each one runs, on which node, and what it
// waits for.
//
//	for _, g := range goroutines.DumpOf(goroutines.OwnBubble()) {
//		if !g.OfHarness() {
//			fmt.Println(g.Place(), "waits for", g.WaitsIn())
//		}
//	}
//
// Package stack parses the text. The simulator's watchdog decides from these facts whether a run is stuck, and package
// diagnose explains why.
package goroutines

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distlabs/labrpc/stack"
)

// A Goroutine is one goroutine of a stack dump.
type Goroutine struct {
	stack.Goroutine
	BubbleID string // the number of its bubble; "" if it is in none
	Node     int    // the node to which it belongs, or -1
	Parent   int64  // the ID of the goroutine that started it, or 0
}

// Call identifies the call by the harness in which a goroutine is, by the function, its
// first argument and its caller. It is "" if the code under test started the goroutine.
func (g *Goroutine) Call() string {
	for i := len(g.Frames) - 1; i >= 0; i-- {
		if f := &g.Frames[i]; OfLab(f) && i+1 < len(g.Frames) {
			return fmt.Sprint(f.Func, " ", f.Arg, " ", g.Frames[i+1].Position())
		} else if OfLab(f) {
			return ""
		}
	}
	return ""
}

// OfHarness reports whether neither its frames nor its go statement are in the code under
// test.
func (g *Goroutine) OfHarness() bool { return g.StudentFrame() == nil }

// RunsTest reports whether it runs the function of the test.
func (g *Goroutine) RunsTest() bool {
	const prefix = "distlabs/labrpc/simtest.(*run).inside"
	return strings.HasPrefix(g.Creator.Func, prefix) && len(g.Frames) > 0 &&
		strings.HasPrefix(g.Frames[len(g.Frames)-1].Func, prefix)
}

// Handler returns the frame of the method that another node has called and that has not
// returned, or nil.
func (g *Goroutine) Handler() (method *stack.Frame) {
	for i := range g.Frames {
		switch f := &g.Frames[i]; {
		case OfLab(f):
			method = f
		case f.Func == "distlabs/labrpc.(*Network).serve":
			return method
		}
	}
	return nil
}

// KeepsTime reports whether it is the goroutine of synctest that advances virtual time, or one that fires timers.
func (g *Goroutine) KeepsTime() bool {
	return slices.ContainsFunc(g.Frames, func(f stack.Frame) bool {
		return f.Func == "internal/synctest.Run" || strings.HasPrefix(f.Func, "distlabs/labrpc/seeded.(*run).ring")
	})
}

// Frame returns the innermost frame with a property, or nil.
func (g *Goroutine) Frame(is func(*stack.Frame) bool) *stack.Frame {
	for i := range g.Frames {
		if is(&g.Frames[i]) {
			return &g.Frames[i]
		}
	}
	return nil
}

// StudentFrame returns the innermost frame in the student's code, or nil.
func (g *Goroutine) StudentFrame() *stack.Frame {
	if f := g.Frame(OfLab); f != nil || !OfLab(&g.Creator) {
		return f
	}
	return &g.Creator
}

// CallersOf returns the lines that led to one of the goroutine's frames and have a property, the innermost first. A
// general helper often has a file of its own, so the callers in the frame's file count only if there are no others.
func (g *Goroutine) CallersOf(inner *stack.Frame, is func(*stack.Frame) bool) []stack.Frame {
	var near, far []stack.Frame
	isOutside := false
	for i := range g.Frames {
		switch f := &g.Frames[i]; {
		case f == inner:
			isOutside = true
		case !isOutside || !is(f):
		case f.File == inner.File:
			near = append(near, *f)
		default:
			far = append(far, *f)
		}
	}
	if far == nil {
		return near
	}
	return far
}

// PlaceAndCaller returns the goroutine's place, and its caller in the student's code if it has one.
func (g *Goroutine) PlaceAndCaller() string {
	return g.Place() + CalledFrom(g.CallersOf(g.StudentFrame(), OfLab), 1)
}

// LockFrame returns the frame in the student's code that needs a lock. This is
// StudentFrame, or its caller if the name of that function shows that it only locks.
func (g *Goroutine) LockFrame() *stack.Frame {
	return cmp.Or(g.Frame(func(f *stack.Frame) bool { return OfLab(f) && !OnlyLocks(f) }), g.StudentFrame())
}

// Place returns the position of a goroutine for a sentence: in the student's code,
// otherwise in the test, otherwise anywhere.
func (g *Goroutine) Place() string {
	if s := g.StudentFrame(); s != nil {
		return s.String()
	}
	if s := g.TestFrame(); s != nil {
		return s.Position()
	}
	if len(g.Frames) > 0 {
		return g.Frames[0].String()
	}
	return "an unknown location"
}

// String returns the position in the student's code and what the goroutine waits for, and then
// its frames in further lines. It begins with "framework: " if the student did not start it and
// none of the student's functions runs in it.
func (g *Goroutine) String() string {
	text := fmt.Sprintf("%s, waits: %s", g.Place(), g.Waits())
	if g.OfHarness() {
		text = "framework: " + text
	}
	for _, f := range g.Frames {
		text += "\n    " + f.String()
	}
	return text
}

// TestFrame returns the innermost frame in a test file. If there is none, it returns the innermost frame in a package
// of a lab's tests, or nil.
func (g *Goroutine) TestFrame() *stack.Frame {
	return cmp.Or(g.Frame(InTestFile), g.Frame(OfTests))
}

// Durable reports whether only a goroutine of its own bubble can wake it up.
func (g *Goroutine) Durable() bool { return strings.HasSuffix(g.State, "(durable)") }

// Waits returns what it waits for.
func (g *Goroutine) Waits() string { return strings.TrimSuffix(g.State, " (durable)") }

// WaitsIn returns what a goroutine waits for: "a Call", "a channel".
func (g *Goroutine) WaitsIn() string {
	what := words(g.Waits())
	for i := range g.Frames {
		f := &g.Frames[i]
		switch {
		case strings.HasSuffix(f.Func, "(*ClientEnd).Call"): // it may sleep
			return "a Call"
		case strings.HasSuffix(f.Func, "(*Clock).Sleep"),
			strings.HasSuffix(f.Func, "(*Env).Sleep"),
			IsSleep(*f):
			what = "a sleep"
		case OfLab(f):
			return what
		}
	}
	return what
}

// words returns a state of the runtime as words for a sentence.
func words(state string) string {
	switch state {
	case "chan send":
		return "a channel send"
	case "chan receive":
		return "a channel"
	case "chan send (nil chan)", "chan receive (nil chan)":
		return "a nil channel"
	case "select (no cases)":
		return "an empty select"
	case "select", "sleep":
		return "a " + state
	case "sync.Cond.Wait":
		return "a sync.Cond"
	case "sync.WaitGroup.Wait":
		return "a sync.WaitGroup"
	case "sync.Mutex.Lock", "sync.RWMutex.Lock", "sync.RWMutex.RLock":
		return "a mutex"
	}
	return state
}

// Sleeps reports whether a goroutine is in time.Sleep or Env.Sleep, also if it is about
// to start or has just ended sleeping.
func (g *Goroutine) Sleeps() bool {
	return slices.ContainsFunc(g.Frames, func(f stack.Frame) bool {
		return IsSleep(f) || f.Func == "distlabs/labrpc.(*Env).Sleep"
	})
}

// WaitsForTask reports whether a goroutine of the student waits in its first function. Usually this is a
// loop that waits for its next task.
func (g *Goroutine) WaitsForTask() bool {
	return len(g.Frames) == 0 || *g.StudentFrame() == g.Frames[len(g.Frames)-1]
}

// Calls reports whether the student's code in g waits for a Call.
func (g *Goroutine) Calls() bool { return g.StudentFrame() != nil && g.WaitsIn() == "a Call" }

// WaitsHealthily reports whether a goroutine of the student waits for something that ends by itself, or for its next
// task.
func (g *Goroutine) WaitsHealthily() bool {
	switch g.WaitsIn() {
	case "a Call", "a sleep":
		return true
	case "a select", "a channel":
		return g.WaitsForTask()
	case "a sync.Cond": // also in a helper, unless a handler or the test has called it
		return g.WaitsForTask() || OfLab(&g.Frames[len(g.Frames)-1])
	}
	return false
}

// WaitsForMachine reports whether it waits only because the machine is busy: for the
// garbage collector, or until its output is read.
func (g *Goroutine) WaitsForMachine() bool {
	prints := func(f stack.Frame) bool { return f.Func == "os.(*File).Write" }
	return strings.HasPrefix(g.State, "GC ") || slices.ContainsFunc(g.Frames, prints)
}

// WaitsInCourse reports whether it waits in a function of a package below the lab, which the student
// has called and cannot interrupt.
func (g *Goroutine) WaitsInCourse() bool {
	f := g.Frame(func(f *stack.Frame) bool { return OfLab(f) || givenFrame.MatchString(f.Func) })
	return f != nil && !OfLab(f)
}
