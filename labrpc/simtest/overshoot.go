package simtest

import (
	"runtime"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/stack"
)

// A loop that sleeps until a deadline and then compares with > never ends in virtual time, because all its further
// sleeps have the length 0. This file tells such a loop from other endless loops; see [ExactSleep].

// spinSamples is the number of further stacks that are read after a loop has been found. It makes it very unlikely that
// they all miss the loop's use of the clock.
const spinSamples = 40

// samples returns further stacks of a goroutine, and of the student's other running goroutines, because a loop may
// leave its timer to one of them.
func (w *watchdog) samples(of *goroutine) (all []goroutine) {
	for range spinSamples {
		runtime.Gosched()
		for _, g := range w.stacks() {
			if g.ID == of.ID || g.bubble == of.bubble && g.Runs() && !g.harness() {
				all = append(all, g)
			}
		}
	}
	return all
}

// mayAwaitOvershoot reports whether the stacks of an endless loop fit a loop that waits for a deadline to be exceeded.
// now is the virtual time at which it spins.
func mayAwaitOvershoot(stacks []goroutine, now time.Duration) (fits bool) {
	for _, g := range stacks {
		if g.durable() && sleeps(&g) {
			return false // its sleeps take time, so it gets past any deadline
		}
		// Reading the clock counts only if a sleep may have ended. Printing takes so long that it hides everything else.
		readsClock := g.waitsForMachine() || slices.ContainsFunc(g.Frames, isOfClock)
		fits = fits || sleeps(&g) || slices.ContainsFunc(g.Frames, preparesWait) || now > 0 && readsClock
	}
	return fits
}

// mayCompareTimes reports whether an endless loop has a comparison that could be too strict. Without the sources, it
// goes by whether the student's code was seen asking for the time, which a loop that only sets timers never does.
func mayCompareTimes(stacks []goroutine) bool {
	if compares, isKnown := loopsCompareTimes(stacks); isKnown {
		return compares
	}
	for _, g := range stacks {
		at := slices.IndexFunc(g.Frames, func(f stack.Frame) bool { return ofLab(&f) })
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
