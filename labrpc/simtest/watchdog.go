package simtest

import (
	"runtime"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/result"
)

// Virtual time passes when every goroutine of the bubble waits for something in the bubble. A
// goroutine that never waits, or that waits for a mutex, a socket or a channel from outside,
// stops it for ever, and no goroutine inside the bubble can detect this. So one of them
// publishes the virtual time regularly, and the watchdog, which runs outside the bubble in real
// time, notices when it stops. It then reads stack dumps. If all goroutines wait, two equal
// dumps prove the failure. If one runs, dumps of several seconds are needed.
//
// A machine that was suspended or is busy must not cause a failure. So if all goroutines wait,
// the watchdog counts its own looks, and if one runs, the processor time of the process.
//
// A loop that prints is usually seen waiting for its output to be written. So is a correct program
// whose output is read slowly, but that program uses no processor time meanwhile.
const (
	heartbeat  = 20 * time.Millisecond // virtual time between the first two publications, see nextBeat
	look       = 50 * time.Millisecond // real time between two looks of the watchdog
	suspicious = 8                     // looks without progress before the first dump
	between    = 12                    // looks between two dumps

	// patience is the number of looks, or the same length of processor time, before a running goroutine or one
	// that waits for the system is a failure.
	patience = 100

	// patienceAfterFailure replaces patience for a running goroutine once the run has failed.
	patienceAfterFailure = between

	mostDumps = 0.75 // the minimum share of dumps in which an endless loop is busy

	// Progress means at least this much virtual time for each look of processor time, or
	// this many events: 1% of the time, or 200 events a second.
	timeEachLook   = look / 100
	eventsEachLook = 10
)

// nextBeat returns how long after now the virtual time is published again. This duration grows during a run: otherwise,
// publishing would take most of the processor time of a run in which little happens for hours.
func nextBeat(now time.Duration) time.Duration { return min(max(heartbeat, now/1000), time.Second) }

// A pulse is the progress of a run.
type pulse struct {
	now    time.Duration // virtual time
	events int64
}

// A watchdog detects that virtual time has stopped, and explains why.
type watchdog struct {
	pulse  func() pulse
	bubble func() string        // the number of the bubble; "" before it exists
	used   func() time.Duration // processor time of the process, on all processors together
	stacks func() []goroutine   // returns all goroutines

	// onlyDeadlocks turns off the failures that depend on how long something takes.
	onlyDeadlocks bool
	// hasFailed is set when the run has failed and its nodes were killed, so that a loop can only delay its end.
	hasFailed bool

	progress       pulse               // the pulse at the last progress
	usedBefore     time.Duration       // the result of used at that time
	dumps          int                 // number of dumps that were counted since then
	lastCounted    float64             // the result of usedLooks at the last of these dumps
	looks          int                 // number of looks since then
	lastDumpLook   int                 // the look of the last dump
	lastDumpPulse  pulse               // the pulse at the last dump
	frozen         []goroutine         // the goroutines that stopped virtual time in the last dump
	seen           map[int64]*sighting // the goroutines of the code under test by their IDs, in all dumps
	harnessRunning int                 // number of running goroutines of the harness, in all dumps
}

// A sighting describes one goroutine in several dumps.
type sighting struct {
	call   string      // see goroutine.call
	ran    []goroutine // its stacks when it was running
	waited []goroutine // its stacks when it waited for virtual time
	queued int         // how often it waited for a lock or for the machine while another goroutine had its turn
}

// busy returns the number of dumps in which the goroutine ran or was waiting for its turn. Loops that print take turns
// at the lock of a logger or a node. A goroutine that was seen running only once may just have waited for a long time.
func (s *sighting) busy() int {
	if len(s.ran) < 2 {
		return len(s.ran)
	}
	return len(s.ran) + s.queued
}

// usual returns the most frequent of several stacks.
func usual(seen []goroutine) *goroutine {
	times := make(map[string]int)
	best := &seen[0]
	for i := range seen {
		place := seen[i].place()
		if times[place]++; times[place] > times[best.place()] {
			best = &seen[i]
		}
	}
	return best
}

