package trace

import (
	"regexp"
	"strconv"
)

// Up to version 0.23, a trace file has only the text of a logical clock's event.
var olderClockLine = regexp.MustCompile(`^(tick|send|receive)(?: m(\d{1,18}))? at (.+)$`)

// addOlderClock gives such a log line its payload. earlier are the events before it.
func addOlderClock(e *Event, earlier []Event) {
	if e.Kind != LogLine || e.Key != "clock" || e.Payload != nil {
		return
	}
	m := olderClockLine.FindStringSubmatch(e.Text)
	if m == nil {
		return
	}
	c := &ClockEvent{Deed: m[1], Stamp: m[3]}
	c.Message, _ = strconv.ParseInt(m[2], 10, 64) // a tick has none
	if c.Deed == ClockReceive && len(earlier) > 0 && e.Cause >= earlier[0].ID {
		cause := &earlier[e.Cause-earlier[0].ID]
		// Several messages may arrive at one instant, before the first of them is handled.
		isNext := cause.Clock() != nil && cause.Clock().IsCarried && cause.At == e.At
		c.IsCarried = cause.Arrives("Process.Receive") || isNext
	}
	e.Payload = c
}
