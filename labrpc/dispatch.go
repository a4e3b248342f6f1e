package labrpc

import (
	"context"
	"fmt"
	"runtime"
	"runtime/pprof"
	"strconv"
	"time"
	"unsafe"

	"distlabs/labgob/wire"
	"distlabs/labrpc/seeded"
	"distlabs/labrpc/trace"
)

// A dispatcher is the state of the network. It belongs to one goroutine, the
// dispatcher.
//
// Everything that can happen next is a [Choice] in the set pending: a message arrives, is lost or arrives twice, a call
// times out, a write becomes durable, a node crashes. The dispatcher repeatedly calls the [Scheduler] and executes the
// choice that it returns. There is no timer for a single message. Other goroutines reach the dispatcher through the
// mailbox.
//
// No other goroutine accesses its state, so the functions that handle messages are
// norace. Otherwise a run under the race detector takes up to a quarter longer.
type dispatcher struct {
	at          time.Duration // the virtual time of the current step
	pending     Pending       // everything that can happen next
	steps       []Step        // the choices taken so far, if Config.Record is set
	actionCount uint64        // the number of choices that the test has added
	callCount   int64         // the number of calls so far
	ranks       []rank        // reused by sort
	spare       []op          // the queue that replaces the mailbox's next
	releases    []func()      // see release
	violated    bool          // a checker has returned an error

	distributed bool              // nodes run in other processes, so no seed repeats the run
	watch       func(trace.Event) // receives the events also without a trace; may be nil

	nodes   []*node
	names   map[any]NodeID // the nodes by the names given to AddServer or in Config.Nodes
	ends    map[any]*classicEnd
	streams map[[2]NodeID]*stream
	cut     map[[2]NodeID]bool
	methods map[string]*Tally
	total   Tally

	alarm   *seeded.Timer
	alarmAt time.Duration // when alarm fires next; in the past if it is not set
}

func (d *dispatcher) init() {
	d.names = make(map[any]NodeID)
	d.ends = make(map[any]*classicEnd)
	d.streams = make(map[[2]NodeID]*stream)
	d.cut = make(map[[2]NodeID]bool)
	d.methods = make(map[string]*Tally)
}

// run is the loop of the dispatcher.
func (n *Network) run() {
	pprof.SetGoroutineLabels(pprof.WithLabels(context.Background(), pprof.Labels("labrpc", "dispatcher")))
	hide()
	n.alarm = seeded.Alarm(time.Hour, n.mail.ring)
	n.alarm.Stop()
	unhide()
	for {
		n.settle()
		n.lockTurn()
		next := n.step()
		n.unlockTurn()
		switch next {
		case ended:
			return
		case idle:
			if n.distributed {
				runtime.Gosched() // meanwhile other goroutines may add more operations, without waking this one
			}
			n.mail.park()
		}
	}
}

// A state is the result of a step.
type state uint8

const (
	busy  state = iota // there may be another choice to take now
	idle               // wait for the mailbox or the alarm
	ended              // the network has ended
)

// step handles the operations in the mailbox, and takes a choice if one is due.
//
//go:norace
func (n *Network) step() state {
	batch := n.mail.take(n.spare[:0])
	n.at = time.Since(n.start)
	if !n.distributed {
		n.inOrder(batch)
	}
	for i := range batch {
		if batch[i].kind == opClose {
			n.end(batch[i+1:])
			return ended
		}
		n.handle(&batch[i])
		batch[i].forget()
	}
	n.spare = batch
	n.runReleases()
	if n.waitsForNodes && len(batch) > 0 {
		return busy // the nodes may react to the batch
	}
	d := n.cfg.Scheduler.Next(n.at, &n.pending)
	if d.Take != nil {
		n.take(d)
		n.runReleases()
		return busy
	}
	n.setAlarm(d.Until)
	return idle
}

// release calls wake, which lets another goroutine continue, once the current batch of operations or the current choice
// has been handled completely. On a second processor, that goroutine would otherwise overtake the dispatcher, and act on
// events that the checkers haven't seen yet.
//
// Messages and timeouts don't need release, because the dispatcher records each one before it hands it over.
func (n *Network) release(wake func()) { n.releases = append(n.releases, wake) }

// runReleases calls the functions that were passed to release, in the same order.
//
//go:norace
func (n *Network) runReleases() {
	for i, wake := range n.releases {
		n.releases[i] = nil
		wake()
	}
	n.releases = n.releases[:0]
}

// lockTurn and unlockTurn enclose a step. Seize takes the lock to prevent the next
// step.
func (n *Network) lockTurn() {
	hide()
	n.turn.Lock()
	unhide()
}

func (n *Network) unlockTurn() {
	publish(unsafe.Pointer(&n.sync))
	hide()
	n.turn.Unlock()
	unhide()
}

