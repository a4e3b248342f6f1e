package labrpc

import (
	"fmt"
	"sync"
	"time"

	"distlabs/labgob/wire"
	"distlabs/labrpc/internal/outside"
	"distlabs/labrpc/trace"
)

// A Disk describes how long a node's disk needs for a write. The zero Disk needs no
// time.
//
// [Persister.Save] returns immediately and writes to a cache, which the same
// incarnation reads. After Latency the write is durable, but not before earlier
// writes. A crash loses the writes that are not durable yet.
//
// Messages that a node sends after a Save wait until that write is durable. So a
// node can save its state and then reply, and the receiver of the reply can rely on
// the write. A crash also loses the messages that wait. Messages that a test
// sends for the node do not wait; see [Network.Ends].
type Disk struct{ Latency Delay }

// SetDisk sets how long a node's disk needs for each write from now on.
func (n *Network) SetDisk(id NodeID, d Disk) {
	n.Command(func() { n.node(id).disk.Disk = d })
}

// disk is the state of a disk. The lock is hidden from the race detector.
type disk struct {
	mu      sync.Mutex // protects the next four fields
	cache   *Image     // the last Save
	durable *Image     // what remains after a crash
	saves   int64
	owner   *incarnation // the only incarnation that may save; may be nil

	// These fields belong to the dispatcher.
	Disk
	writes []write // not durable yet, in order
	done   *Choice // completes the first write
	held   []held  // messages that wait for a write, in order

	write func(number int64, c outside.Contents) // begins a write to a real disk; nil if the disk is simulated
}

// A write is a Save that is not durable yet.
type write struct {
	number int64
	image  *Image
	at     time.Duration // when it becomes durable
}

// A held message is a request or a reply that waits for a write.
type held struct {
	after int64 // the number of the write
	call  *call
	reply bool
	msg   wire.Message
}

func newDisk() *disk {
	blank := newImage(nil, nil)
	return &disk{cache: blank, durable: blank}
}

// put replaces the contents of the disk. The write is durable immediately.
//
//go:norace
func (d *disk) put(i *Image) {
	hide()
	d.mu.Lock()
	d.cache, d.durable = i, i
	d.saves++
	d.mu.Unlock()
	unhide()
}

// save writes i to the cache and records the event, so that the events are in the
// order of their numbers. It returns false if the disk does not belong to inc.
//
//go:norace
func (d *disk) save(n *Network, inc *incarnation, i *Image) bool {
	hide()
	d.mu.Lock()
	owned := d.owner == inc
	if owned {
		d.cache = i
		d.saves++
		saved := &trace.Event{
			Kind:    trace.Save,
			Node:    int(inc.id()),
			Life:    inc.number,
			N:       d.saves,
			Bytes:   i.stateSize + len(i.snapshot),
			Payload: i,
		}
		n.mail.put(op{kind: opEvent, inc: inc, event: saved})
		if d.write != nil {
			unhide()
			d.write(d.saves, outside.Contents{State: i.copyState(), Snapshot: i.snapshot})
			hide()
		}
	}
	d.mu.Unlock()
	unhide()
	return owned
}

//go:norace
func (d *disk) read() (cache, durable *Image, saves int64) {
	hide()
	d.mu.Lock()
	cache = d.cache
	durable = d.durable
	saves = d.saves
	d.mu.Unlock()
	unhide()
	return cache, durable, saves
}

// setOwner makes inc the only owner of the disk, and removes writes that are not durable.
//
//go:norace
func (d *disk) setOwner(inc *incarnation) {
	hide()
	d.mu.Lock()
	d.owner = inc
	d.cache = d.durable
	d.mu.Unlock()
	unhide()
}

// keep makes i durable.
//
//go:norace
func (d *disk) keep(i *Image) {
	hide()
	d.mu.Lock()
	d.durable = i
	d.mu.Unlock()
	unhide()
}

// diskKey distinguishes the random numbers of disks from the random numbers of messages.
const diskKey = uint64(Durable) << 56

