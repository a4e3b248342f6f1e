package diagnose

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/stack"
)

// Freeze explains a run in which all goroutines wait, and those in stuck wait for something that is not in the bubble.
// If hasSources is set, it reads the student's files to find out who holds a mutex.
func Freeze(stuck, inside []goroutines.Goroutine, hasSources bool) Explanation {
	g := MostUrgent(stuck)
	f := Explanation{Nodes: nodesOf(stuck...)}
	waitsAt, place := g.StudentFrame(), g.Place()
	if s := g.LockFrame(); s != nil && strings.HasPrefix(g.State, "sync.") {
		waitsAt, place = s, s.String()
	}
	set := func(why, format string, args ...any) {
		f.Text = fmt.Sprintf("%s waits at %s, %s. Virtual time has stopped.",
			subject(&g), place, fmt.Sprintf(format, args...))
		f.Why = why
	}
	switch h := sender(&g, inside); {
	case h != nil:
		f.Text = fmt.Sprintf("%s waits for %s at %s, and may hold the lock that %s needs at %s. "+
			"Virtual time has stopped.",
			subject(h), h.WaitsIn(), h.Place(), subject(&g), place)
		f.Detail = []string{"Otherwise, another goroutine holds it, or a function returned without unlocking it."}
		f.Why = whyOrder
	case strings.HasPrefix(g.State, "sync.Mutex"):
		set("", "for a locked mutex")
		f.Detail, f.Why = holders(&g, inside, hasSources)
	case strings.HasPrefix(g.State, "sync.RWMutex"):
		set("", "in %s, for a lock that is already held", strings.TrimPrefix(g.State, "sync."))
		f.Detail, f.Why = holders(&g, inside, hasSources)
	case strings.HasPrefix(g.State, "sync.WaitGroup"):
		set(whyOutside, "for a sync.WaitGroup that was created outside this test")
	case g.OfHarness() && strings.HasPrefix(g.State, "chan"):
		set(whyParallel, "for something outside the test")
	case strings.HasPrefix(g.State, "chan"), strings.HasPrefix(g.State, "select"):
		set(whyOutside, "for a channel or a ticker that was created outside this test")
	case g.State == "IO wait", g.State == "syscall":
		set(whySocket, "for a real connection or file")
	default:
		set(whyParallel, "in %q, for something outside the test", g.State)
	}
	callers := g.CallersOf(waitsAt, goroutines.OfLab)
	isNew := func(c stack.Frame) bool { return !strings.Contains(strings.Join(f.Detail, "\n"), c.String()) }
	if slices.ContainsFunc(callers, isNew) {
		from := goroutines.CalledFrom(callers, goroutines.MostCallers)
		f.Detail = append(f.Detail, waitsAt.Name()+" was"+strings.TrimPrefix(from, ",")+".")
	}
	return f
}

// MostUrgent returns the goroutine to explain, among those that stop virtual time.
func MostUrgent(stuck []goroutines.Goroutine) goroutines.Goroutine {
	// A goroutine that waits for the system may be the reason why others wait for locks.
	// The student's goroutines are more useful than the test's, which may wait
	// for the same lock.
	return slices.MinFunc(stuck, func(a, b goroutines.Goroutine) int {
		return cmp.Or(cmp.Compare(urgency(&a), urgency(&b)), cmp.Compare(a.Node, b.Node), cmp.Compare(a.ID, b.ID))
	})
}

// urgency orders the goroutines that stop virtual time. The first one is explained.
func urgency(g *goroutines.Goroutine) int {
	switch {
	case g.OfHarness():
		return 3
	case !strings.HasPrefix(g.State, "sync."):
		return 0
	case g.Node >= 0:
		return 1
	}
	return 2
}

// sender returns a goroutine that waits for a channel after the line of the same function in
// which g waits for a lock, or nil. Such a lock often keeps several goroutines in order. It
// would be unlocked if time passed.
func sender(g *goroutines.Goroutine, inside []goroutines.Goroutine) *goroutines.Goroutine {
	lock := g.LockFrame()
	if lock == nil || !strings.HasPrefix(g.State, "sync.Mutex") {
		return nil
	}
	for i := range inside {
		h := &inside[i]
		what := h.WaitsIn()
		s := h.StudentFrame()
		if s == nil || !h.Durable() || h.Node != g.Node {
			continue
		}
		afterLock := s.Func == lock.Func && s.Line > lock.Line
		if afterLock && (what == "a channel send" || what == "a select") {
			return h
		}
	}
	return nil
}

