package solotest

import (
	"fmt"
	"strings"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// A service is the program above the server. While it calls a method of the server, it receives nothing.
type service struct {
	raft    raftapi.Raft
	env     *labrpc.Env
	applyCh chan raftapi.ApplyMsg // nil if it is closed or abandoned
	busy    bool                  // the service does not receive

	unread       []raftapi.ApplyMsg // received, but not yet seen by the specification
	lastSnapshot *entry             // the last one that the service has made, loaded or received
	commandCount int                // the number of commands so far

	jobs chan func() // for the goroutine that calls the server's methods
	done chan struct{}

	interrupt func() // lets inputs arrive while a call of Start or Snapshot is stopped; may be nil
	calling   bool   // interrupt is running. Outputs wait until the call has returned, because they may depend on it.
}

// startService starts the goroutine that calls the server's methods, which may not return.
func (h *run) startService() {
	jobs, done := make(chan func()), make(chan struct{}, 1)
	h.jobs, h.done = jobs, done
	go func() {
		defer close(done)
		defer h.world.Recover()
		for job := range jobs {
			job()
			done <- struct{}{}
		}
	}()
}

func (h *run) stopService() {
	if h.jobs != nil {
		close(h.jobs)
	}
	h.abandonChannel()
}

// abandonChannel discards what the server still sends to its service, so that its goroutines can end.
func (h *run) abandonChannel() {
	ch := h.applyCh
	if ch == nil {
		return
	}
	h.applyCh = nil
	over := time.After(h.world.Drain() / 2)
	go func() {
		for open := true; open; {
			select {
			case _, open = <-ch:
			case <-over:
				return
			}
		}
	}()
}

// call calls a method of the server.
func (h *run) call(method string, job func()) {
	h.jobs <- job
	h.awaitReturn(method)
}

// callUnhurried is like call, but in a run with pauses the method may stop, and other inputs may overtake it.
func (h *run) callUnhurried(method string, job func()) {
	h.jobs <- func() { h.world.Unhurried(h.id, job) }
	if h.interrupt != nil {
		h.calling = true
		h.settle()
		if len(h.done) == 0 {
			h.interrupt()
		}
		h.calling = false
	}
	h.awaitReturn(method)
}

func (h *run) awaitReturn(method string) {
	h.timer.Reset(callLimit)
	select {
	case _, returned := <-h.done:
		if !returned { // after a panic, the run has failed already
			h.violates(agreement, "the service called %s, which ended its goroutine", method)
		}
	case <-h.timer.C:
		h.checker.onStuckCall(method)
	}
	h.now = h.world.Now()
}

func (h *run) getState() {
	var term int
	var leads bool
	called := h.now
	h.call("GetState", func() { term, leads = h.raft.GetState() })
	h.checker.onGetState(term, leads)
	h.lastGetStateAt = called
}

// newCommand returns the next command of a client.
func (h *run) newCommand() any {
	h.commandCount++
	switch h.commands {
	case repeated:
		return h.commandCount / 3
	case incomparable:
		return []byte{byte(h.commandCount)}
	}
	return 100 + h.commandCount
}

// propose calls Start.
func (h *run) propose() {
	var index, term int
	var leads bool
	command := h.newCommand()
	h.note("the service calls Start(%v)", command)
	h.callUnhurried("Start", func() { index, term, leads = h.raft.Start(command) })
	h.checker.onStartCommand(command, index, term, leads)
	h.pass(0)
}

// makeSnapshot calls Snapshot with a log that the service has executed.
func (h *run) makeSnapshot(log *entry) {
	h.note("the service calls Snapshot(%d)", log.index)
	h.lastSnapshot = log
	h.callUnhurried("Snapshot", func() { h.raft.Snapshot(log.index, []byte(log.snapshot())) })
	h.onSnapshot(log)
	h.pass(0)
}

// kill calls Kill.
func (h *run) kill() {
	h.note("the service calls Kill")
	h.call("Kill", func() { h.world.Net().KillService(h.id, h.raft) })
	h.killedAt = h.now
}

func (h *run) setBusy(busy bool) {
	switch {
	case busy && !h.busy:
		h.note("the service is busy and stops reading applyCh")
	case !busy && h.busy:
		h.note("the service resumes reading applyCh")
	}
	h.busy = busy
}

// inbox returns the channel from which the service receives, or nil.
func (h *run) inbox() chan raftapi.ApplyMsg {
	if h.busy || h.calling {
		return nil
	}
	return h.applyCh
}

// accept keeps the result of a receive from applyCh.
func (h *run) accept(a raftapi.ApplyMsg, open bool) {
	if !open {
		h.applyCh = nil
		h.onClose()
	}
	h.unread = append(h.unread, a)
}

// readApplied passes the messages that the service has received to the specification.
func (h *run) readApplied() {
	if len(h.unread) > 0 {
		h.tell("the service receives %v", delivery(h.unread))
	}
	for _, a := range h.unread {
		if h.plot.Shown() {
			h.draw(a)
		}
		h.checker.onApply(a)
		if a.SnapshotValid {
			h.lastSnapshot = h.applied
		}
	}
	h.unread = nil
}

// A delivery is the messages that the service has received at one time.
type delivery []raftapi.ApplyMsg

// String returns a text such as "a snapshot up to index 3, index 4–6".
func (d delivery) String() string {
	var parts []string
	for first := 0; first < len(d); {
		last := first
		for last+1 < len(d) && !d[last].SnapshotValid && d[last+1].CommandIndex == d[last].CommandIndex+1 {
			last++
		}
		switch {
		case d[first].SnapshotValid:
			parts = append(parts, fmt.Sprintf("a snapshot up to index %d", d[first].SnapshotIndex))
		case last > first:
			parts = append(parts, fmt.Sprintf("index %d–%d", d[first].CommandIndex, d[last].CommandIndex))
		default:
			parts = append(parts, fmt.Sprintf("index %d", d[first].CommandIndex))
		}
		first = last + 1
	}
	return strings.Join(parts, ", ")
}

// draw adds a message to the service to the diagram.
func (h *run) draw(a raftapi.ApplyMsg) {
	if a.SnapshotValid {
		h.env.Apply(int64(a.SnapshotIndex), nil, "snapshot")
	} else {
		h.env.Apply(int64(a.CommandIndex), a.Command, "")
	}
	h.world.Net().Command(func() {}) // waits until the event is in the trace
}
