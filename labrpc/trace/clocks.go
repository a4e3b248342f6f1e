package trace

import "errors"

// The values of [ClockEvent.Deed].
const (
	ClockTick    = "tick"
	ClockSend    = "send"
	ClockReceive = "receive"
)

// A ClockEvent is the payload of a log line that records an event of a process with a logical clock. Tests often hand a
// message straight to its receiver, so its number is all that connects the two events.
type ClockEvent struct {
	Deed      string   `json:"deed"`
	Message   int64    `json:"message,omitempty"` // the number of the message that is sent or received
	IsCarried bool     `json:"carried,omitempty"` // the network has delivered the message, so it has an arrow already
	Stamp     string   `json:"stamp"`             // the timestamp as pictures show it
	Numbers   []uint64 `json:"-"`                 // the timestamp as checkers read it
}

// Payload returns a copy of c that a checker may read. The race detector doesn't see that the network passes an event
// from one goroutine to another, so the copy is made without its knowledge, and in loops.
//
//go:norace
func (c ClockEvent) Payload() Payload {
	stamp, numbers := make([]byte, len(c.Stamp)), make([]uint64, len(c.Numbers))
	for i := range stamp {
		stamp[i] = c.Stamp[i]
	}
	for i := range numbers {
		numbers[i] = c.Numbers[i]
	}
	c.Stamp, c.Numbers = string(stamp), numbers
	return &c
}

// Text returns "", because the log line says everything.
func (*ClockEvent) Text(int) string { return "" }

// Unmarshal returns an error. Use [Event.Clock] instead.
func (*ClockEvent) Unmarshal(any) error { return errors.New("a clock's event is not a message") }

// Clock returns the event of a logical clock that e records, or nil.
func (e *Event) Clock() *ClockEvent {
	c, _ := e.Payload.(*ClockEvent)
	return c
}

// Handovers maps the ID of each log line that receives a message to the line that sent it. It leaves out messages
// that went through the network.
func Handovers(events []Event) map[int64]*Event {
	sends := make(map[int64]*Event)
	byNumber := make(map[int64]*Event)
	for i := range events {
		e := &events[i]
		switch c := e.Clock(); {
		case c == nil:
		case c.Deed == ClockSend:
			byNumber[c.Message] = e
		case c.Deed == ClockReceive && !c.IsCarried && byNumber[c.Message] != nil:
			sends[e.ID] = byNumber[c.Message]
		}
	}
	return sends
}