// setAlarm makes park return at until, if that is in the future. An earlier alarm
// remains set. Most alarms are for calls that return before their timeout, and one
// unnecessary wake-up costs less than setting the alarm for each message.
//
//go:norace
func (n *Network) setAlarm(until time.Duration) {
	if until <= n.at || n.at < n.alarmAt && n.alarmAt <= until {
		return
	}
	n.alarmAt = until
	hide()
	n.alarm.Reset(until - n.at)
	unhide()
}

// end closes the mailbox and records its remaining events. It stops the nodes before it makes their calls return, so
// that a node can tell the end from a lost message.
func (n *Network) end(rest []op) {
	var calls []*call
	for _, o := range append(rest, n.mail.close()...) {
		switch o.kind {
		case opCall:
			calls = append(calls, o.call)
		case opDo:
			o.fn()
		case opProblem, opEvent:
			n.handle(&o)
		}
	}
	for c := n.pending.Earliest(); c != nil; c = n.pending.Earliest() {
		n.pending.remove(c)
		if c.Act == Expire {
			calls = append(calls, c.call)
		}
	}
	for _, nd := range n.nodes {
		if nd.inc != nil {
			n.release(nd.inc.wake)
		}
	}
	n.runReleases()
	for _, c := range calls {
		n.finish(c, wire.Message{}, false)
	}
	hide()
	n.alarm.Stop()
	unhide()
	n.cfg.Log = nil // the log now belongs to its reader
	close(n.jobs)
	close(n.stopped)
}

//go:norace
func (n *Network) handle(o *op) {
	switch o.kind {
	case opCall:
		n.request(o.call)
	case opReply:
		n.reply(o.call, o.msg, o.inc)
	case opDead:
		o.call.handler = nil // the call ends with its timeout, as if the reply were lost
	case opEvent:
		n.nodeEvent(o.inc, *o.event)
	case opProblem:
		n.cfg.OnProblem(*o.prob)
		o.reported()
	case opDo:
		o.fn()
	}
}

// take executes a decision.
//
//go:norace
func (n *Network) take(d Decision) {
	c := d.Take
	if n.cfg.Record {
		n.steps = append(n.steps, Step{ID: c.ID, Act: d.Act, At: n.at})
	}
	if d.Act == Duplicate {
		n.deliver(c)
		c.carry.copies++
		c.At = min(c.At, n.at)
		n.pending.fix(c)
		return
	}
	n.pending.remove(c)
	switch d.Act {
	case Deliver:
		n.deliver(c)
	case Drop:
		n.drop(c, "")
	case Expire:
		n.expire(c.call)
	case Crash, Restart, Command, Durable:
		c.fn()
	}
}

// event adds e to the trace and returns its number.
//
//go:norace
func (n *Network) event(e trace.Event) int64 {
	if n.watch != nil {
		n.watch(e)
	}
	if n.cfg.Log == nil {
		return 0
	}
	e.At = n.at
	if e.Life == 0 && e.Node >= 0 && e.Node < len(n.nodes) {
		e.Life = n.nodes[e.Node].startCount
	}
	id, err := n.cfg.Log.Add(e)
	if err != nil && !n.violated {
		n.violated = true
		if n.cfg.OnBreach != nil {
			n.cfg.OnBreach(err)
		}
	}
	return id
}

// nodeEvent records an event that a node has reported.
//
//go:norace
func (n *Network) nodeEvent(inc *incarnation, e trace.Event) {
	if inc == nil { // a printed line
		n.event(e)
		return
	}
	e.Node, e.Life = int(inc.id()), inc.number
	if inc.isDead() {
		switch e.Kind {
		case trace.State:
			return
		case trace.Save: // it was only in the cache
			e = trace.Event{Kind: trace.Refused, Node: e.Node, Life: e.Life, Text: lostWrite(e.N)}
		case trace.Apply:
			text := fmt.Sprintf("applied %d after the crash", e.N)
			e = trace.Event{Kind: trace.Refused, Node: e.Node, Life: e.Life, Text: text}
		}
	}
	if e.Kind == trace.Save {
		n.saved(inc.node, e)
		return
	}
	n.event(e)
}

func (n *Network) partitionEvent(text string) {
	n.event(trace.Event{Kind: trace.Partition, Node: trace.Nobody, Text: text})
}

//go:norace
func (n *Network) name(id NodeID) string {
	if id >= 0 && int(id) < len(n.nodes) {
		return n.nodes[id].name
	}
	return "node " + strconv.Itoa(int(id))
}

//go:norace
func (n *Network) down(id NodeID) bool {
	return id < 0 || int(id) >= len(n.nodes) || n.nodes[id].server == nil
}