// saved handles a Save of a node.
//
//go:norace
func (n *Network) saved(nd *node, e trace.Event) {
	d := nd.disk
	if d.write != nil {
		e.Value = trace.Cached
		n.event(e)
		d.writes = append(d.writes, write{number: e.N, image: e.Payload.(*Image), at: n.at})
		return
	}
	c := newChance(n.cfg.Seed, diskKey, uint64(nd.id), uint64(e.N))
	w := write{number: e.N, image: e.Payload.(*Image), at: n.at}
	if latency := d.Latency.draw(&c); latency > 0 {
		w.at = even(n.at + latency)
	}
	if len(d.writes) > 0 {
		w.at = max(w.at, d.writes[len(d.writes)-1].at)
	}
	var at *pendingCrash
	durable := w.at == n.at && len(d.writes) == 0
	if durable {
		at = nd.point(actionSave, "", w.number)
		durable = !at.before()
	}
	if !durable {
		e.Value = trace.Cached
	}
	n.event(e)
	if durable {
		d.keep(w.image)
	} else {
		d.writes = append(d.writes, w)
	}
	if at != nil {
		n.crashAt(nd, at)
		return
	}
	n.awaitDisk(nd)
}

// awaitDisk adds the completion of the first write to the pending choices.
//
//go:norace
func (n *Network) awaitDisk(nd *node) {
	d := nd.disk
	if d.done != nil || len(d.writes) == 0 || d.write != nil {
		return
	}
	w := &d.writes[0]
	d.done = &Choice{
		ID:  newChance(n.cfg.Seed, diskKey, uint64(nd.id), uint64(w.number)).state,
		Act: Durable,
		At:  w.at,
		To:  nd.id,
		fn:  func() { n.written(nd) },
	}
	n.pending.add(d.done)
}

// written completes the first write and sends the messages that waited for it.
//
//go:norace
func (n *Network) written(nd *node) {
	d := nd.disk
	w := d.writes[0]
	at := nd.point(actionSave, "", w.number)
	if at.before() {
		n.crashAt(nd, at)
		return
	}
	d.writes = d.writes[1:]
	d.done = nil
	d.keep(w.image)
	n.event(trace.Event{Kind: trace.Durable, Node: int(nd.id), Life: nd.inc.number, N: w.number, Payload: w.image})
	if at != nil {
		n.crashAt(nd, at)
		return
	}
	n.awaitDisk(nd)
	for len(d.held) > 0 && d.held[0].after <= w.number { // after a crash there are none
		m := d.held[0]
		d.held = d.held[1:]
		n.leave(m, nd.inc, true)
	}
}

// hold holds a message of inc back if its node has writes that are not durable yet,
// and reports whether it does.
//
//go:norace
func (inc *incarnation) hold(m held) bool {
	if inc == nil || len(inc.node.disk.writes) == 0 {
		return false
	}
	d := inc.node.disk
	m.after = d.writes[len(d.writes)-1].number
	d.held = append(d.held, m)
	return true
}

// lose removes the writes that were not durable when inc ended, and the messages
// that waited for them.
func (n *Network) lose(nd *node, inc *incarnation) {
	d := nd.disk
	writes, messages := d.writes, d.held
	if d.done != nil {
		n.pending.remove(d.done)
	}
	d.writes = nil
	d.held = nil
	d.done = nil
	d.setOwner(nil)
	for _, w := range writes {
		n.event(trace.Event{Kind: trace.Refused, Node: int(nd.id), Life: inc.number, Text: lostWrite(w.number)})
	}
	for _, m := range messages {
		n.notSent(m, inc, fmt.Sprintf("it waited for write %d", m.after))
	}
}

func lostWrite(number int64) string {
	return fmt.Sprintf("write %d was lost, because it was not on disk yet", number)
}

// notSent records that a message of inc was not sent, and why.
func (n *Network) notSent(m held, inc *incarnation, why string) {
	what := "the request"
	if m.reply {
		what = "the reply to"
	}
	n.event(trace.Event{Kind: trace.Refused, Node: int(inc.id()), Life: inc.number, Method: m.call.method,
		Text: fmt.Sprintf("%s %s was not sent: %s", what, m.call.method, why)})
	if m.reply {
		n.unanswered(m.call)
	}
}