// look returns a failure if virtual time has stopped for ever.
func (w *watchdog) look() *result.Failure {
	now, used := w.pulse(), w.used()
	w.looks++
	had := w.usedLooks(used)
	if now.now-w.progress.now >= max(1, time.Duration(had*float64(timeEachLook))) ||
		now.events-w.progress.events >= max(1, int64(had*eventsEachLook)) {
		*w = watchdog{
			pulse: w.pulse, bubble: w.bubble, used: w.used, stacks: w.stacks, onlyDeadlocks: w.onlyDeadlocks,
			hasFailed: w.hasFailed, progress: now, usedBefore: used,
		}
		return nil
	}
	if w.looks < suspicious || w.lastDumpLook > 0 && w.looks-w.lastDumpLook < between {
		return nil
	}
	var inside []goroutine
	for _, g := range w.stacks() {
		if g.bubble == w.bubble() && g.bubble != "" {
			inside = append(inside, g)
		}
	}
	before, stood := w.frozen, w.lastDumpPulse.now == now.now
	w.lastDumpLook, w.lastDumpPulse = w.looks, now
	w.frozen = frozen(inside)
	unchanged := w.frozen != nil && stood && same(w.frozen, before)
	if isDeadlock := unchanged && !slices.ContainsFunc(w.frozen, system); isDeadlock {
		return explainFreeze(w.frozen, inside)
	}
	if w.onlyDeadlocks {
		return nil
	}
	if hasWorked := had-w.lastCounted >= between/2; hasWorked || !onlyMachineIsBusy(inside) {
		w.dumps++
		w.lastCounted = had
		w.sight(inside)
	}
	defer func() { w.usedBefore += w.used() - used }() // the time for reading the stacks does not count
	isOverdue := had >= patience || w.hasFailed && had >= patienceAfterFailure && w.dumps > 1
	switch {
	case unchanged && w.looks >= patience:
		return explainFreeze(w.frozen, inside)
	case isOverdue && w.frozen == nil:
		return w.explainSpin(inside, time.Duration(had*float64(look)))
	}
	return nil
}

// usedLooks returns the processor time since the last progress, in looks, divided by the
// number of processors.
func (w *watchdog) usedLooks(used time.Duration) float64 {
	return float64(used-w.usedBefore) / float64(runtime.GOMAXPROCS(0)) / float64(look)
}

// sight records which goroutines run and which wait. If none runs, those that wait for the machine count as running.
func (w *watchdog) sight(inside []goroutine) {
	if w.seen == nil {
		w.seen = make(map[int64]*sighting)
	}
	forMachine := onlyMachineIsBusy(inside)
	for _, g := range inside {
		runs := g.Runs() || forMachine && g.waitsForMachine()
		if g.harness() {
			if runs && !g.keepsTime() {
				w.harnessRunning++
			}
			continue
		}
		s := w.seen[g.ID]
		if s == nil {
			s = new(sighting)
			w.seen[g.ID] = s
		}
		if call := g.call(); call != s.call { // the call has returned, which is progress
			*s = sighting{call: call}
		}
		switch {
		case g.durable(), sleeps(&g):
			s.waited = append(s.waited, g)
		case runs:
			s.ran = append(s.ran, g)
		case g.waitsForMachine(), strings.HasPrefix(g.State, "sync."):
			s.queued++
		}
	}
}

// onlyMachineIsBusy reports whether no goroutine runs, but one is printing or waits for the garbage collector.
func onlyMachineIsBusy(inside []goroutine) (busy bool) {
	for _, g := range inside {
		if g.Runs() {
			return false
		}
		busy = busy || g.waitsForMachine()
	}
	return busy
}

// frozen returns the goroutines that stop virtual time: those that wait for something
// outside the bubble. It returns nil if any goroutine runs.
func frozen(inside []goroutine) (stuck []goroutine) {
	for _, g := range inside {
		switch {
		case g.Runs(), g.waitsForMachine():
			return nil
		case !g.durable() && g.State != "synctest.Run" && g.State != "synctest.Wait":
			stuck = append(stuck, g)
		}
	}
	return stuck
}

// system reports whether a goroutine waits for the operating system or the Go runtime,
// which may only be slow.
func system(g goroutine) bool {
	for _, state := range []string{"sync.", "chan ", "select"} {
		if strings.HasPrefix(g.State, state) {
			return false
		}
	}
	return true
}

func same(a, b []goroutine) bool {
	return slices.EqualFunc(a, b, func(x, y goroutine) bool { return x.ID == y.ID && x.State == y.State })
}

// spinsAfterFailure reports whether the run failed for another reason, and was then abandoned because a goroutine kept
// running after Kill. Everything until the failure was recorded as usual.
func (r *run) spinsAfterFailure() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	isSpin := func(n result.Note) bool { return n.Rule == result.BusyLoop || n.Rule == result.TinySleeps }
	return r.killed.Load() && slices.ContainsFunc(r.notes, isSpin)
}
