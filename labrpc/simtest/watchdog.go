package simtest

import (
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/internal/diagnose"
	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/internal/project"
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

// A watchdog detects that virtual time has stopped.
type watchdog struct {
	pulse  func() pulse
	bubble func() string                 // the number of the bubble; "" before it exists
	used   func() time.Duration          // processor time of the process, on all processors together
	stacks func() []goroutines.Goroutine // returns all goroutines

	isUnattended bool // see [order.Caller.IsUnattended]

	// onlyDeadlocks turns off the failures that depend on how long something takes.
	onlyDeadlocks bool
	// hasFailed is set when the run has failed and its nodes were killed, so that a loop can only delay its end.
	hasFailed bool

	progress       pulse                  // the pulse at the last progress
	usedBefore     time.Duration          // the result of used at that time
	dumps          int                    // number of dumps that were counted since then
	lastCounted    float64                // the result of usedLooks at the last of these dumps
	looks          int                    // number of looks since then
	lastDumpLook   int                    // the look of the last dump
	lastDumpPulse  pulse                  // the pulse at the last dump
	frozen         []goroutines.Goroutine // the goroutines that stopped virtual time in the last dump
	seen           map[int64]*sighting    // the goroutines of the code under test by their IDs, in all dumps
	harnessRunning int                    // number of running goroutines of the harness, in all dumps
}

// A sighting describes one goroutine in several dumps.
type sighting struct {
	call   string                 // see Goroutine.Call
	ran    []goroutines.Goroutine // its stacks when it was running
	waited []goroutines.Goroutine // its stacks when it waited for virtual time
	queued int                    // how often it waited for a lock or for the machine while another goroutine had its turn
}

// busy returns the number of dumps in which the goroutine ran or was waiting for its turn. Loops that print take turns
// at the lock of a logger or a node. A goroutine that was seen running only once may just have waited for a long time.
func (s *sighting) busy() int {
	if len(s.ran) < 2 {
		return len(s.ran)
	}
	return len(s.ran) + s.queued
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
			isUnattended: w.isUnattended, hasFailed: w.hasFailed, progress: now, usedBefore: used,
		}
		return nil
	}
	if w.looks < suspicious || w.lastDumpLook > 0 && w.looks-w.lastDumpLook < between {
		return nil
	}
	var inside []goroutines.Goroutine
	for _, g := range w.stacks() {
		if g.BubbleID == w.bubble() && g.BubbleID != "" {
			inside = append(inside, g)
		}
	}
	before, stood := w.frozen, w.lastDumpPulse.now == now.now
	w.lastDumpLook, w.lastDumpPulse = w.looks, now
	w.frozen = frozen(inside)
	unchanged := w.frozen != nil && stood && same(w.frozen, before)
	if isDeadlock := unchanged && !slices.ContainsFunc(w.frozen, system); isDeadlock {
		return w.freeze(inside)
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
		return w.freeze(inside)
	case isOverdue && w.frozen == nil:
		return w.spin(inside, time.Duration(had*float64(look)))
	}
	return nil
}

// usedLooks returns the processor time since the last progress, in looks, divided by the
// number of processors.
func (w *watchdog) usedLooks(used time.Duration) float64 {
	return float64(used-w.usedBefore) / float64(runtime.GOMAXPROCS(0)) / float64(look)
}

// sight records which goroutines run and which wait. If none runs, those that wait for the machine count as running.
func (w *watchdog) sight(inside []goroutines.Goroutine) {
	if w.seen == nil {
		w.seen = make(map[int64]*sighting)
	}
	forMachine := onlyMachineIsBusy(inside)
	for _, g := range inside {
		runs := g.Runs() || forMachine && g.WaitsForMachine()
		if g.OfHarness() {
			if runs && !g.KeepsTime() {
				w.harnessRunning++
			}
			continue
		}
		s := w.seen[g.ID]
		if s == nil {
			s = new(sighting)
			w.seen[g.ID] = s
		}
		if call := g.Call(); call != s.call { // the call has returned, which is progress
			*s = sighting{call: call}
		}
		switch {
		case g.Durable(), g.Sleeps():
			s.waited = append(s.waited, g)
		case runs:
			s.ran = append(s.ran, g)
		case g.WaitsForMachine(), strings.HasPrefix(g.State, "sync."):
			s.queued++
		}
	}
}

// onlyMachineIsBusy reports whether no goroutine runs, but one is printing or waits for the garbage collector.
func onlyMachineIsBusy(inside []goroutines.Goroutine) (busy bool) {
	for _, g := range inside {
		if g.Runs() {
			return false
		}
		busy = busy || g.WaitsForMachine()
	}
	return busy
}

