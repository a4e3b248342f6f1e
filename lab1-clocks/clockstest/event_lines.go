package clockstest

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"distlabs/lab1-clocks/clocksapi"
	"distlabs/labrpc/trace"
)

const (
	begin = "begin" // the note between two histories of one run

	// byTheTest is the key of the test's lines. A clock may print lines of its own, such as "tick 5".
	byTheTest = "clock"
)

// lineOf returns the log line of an event, such as "send m3 at 5 (process 1)". stamp is what the clock has returned.
func lineOf[S any](e Event[S], stamp snapshot, isCarried bool) trace.Event {
	text := string(e.Deed) + " at " + stamp.text
	if e.Deed != Tick {
		text = string(e.Deed) + " m" + strconv.FormatInt(e.Message, 10) + " at " + stamp.text
	}
	clock := trace.ClockEvent{Deed: string(e.Deed), Message: e.Message, IsCarried: isCarried, Stamp: stamp.short}
	switch s := any(e.Stamp).(type) {
	case clocksapi.Stamp:
		clock.Numbers = []uint64{s.Time, uint64(s.Process)}
	case clocksapi.Vector:
		clock.Numbers = s
	}
	return trace.Event{Kind: trace.LogLine, Key: byTheTest, Text: text, Payload: clock.Payload()}
}

// stampOf and vectorOf return the timestamp in the numbers of a [trace.ClockEvent].
func stampOf(numbers []uint64) clocksapi.Stamp {
	return clocksapi.Stamp{Time: numbers[0], Process: int(numbers[1])}
}

func vectorOf(numbers []uint64) clocksapi.Vector { return numbers }

// A snapshot keeps what a timestamp was when a clock returned it.
type snapshot struct {
	text, short string           // see stampText
	long        clocksapi.Vector // a copy, if short isn't text
}

func snapshotOf(stamp fmt.Stringer) snapshot {
	text := stamp.String()
	if v, ok := stamp.(clocksapi.Vector); ok && len(v) > mostEntries {
		return snapshot{text: text, short: stampText(v, nil), long: slices.Clone(v)}
	}
	return snapshot{text: text, short: text}
}

// versus returns the snapshot for a message that compares it with what the timestamp is now.
func (s snapshot) versus(now any) string {
	if s.long == nil {
		return s.text
	}
	return stampText(s.long, now)
}

// mostEntries is the length of the longest vector that messages and pictures write in full.
const mostEntries = 16

// stampText returns a timestamp for a message or a picture. Of a long vector, it lists the entries that differ from those
// of other, and then those that aren't 0: "(entry 0 = 2, entry 7 = 1, the other 298 are 0)".
func stampText(stamp, other any) string {
	const mostListed = 4
	v, _ := stamp.(clocksapi.Vector)
	if len(v) <= mostEntries {
		return fmt.Sprint(stamp)
	}
	o, _ := other.(clocksapi.Vector)
	var differing, positive []int
	for p, n := range v {
		switch {
		case p < len(o) && o[p] != n:
			differing = append(differing, p)
		case n > 0:
			positive = append(positive, p)
		}
	}
	listed := append(differing, positive...)
	rest := fmt.Sprintf("the other %d are 0", len(v)-len(listed))
	switch {
	case len(listed) == 0:
		rest = fmt.Sprintf("all %d entries are 0", len(v))
	case len(listed) > mostListed:
		listed, rest = listed[:mostListed], fmt.Sprintf("and %d more", len(v)-mostListed)
	}
	var parts []string
	for _, p := range slices.Sorted(slices.Values(listed)) {
		parts = append(parts, fmt.Sprintf("entry %d = %d", p, v[p]))
	}
	return "(" + strings.Join(append(parts, rest), ", ") + ")"
}
