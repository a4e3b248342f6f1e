// Package trace records the events of a run: messages, crashes, writes to disks,
// log lines.
//
// Events are numbered from 1 in the order in which the network saw them. Times are
// virtual: nanoseconds since the run began. Each event names its cause. The cause
// of a delivery is the event that sent the message. The cause of any other event is
// the previous event on the same node. So the causes lead from an event to those
// that happened before it.
//
// [Log] records a run. [WriteText] and [WriteHTML] show it. A [Checker] looks for
// violations of rules, and returns a [RuleError]. It can use a [Record] to find the
// messages that led to the violation.
package trace

import (
	"slices"
	"time"
)

// A Kind is the kind of an event.
type Kind string

const (
	Send      Kind = "send"      // Node sends a message
	Deliver   Kind = "deliver"   // Node receives a message; Cause is its Send
	Drop      Kind = "drop"      // a message is lost; Cause is its Send
	Duplicate Kind = "duplicate" // Node receives a message again; Cause is its Send
	Timeout   Kind = "timeout"   // a Call of Node times out; Cause is its Send
	Crash     Kind = "crash"     // Node crashes; its disk remains
	Restart   Kind = "restart"   // Node starts again
	Partition Kind = "partition" // links are cut or restored; Text describes them
	Save      Kind = "save"      // Node writes to its disk; N is the number of the write, Value may be Cached
	Durable   Kind = "durable"   // the write N of Node, which was Cached, is on disk
	Apply     Kind = "apply"     // the service on Node applies the command Payload; N is its index
	LogLine   Kind = "log"       // Node writes the log line Text
	State     Kind = "state"     // Key changes to Value on Node
	Refused   Kind = "refused"   // an action of Node is discarded because of a crash; Text describes it
	Note      Kind = "note"      // the test writes the line Text
	Violation Kind = "violation" // the rule Key is violated; Text describes how
)

// Cached is the Value of a save that a crash would lose. A save without it is on
// disk immediately.
const Cached = "cached"

// HandlerRunning is the Text of a timeout if the other node had received the request,
// but its method had not returned.
const HandlerRunning = "the handler had not returned"

// Nobody is the Node of an event that belongs to the test or the network.
const Nobody = -1

// A Payload is the content of a message or command. It is only rendered when it is
// needed.
type Payload interface {
	// Text returns the content as text, cut to about max bytes. The text is formatted like fmt's %+v with quoted
	// strings, so that the middle of long lists can be omitted.
	Text(max int) string
	// Unmarshal copies the content into the variable that ptr points to. Fields are
	// matched by name.
	Unmarshal(ptr any) error
}

// An Event is something that happened in a run. Fields that its kind does not use
// are zero, and are omitted in JSON.
type Event struct {
	ID    int64         `json:"id"` // from 1, in the order of the events
	At    time.Duration `json:"at"` // virtual time since the run began
	Kind  Kind          `json:"kind"`
	Node  int           `json:"node"`            // where it happened; -1 for the test or the network
	Life  int           `json:"life,omitempty"`  // the incarnation of Node: 1 at first, one more after each restart
	Cause int64         `json:"cause,omitempty"` // the ID of the event that led to this one, or 0

	// For messages:
	From    int     `json:"from"`             // the sender
	To      int     `json:"to"`               // the receiver
	Call    int64   `json:"call,omitempty"`   // the number of the call, which a request and its reply share
	Reply   bool    `json:"reply,omitempty"`  // whether the message is the reply
	Method  string  `json:"method,omitempty"` // "Raft.RequestVote"
	Bytes   int     `json:"bytes,omitempty"`  // the size of the message as gob
	Payload Payload `json:"-"`                // the content of a message, a write or a command; may be nil
	Label   string  `json:"label,omitempty"`  // shown in diagrams; if "", see Summary

	N     int64  `json:"n,omitempty"`     // a write's number on this node, or an applied command's index
	Key   string `json:"key,omitempty"`   // the name of a state, or of a violated rule
	Value string `json:"value,omitempty"` // a state's value; for a write, Cached or ""

	// Text describes a log line, note, partition, refusal or violation. For a timeout, it is HandlerRunning or "".
	Text string `json:"text,omitempty"`
}

// Time returns the time of the event as messages show it: "0.045s".
func (e *Event) Time() string { return Seconds(e.At) }

// Step reports whether the event begins a step of the run: a message arrives, or a node crashes or restarts.
func (e *Event) Step() bool {
	switch e.Kind {
	case Deliver, Duplicate, Crash, Restart:
		return true
	}
	return false
}

// Sends reports whether the event is the sending of a request with this method.
func (e *Event) Sends(method string) bool {
	return e.Kind == Send && !e.Reply && e.Method == method
}

// Arrives reports whether the event is the arrival of a request with this method, or of a duplicate.
func (e *Event) Arrives(method string) bool {
	return (e.Kind == Deliver || e.Kind == Duplicate) && !e.Reply && e.Method == method
}

// A Header describes the run of a trace.
type Header struct {
	Schema     int      `json:"schema"`         // the version of the format; see Schema
	Lab        string   `json:"lab,omitempty"`  // "lab1-clocks"
	Test       string   `json:"test,omitempty"` // "TestConcurrentEvents1D"
	Seed       uint64   `json:"seed"`
	Processors int      `json:"processors,omitempty"` // GOMAXPROCS of the run
	Race       bool     `json:"race,omitempty"`       // whether the race detector was on
	Nodes      []string `json:"nodes,omitempty"`      // the names of the nodes
	Groups     *Groups  `json:"groups,omitempty"`     // nil unless nodes replicate each other
	Evidence   []int64  `json:"evidence,omitempty"`   // the IDs of the events that show the violation, if known
}

// Schema is the version of the trace format that this package writes. It also reads
// version 1, which had no kind Durable.
const Schema = 2

// A Checker looks for violations of a rule. Observe is called for each event in
// order, by one goroutine. It must not block or call the code under test. The first
// error that a checker returns ends the run.
type Checker interface {
	Observe(e *Event) error
}

// kinds lists all kinds in the order of the legend.
var kinds = []Kind{Send, Deliver, Drop, Duplicate, Timeout, Crash, Restart, Partition,
	Save, Durable, Apply, LogLine, State, Refused, Note, Violation}

func (k Kind) known() bool { return slices.Contains(kinds, k) }

// message reports whether events of kind k belong to a message.
func (k Kind) message() bool {
	switch k {
	case Send, Deliver, Drop, Duplicate, Timeout:
		return true
	}
	return false
}

// noticed reports whether the node notices an event of kind k, so that its next
// event may depend on it.
func (k Kind) noticed() bool {
	switch k {
	case Drop, Refused, Violation:
		return false
	}
	return true
}
