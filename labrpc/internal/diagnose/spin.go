package diagnose

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/stack"
)

// A Spin describes a goroutine that keeps virtual time from passing.
type Spin struct {
	Goroutine   *goroutines.Goroutine  // its most frequent stack
	Stacks      []goroutines.Goroutine // all stacks that were read of it and of the student's other running goroutines
	Now         time.Duration          // the virtual time
	Used, Limit time.Duration          // the processor time without progress, and its limit
}

// BusyLoop explains a goroutine that never waits.
func BusyLoop(s Spin) Explanation {
	return s.explain("%s keeps running at %s and never waits, so virtual time has stopped.", whyLoops)
}

// TinySleeps explains a goroutine that waits for such short times that virtual time hardly passes.
func TinySleeps(s Spin) Explanation {
	return s.explain("%s waits at %s so briefly each time that virtual time barely advances.", whyPolling)
}

func (s Spin) explain(format, why string) Explanation {
	g := s.Goroutine
	spent := fmt.Sprintf("The run used %.1fs of CPU time without making progress; the limit is %.1fs.",
		s.Used.Seconds(), s.Limit.Seconds())
	details := append(callers(g), spent)
	if mayAwaitOvershoot(s.Stacks, s.Now) && mayCompareTimes(s.Stacks) {
		details = append(details, ExactSleep)
	}
	return Explanation{Text: fmt.Sprintf(format, subject(g), g.Place()), Nodes: nodesOf(*g), Detail: details, Why: why}
}

// A loop that sleeps until a deadline and then compares with > never ends in virtual time, because all its further
// sleeps have the length 0. The functions below tell such a loop from other endless loops; see [ExactSleep].

// mayAwaitOvershoot reports whether the stacks of an endless loop fit a loop that waits for a deadline to be exceeded.
// now is the virtual time at which it spins.
func mayAwaitOvershoot(stacks []goroutines.Goroutine, now time.Duration) (fits bool) {
	for _, g := range stacks {
		if g.Durable() && g.Sleeps() {
			return false // its sleeps take time, so it gets past any deadline
		}
		// Reading the clock counts only if a sleep may have ended. Printing takes so long that it hides everything else.
		readsClock := g.WaitsForMachine() || slices.ContainsFunc(g.Frames, isOfClock)
		fits = fits || g.Sleeps() || slices.ContainsFunc(g.Frames, preparesWait) || now > 0 && readsClock
	}
	return fits
}

// mayCompareTimes reports whether an endless loop has a comparison that could be too strict. Without the sources, it
// goes by whether the student's code was seen asking for the time, which a loop that only sets timers never does.
func mayCompareTimes(stacks []goroutines.Goroutine) bool {
	if compares, isKnown := loopsCompareTimes(stacks); isKnown {
		return compares
	}
	for _, g := range stacks {
		at := slices.IndexFunc(g.Frames, func(f stack.Frame) bool { return goroutines.OfLab(&f) })
		if at > 0 && asksForTime(g.Frames[at-1]) {
			return true
		}
	}
	return false
}

func asksForTime(f stack.Frame) bool {
	return isOfClock(f) && slices.Contains([]string{"Now", "Since", "Until", "(*Clock).Now"}, f.Name())
}

// isOfClock reports whether a frame belongs to package time or to a node's clock.
func isOfClock(f stack.Frame) bool {
	return strings.HasPrefix(f.Func, "time.") || strings.HasPrefix(f.Func, "distlabs/labrpc.(*Clock).")
}

// preparesWait reports whether a frame sets a timer, or computes the time that is left.
func preparesWait(f stack.Frame) bool {
	isTime := isOfClock(f) || strings.HasPrefix(f.Func, "distlabs/labrpc/seeded.")
	return isTime && slices.Contains([]string{"Until", "After", "NewTimer", "(*Timer).Reset", "(*Clock).Sleep"}, f.Name())
}