// frozen returns the goroutines that stop virtual time: those that wait for something
// outside the bubble. It returns nil if any goroutine runs.
func frozen(inside []goroutines.Goroutine) (stuck []goroutines.Goroutine) {
	for _, g := range inside {
		switch {
		case g.Runs(), g.WaitsForMachine():
			return nil
		case !g.Durable() && g.State != "synctest.Run" && g.State != "synctest.Wait":
			stuck = append(stuck, g)
		}
	}
	return stuck
}

// system reports whether a goroutine waits for the operating system or the Go runtime,
// which may only be slow.
func system(g goroutines.Goroutine) bool {
	for _, state := range []string{"sync.", "chan ", "select"} {
		if strings.HasPrefix(g.State, state) {
			return false
		}
	}
	return true
}

func same(a, b []goroutines.Goroutine) bool {
	return slices.EqualFunc(a, b, func(x, y goroutines.Goroutine) bool { return x.ID == y.ID && x.State == y.State })
}

// spinsAfterFailure reports whether the run failed for another reason, and was then abandoned because a goroutine kept
// running after Kill. Everything until the failure was recorded as usual.
func (r *run) spinsAfterFailure() bool {
	r.verdict.mu.Lock()
	defer r.verdict.mu.Unlock()
	isSpin := func(n result.Note) bool { return n.Rule == result.BusyLoop || n.Rule == result.TinySleeps }
	return r.live.killed.Load() && slices.ContainsFunc(r.verdict.notes, isSpin)
}

// spin returns the failure of a run in which a goroutine runs all the time, or waits for such short times that
// virtual time hardly passes. had is the processor time that the process used meanwhile.
//
// It returns nil if the code under test was seen running no more often than the test,
// which may compute for long, or if each of its goroutines was seen only part of the
// time: then the run makes progress.
func (w *watchdog) spin(inside []goroutines.Goroutine, had time.Duration) *result.Failure {
	var most *sighting
	computed := 0 // how often goroutines ran that were never seen waiting
	for _, s := range w.seen {
		if len(s.waited) == 0 {
			computed += len(s.ran)
		}
	}
	for i := range inside { // in the order of the dump, so that the result is deterministic
		g := &inside[i]
		s := w.seen[g.ID]
		if s == nil || len(s.ran) == 0 && !g.Sleeps() {
			continue
		}
		if most == nil || len(s.ran) > len(most.ran) {
			most = s
		}
	}
	switch {
	case most == nil, w.harnessRunning > len(most.ran):
		return nil
	case len(most.waited) > 0 && computed > len(most.ran):
		return nil
	case len(most.waited) > 0:
		return failure(result.Stalled, result.TinySleeps, diagnose.TinySleeps(w.spinOf(most, most.waited, had)))
	case float64(most.busy()) < mostDumps*float64(w.dumps):
		return nil
	}
	return failure(result.Stalled, result.BusyLoop, diagnose.BusyLoop(w.spinOf(most, most.ran, had)))
}

// spinOf collects what a diagnosis needs about a goroutine that stops virtual time. typical holds the stacks that show
// what it mostly does.
func (w *watchdog) spinOf(s *sighting, typical []goroutines.Goroutine, had time.Duration) diagnose.Spin {
	g := goroutines.Usual(typical)
	stacks := slices.Concat(s.ran, s.waited, w.samples(g))
	return diagnose.Spin{Goroutine: g, Stacks: stacks, Now: w.progress.now, Used: had, Limit: patience * look}
}

// spinSamples is the number of further stacks that are read after a loop has been found. It makes it very unlikely that
// they all miss the loop's use of the clock.
const spinSamples = 40

// samples returns further stacks of a goroutine, and of the student's other running goroutines, because a loop may
// leave its timer to one of them.
func (w *watchdog) samples(of *goroutines.Goroutine) (all []goroutines.Goroutine) {
	for range spinSamples {
		runtime.Gosched()
		for _, g := range w.stacks() {
			if g.ID == of.ID || g.BubbleID == of.BubbleID && g.Runs() && !g.OfHarness() {
				all = append(all, g)
			}
		}
	}
	return all
}

// freeze returns the failure of a run in which all goroutines wait, and the frozen ones stop virtual time.
func (w *watchdog) freeze(inside []goroutines.Goroutine) *result.Failure {
	dir, _ := os.Getwd() // a student's own tests run in the folder of a lab or the project
	name := filepath.Base(dir)
	hasSources := !w.isUnattended && (goroutines.IsLab(name) || name == project.Folder)
	return failure(result.Stalled, result.StoppedClock, diagnose.Freeze(w.frozen, inside, hasSources))
}
