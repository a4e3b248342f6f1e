// Package deliveries compares what the Rafts of a cluster send to their services. This is not a rule of the lab: it only
// shows that a failure may come from the student's Raft. See [simtest.World.SeeksOrigin].
package deliveries

import (
	"cmp"
	"fmt"
	"reflect"
	"sync"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// A Describer returns the part of a message's command that all servers must agree on, and a text for it. Contents of
// nil are equal to a skipped index. It may replace the command that the service will receive.
type Describer func(m *raftapi.ApplyMsg) (contents any, text string)

// A Comparison holds what the servers of one run have received.
type Comparison struct {
	describe Describer
	blame    func(wrong string)
	over     chan struct{} // closed at the end of the run

	mu      sync.Mutex            // protects the fields below
	first   map[logIndex]delivery // at each index
	current map[string]*receiver  // the latest incarnation of each server
}

// A logIndex is an index in the log of a service.
type logIndex struct {
	service int
	index   raftapi.Index
}

// A delivery is what a server has received at an index.
type delivery struct {
	server   string
	contents any
	text     string
}

// A receiver is the service of one incarnation.
type receiver struct {
	server  string
	service int
	last    raftapi.Index // of the last command or snapshot; 0 before the first one
}

// Compare returns a comparison that blames Raft for the first wrong delivery in a run. advice says what the student
// should do then, or returns "" for the usual advice.
func Compare(w *simtest.World, describe Describer, advice func() string) *Comparison {
	d := newComparison(describe)
	d.blame = func(wrong string) {
		w.Blame(
			"Look at your Raft first: it sent incorrect messages on applyCh, which may have caused the failure below.",
			fmt.Sprintf("    At %s in a replay of this run, %s.", trace.Seconds(w.Now()), wrong),
			"    "+cmp.Or(advice(), "Test it with: go tool lab test lab4-raft"),
		)
	}
	w.AtEnd(func() { close(d.over) })
	return d
}

func newComparison(describe Describer) *Comparison {
	return &Comparison{
		describe: describe,
		over:     make(chan struct{}),
		first:    make(map[logIndex]delivery),
		current:  make(map[string]*receiver),
	}
}

// Observe returns a channel with the messages that the Raft of a server's new incarnation sends to applyCh. Servers
// share a log if they have the same service.
func (d *Comparison) Observe(
	server string, service int, applyCh <-chan raftapi.ApplyMsg, hasCrashed func() bool,
) chan raftapi.ApplyMsg {
	r := d.start(server, service)
	observed := make(chan raftapi.ApplyMsg)
	go func() {
		for {
			var m raftapi.ApplyMsg
			open := false
			select {
			case m, open = <-applyCh:
			case <-d.over:
				return
			}
			if !open {
				close(observed)
				return
			}
			if !hasCrashed() {
				if wrong := d.add(r, &m); wrong != "" {
					d.blame(wrong)
				}
			}
			select {
			case observed <- m:
			case <-d.over:
				return
			}
		}
	}()
	return observed
}

// start begins a new incarnation of a server.
func (d *Comparison) start(server string, service int) *receiver {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.current[server] = &receiver{server: server, service: service}
	return d.current[server]
}

// add records a message, and describes what is wrong with it. It returns "" if the message is correct.
func (d *Comparison) add(r *receiver, m *raftapi.ApplyMsg) (wrong string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	before := r.last
	switch {
	case d.current[r.server] != r:
		return ""
	case m.SnapshotValid && m.SnapshotIndex < before:
		return fmt.Sprintf("%s received a snapshot up to index %d after index %d", r.server, m.SnapshotIndex, before)
	case m.SnapshotValid:
		r.last = m.SnapshotIndex
		return ""
	case !m.CommandValid:
		return ""
	case m.CommandIndex <= before:
		return fmt.Sprintf("%s received index %d after index %d", r.server, m.CommandIndex, before)
	}
	r.last = m.CommandIndex
	// An entry without a command is skipped on all servers. The first index depends on the server's snapshot.
	for index := before + 1; before > 0 && index < min(m.CommandIndex, before+longestGap); index++ {
		if wrong := d.compare(logIndex{r.service, index}, delivery{server: r.server, text: "nothing"}); wrong != "" {
			return wrong
		}
	}
	contents, text := d.describe(m)
	return d.compare(logIndex{r.service, m.CommandIndex}, delivery{server: r.server, contents: contents, text: text})
}

// longestGap limits the skipped indexes that are compared, because a wrong index can be huge.
const longestGap = 1000

// compare describes how a delivery differs from the first one at its index, or returns "". d.mu must be held.
func (d *Comparison) compare(at logIndex, now delivery) string {
	first, known := d.first[at]
	if !known {
		d.first[at] = now
		return ""
	}
	if reflect.DeepEqual(first.contents, now.contents) {
		return ""
	}
	if first.server == now.server {
		first.server += " before its restart"
	}
	return fmt.Sprintf("the servers disagreed at index %d: %v, but %v", at.index, first, now)
}

func (d delivery) String() string { return d.server + " received " + d.text }
