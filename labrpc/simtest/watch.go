package simtest

import (
	"sync/atomic"
	"testing/synctest"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/internal/facts"
	"distlabs/labrpc/internal/fields"
	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/internal/screen"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/trace"
)

// A failure is explained by a repetition that also records the student's variables. The run that decides the verdict is
// never watched.

// A watch holds what a run records to explain a failure. In a run that only decides a verdict, it stays zero.
type watch struct {
	isOn        bool // the run records the student's variables
	drawsPass   bool // it writes [result.PassedFile] if it passes
	seeksOrigin bool // see World.SeeksOrigin

	reader     reader
	watcher    atomic.Pointer[fields.Watcher]
	atStall    atomic.Pointer[[]goroutines.Goroutine] // the goroutines at the time of a stall
	stepsTaken atomic.Int64                           // the steps of the schedule so far
	origin     atomic.Pointer[[]string]               // see World.Blame
}

// Watch adds a student's struct that belongs to a node, so that a failure can show its fields. It replaces an earlier
// struct of the node with the same type. A struct that the node passes to [labrpc.Env.Serve] is watched already.
func (w *World) Watch(node labrpc.NodeID, object any) {
	if !labrpc.RaceEnabled {
		fields.Add(int(node), object, func() bool { return true })
	}
}

// watchFields starts the watcher of the run, and returns the function that replaces [synctest.Wait] in the network.
func (r *run) watchFields() (settle func()) {
	began := time.Now()
	w := fields.Start(fields.Options{
		Lab:     r.result.Lab,
		Began:   began,
		Records: r.opt.Replicated,
		Now: func() fields.Moment {
			_, events := r.guards.budget.seen()
			return fields.Moment{At: time.Since(began), Event: events, Step: int(r.watch.stepsTaken.Load())}
		},
		Node: func() int {
			self, _ := stack.Self()
			if !r.bubble.holds(self) {
				return trace.Nobody
			}
			return goroutines.NodeOf(self)
		},
	})
	r.watch.watcher.Store(w)
	labrpc.CountLocks(r.watch.reader.isOn())
	return func() {
		if r.schedule != nil {
			r.watch.stepsTaken.Store(int64(len(r.schedule.Steps())))
		}
		synctest.Wait()
		changed := w.Look()
		if !r.watch.reader.readNodes(r.log, time.Since(began), r.verdict.failed() || r.live.bodyEnded.Load(), changed, w) {
			const text = "reading a node's state changed that state."
			r.fail(&result.Failure{Cause: result.Undecided, Rule: changedByReading, Text: text})
		}
		if !fields.Active() || !r.verdict.failed() && !r.live.bodyEnded.Load() {
			return
		}
		w.Stop() // what Kill changes does not matter
		if f := r.verdict.first(); f != nil && f.IsStall() {
			waiting := r.mine()
			r.watch.atStall.Store(&waiting)
		}
	}
}

// record returns what package facts may know about a run that has ended. It is empty unless the run was watched or has
// followed a schedule, because copying a long trace takes time.
func (r *run) record() *facts.Run {
	w := r.watch.watcher.Load()
	if w == nil && r.schedule == nil {
		return new(facts.Run)
	}
	record := &facts.Run{Names: r.names(), Trace: r.log.Trace(), ViolatingEvent: r.verdict.violatingEvent.Load()}
	if r.schedule != nil {
		record.Schedule = r.schedule
	}
	if f := r.verdict.failure; f != nil {
		record.Failure = new(*f)
		record.LastEvent = latest(r.log, f.At)
		for _, id := range f.Evidence {
			if e := r.log.Event(id); e != nil {
				record.Evidence = append(record.Evidence, new(*e))
			}
		}
	}
	if w == nil {
		return record
	}
	record.IsWatched, record.Enumerations = true, r.order.Enumerations
	record.Nodes, record.Changes = w.Nodes(), w.Groups()
	record.Requests, record.Replies = w.Requests(), w.Replies()
	if waiting := r.watch.atStall.Load(); waiting != nil {
		for _, g := range *waiting {
			g.Node = r.ownerOf(&g)
			record.AtStall = append(record.AtStall, g)
		}
	}
	return record
}

// ownerOf returns the node of a goroutine, or [trace.Nobody]. If the test has called the student's code, it is the node
// of the receiver.
func (r *run) ownerOf(g *goroutines.Goroutine) int {
	if g.Node >= 0 {
		return g.Node
	}
	var receivers []uintptr
	for _, f := range g.Frames {
		if goroutines.OfLab(&f) {
			receivers = append(receivers, stack.Addresses(f.Arg+")")...)
		}
	}
	if node := r.watch.watcher.Load().Owner(receivers); node >= 0 {
		return node
	}
	return int(r.net.Load().Owner(receivers))
}

// addFacts adds the facts of a watched run to its result, and as text to a failure that has no story.
func (r *run) addFacts() {
	if r.watch.watcher.Load() == nil {
		return
	}
	record, f := r.record(), r.verdict.failure
	selected := record.Select()
	switch {
	case selected == nil:
	case f.Generated:
		if f.IsStall() {
			f.Changes = screen.Lines(result.Facts{Quotes: selected.Quotes})
		}
		r.plot.addTo(selected, record.Acts())
	default:
		f.Changes = screen.Lines(*selected)
	}
	r.result.Facts = selected
}
