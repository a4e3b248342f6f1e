package kvtest

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// deliveries compares what the Rafts send to their services. This is not a rule of the lab: it only shows that a
// failure may come from the student's Raft. See [simtest.World.SeeksOrigin].
type deliveries struct {
	over chan struct{} // closed at the end of the run

	mu      sync.Mutex            // protects the fields below
	first   map[logIndex]delivery // at each index
	current map[string]*receiver  // the latest incarnation of each server
}

// A delivery is what a server has received at an index.
type delivery struct {
	server   string
	skipped  bool // it has received an earlier and a later index, but not this one
	commands []kvapi.Command
}

// A receiver is the service of one incarnation.
type receiver struct {
	server  string
	service int
	last    raftapi.Index // of the last command or snapshot; 0 before the first one
}

func newDeliveries() *deliveries {
	return &deliveries{
		over:    make(chan struct{}),
		first:   make(map[logIndex]delivery),
		current: make(map[string]*receiver),
	}
}

// observeDeliveries returns a channel with the messages that the Raft of a new incarnation sends to applyCh.
func (c *Cluster) observeDeliveries(p labrpc.NodeID, applyCh <-chan raftapi.ApplyMsg) chan raftapi.ApplyMsg {
	d := c.deliveries
	r := d.start(c.journal.name(p), c.service(p))
	observed := make(chan raftapi.ApplyMsg)
	crashed := func() bool { return c.node(p) != nil && !c.Up(p) }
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
			if !crashed() {
				c.blameRaft(d.add(r, m))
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

// blameRaft reports a wrong delivery, unless it is "".
func (c *Cluster) blameRaft(wrong string) {
	if wrong == "" {
		return
	}
	next := "    Test it with: go tool lab test lab4-raft"
	if slices.ContainsFunc(c.Servers(), func(p labrpc.NodeID) bool { return c.readingsOf(p) != nil }) {
		next = "    Only lab 5's tests call ReadIndex, so start there: its no-op must be saved and replicated like any " +
			"other entry."
	}
	c.Blame(
		"Look at your Raft first: it sent incorrect messages on applyCh, which may have caused the failure below.",
		fmt.Sprintf("    At %s in a replay of this run, %s.", trace.Seconds(c.Now()), wrong),
		next,
	)
}

// start begins a new incarnation of a server.
func (d *deliveries) start(server string, service int) *receiver {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.current[server] = &receiver{server: server, service: service}
	return d.current[server]
}

// add records a message, and describes what is wrong with it. It returns "" if the message is correct.
func (d *deliveries) add(r *receiver, m raftapi.ApplyMsg) (wrong string) {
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
		if wrong := d.compare(logIndex{r.service, index}, delivery{server: r.server, skipped: true}); wrong != "" {
			return wrong
		}
	}
	return d.compare(logIndex{r.service, m.CommandIndex}, delivery{server: r.server, commands: commandsIn(m.Command)})
}

// longestGap limits the skipped indexes that are compared, because a wrong index can be huge.
const longestGap = 1000

// compare describes how a delivery differs from the first one at its index, or returns "". d.mu must be held.
func (d *deliveries) compare(at logIndex, now delivery) string {
	first, known := d.first[at]
	if !known {
		d.first[at] = now
		return ""
	}
	if slices.Equal(first.commands, now.commands) {
		return ""
	}
	if first.server == now.server {
		first.server += " before its restart"
	}
	return fmt.Sprintf("the servers disagreed at index %d: %v, but %v", at.index, first, now)
}

func (d delivery) String() string {
	var texts []string
	for _, c := range d.commands {
		texts = append(texts, identified(c))
	}
	switch {
	case d.skipped:
		return d.server + " received nothing"
	case texts == nil:
		return d.server + " received an entry with no client command"
	}
	return d.server + " received " + strings.Join(texts, " and ")
}