// holders explains why the lock that g waits for is not released, and what to do. The runtime does not report the
// holder, so holders lists the goroutines of the same node that wait for something else, the likeliest first.
//
// If the sources are available, only goroutines that may hold this lock count, and if lint has found some that do, only
// these. Otherwise a goroutine counts if it is in a method of the same type, or uses the same object. If there are
// none, the cause is unknown, and the lines are guesses.
func holders(g *goroutines.Goroutine, inside []goroutines.Goroutine, hasSources bool) (lines []string, why string) {
	node := nodeOf(g, inside)
	var m *mutex
	if hasSources {
		m = mutexOf(g)
	}
	var found, own []string
	for rank := range ranks {
		var some []string
		for i := range inside {
			h := &inside[i]
			s := h.StudentFrame()
			ofOtherNode := node >= 0 && h.Node >= 0 && h.Node != node
			if !h.Durable() || s == nil || *s == h.Creator || ofOtherNode {
				continue
			}
			if m != nil && !m.mayBeHeld(h) || m == nil && !sameType(g, h) {
				continue
			}
			what := h.WaitsIn()
			if m != nil && rank == 0 && m.isHeld(h) {
				found = append(found, "It is probably held by "+holder(h))
			}
			if holderRank(h, what) == rank {
				some = append(some, "It may be held by "+holder(h))
			}
		}
		slices.Sort(some)
		lines = append(lines, slices.Compact(some)...)
		if rank == 2 && (m == nil || m.mayBeHeld(g)) {
			own = itself(g, m)
			lines = append(lines, own...)
		}
	}
	advice := whyLocks
	if len(lines) == len(own) {
		advice = whyTwice
	}
	if found != nil {
		slices.Sort(found)
		lines = slices.Compact(found)
	}
	lines = atMost(lines)
	if m != nil {
		if returns := m.withoutUnlock(); returns != nil {
			return append(atMost(returns), lines...), whyUnlock
		}
	}
	last := "a function returned without unlocking it."
	if len(g.Frames) > 0 && itself(g, m) == nil && (m == nil || m.mayBeHeld(g)) {
		last = "this goroutine has already locked it, or " + last
	}
	if lines == nil {
		lines, advice = atMost(unlikelyHolders(g, m, inside)), whyLocks
	}
	if lines == nil {
		return []string{"No waiting goroutine seems to hold it. Perhaps " + last}, whyUnlock
	}
	return append(lines, "Otherwise, "+last), advice
}

// holder describes a goroutine that may hold a lock, for the end of a sentence.
func holder(h *goroutines.Goroutine) string {
	return fmt.Sprintf("%s, which waits for %s at %s.", subject(h), h.WaitsIn(), h.PlaceAndCaller())
}

// unlikelyHolders describes the goroutines of the node of g that wait in a channel send, because the sources can be
// misread, and the goroutines that may hold m while they wait for another mutex. m may be nil.
func unlikelyHolders(g *goroutines.Goroutine, m *mutex, inside []goroutines.Goroutine) (lines []string) {
	node := nodeOf(g, inside)
	for i := range inside {
		h := &inside[i]
		s := h.StudentFrame()
		if s == nil || h.ID == g.ID || h.Node != node {
			continue
		}
		what := h.WaitsIn()
		if what == "a channel send" || what == "a mutex" && m != nil && m.mayBeHeld(h) {
			lines = append(lines, "It may be held by "+holder(h))
		}
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}

// itself returns a line if g may hold the lock that it waits for: if it is in a method that another method
// of the same object has called. If the sources show which of these callers has locked m, the line names only
// this one. m may be nil.
func itself(g *goroutines.Goroutine, m *mutex) []string {
	inner := g.LockFrame()
	if inner == nil || *inner == g.Creator || goroutines.Receiver(inner) == "" {
		return nil
	}
	var callers []string
	outside := false
	for i := range g.Frames {
		f := &g.Frames[i]
		if f == inner {
			outside = true
			continue
		}
		if !outside || !goroutines.OfLab(f) {
			continue
		}
		if m != nil && m.lockedIn(f) {
			return []string{fmt.Sprintf("It may be held by this goroutine itself, which locked it before reaching %s.", f)}
		}
		if goroutines.Receiver(f) == goroutines.Receiver(inner) && (f.Arg == inner.Arg || f.Arg == "" || inner.Arg == "") {
			callers = append(callers, f.String())
		}
	}
	if callers == nil {
		return nil
	}
	list := strings.Join(callers, "; ")
	return []string{"It may be held by this goroutine itself, if one of its callers locked it: " + list + "."}
}

// sameType reports whether h is in a method of the type whose method needs the lock that g
// waits for, or in a function with the same object. It returns true if g is in no method.
func sameType(g, h *goroutines.Goroutine) bool {
	inner := g.LockFrame()
	return inner == nil || goroutines.Receiver(inner) == "" || slices.ContainsFunc(h.Frames, func(f stack.Frame) bool {
		return goroutines.OfLab(&f) && (goroutines.Receiver(&f) == goroutines.Receiver(inner) || f.Arg != "" && f.Arg == inner.Arg)
	})
}

// ranks is the number of results of holderRank for goroutines that may hold a lock.
const ranks = 4

// holderRank orders the goroutines that may hold a lock, the likeliest first. A
// goroutine that waits for its next task usually holds no lock. One in Cond.Wait has
// released its lock, so its result is [ranks].
func holderRank(h *goroutines.Goroutine, what string) int {
	switch {
	case what == "a Call":
		return 0
	case what == "a channel send":
		return 1
	case what == "a sync.Cond":
		return ranks
	case h.WaitsForTask():
		return 3
	}
	return 2
}

// nodeOf returns the node whose lock g waits for. If g belongs to the test, this is the
// node of another goroutine that is in a method of the same object. It returns -1 if
// there is none.
func nodeOf(g *goroutines.Goroutine, inside []goroutines.Goroutine) int {
	if g.Node >= 0 {
		return g.Node
	}
	mine := objects(g)
	for i := range inside {
		if h := &inside[i]; h.Node >= 0 {
			for object := range objects(h) {
				if mine[object] {
					return h.Node
				}
			}
		}
	}
	return -1
}

// objects returns the addresses of the student's objects in whose methods a goroutine
// is.
func objects(g *goroutines.Goroutine) map[string]bool {
	all := make(map[string]bool)
	for i := range g.Frames {
		if f := &g.Frames[i]; goroutines.OfLab(f) && len(f.Arg) > len("0x12345678") {
			all[f.Arg] = true
		}
	}
	return all
}
