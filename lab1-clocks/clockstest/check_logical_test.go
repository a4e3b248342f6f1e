package clockstest

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab1-clocks/clocksapi"
	"distlabs/labrpc/trace"
)

// observe runs a checker on a story with one event in each line: the process, a colon
// and the log line. It returns the first error and its line.
func observe(c trace.Checker, story string) (line string, err error) {
	for i, line := range strings.Split(strings.TrimSpace(story), "\n") {
		line = strings.TrimSpace(line)
		process, text, _ := strings.Cut(line, ": ")
		e := trace.Event{ID: int64(i + 1), Kind: trace.LogLine, Node: int(process[0] - '0'), Key: byTheTest, Text: text}
		if deed, stamp, isEvent := strings.Cut(text, " at "); isEvent {
			e.Payload = clockEvent(deed, stamp).Payload()
		}
		if err := c.Observe(&e); err != nil {
			return line, err
		}
	}
	return "", nil
}

// clockEvent returns an event of a story, such as "send m1" at "(2,0)".
func clockEvent(what, stamp string) (e trace.ClockEvent) {
	deed, message, _ := strings.Cut(what, " m")
	e.Deed = deed
	e.Message, _ = strconv.ParseInt(message, 10, 64) // a tick has none
	for _, digits := range regexp.MustCompile(`\d+`).FindAllString(stamp, -1) {
		n, _ := strconv.ParseUint(digits, 10, 64)
		e.Numbers = append(e.Numbers, n)
	}
	return e
}

func TestLamportChecker(t *testing.T) {
	for _, x := range []struct{ name, rule, line, story string }{
		{"the rules", "", "", `
			0: tick at 1 (process 0)
			0: send m1 at 2 (process 0)
			1: receive m1 at 3 (process 1)
			1: tick at 4 (process 1)`},
		{"larger steps are allowed", "", "", `
			0: send m1 at 10 (process 0)
			1: receive m1 at 20 (process 1)`},
		{"concurrent events may have any times", "", "", `
			0: tick at 5 (process 0)
			1: tick at 5 (process 1)
			1: tick at 6 (process 1)
			0: tick at 6 (process 0)`},
		{"received twice", "", "", `
			0: send m1 at 1 (process 0)
			1: receive m1 at 2 (process 1)
			1: receive m1 at 3 (process 1)`},
		{"other lines are ignored", "", "", `
			0: tick at 1 (process 0)
			0: sent you a letter`},
		{"a new history", "", "", `
			0: tick at 9 (process 0)
			0: begin
			0: tick at 1 (process 0)`},
		{"two events, one time", ProcessOrder, "0: send m1 at 1 (process 0)", `
			0: tick at 1 (process 0)
			0: send m1 at 1 (process 0)`},
		{"back in time", ProcessOrder, "1: receive m1 at 2 (process 1)", `
			1: tick at 1 (process 1)
			1: tick at 2 (process 1)
			0: send m1 at 1 (process 0)
			1: receive m1 at 2 (process 1)`},
		{"receive at the time of send", MessageOrder, "1: receive m1 at 1 (process 1)", `
			0: send m1 at 1 (process 0)
			1: receive m1 at 1 (process 1)`},
		{"receive before send", MessageOrder, "1: receive m1 at 1 (process 1)", `
			0: tick at 1 (process 0)
			0: send m1 at 2 (process 0)
			1: receive m1 at 1 (process 1)`},
	} {
		t.Run(x.name, func(t *testing.T) {
			line, err := observe(NewLamportChecker(), x.story)
			requireRule(t, x.rule, err)
			require.Equal(t, x.line, line)
		})
	}
}

// The evidence is the event just before the violation, or the sending of the message, and not an earlier event.
func TestLamportCheckerNamesTheCause(t *testing.T) {
	for _, x := range []struct {
		story    string
		evidence []int64
	}{
		{"0: tick at 1 (process 0)\n0: send m1 at 2 (process 0)\n1: receive m1 at 1 (process 1)", []int64{2, 3}},
		{"0: tick at 3 (process 0)\n0: tick at 4 (process 0)\n" +
			"1: send m1 at 1 (process 1)\n0: receive m1 at 2 (process 0)", []int64{2, 4}},
	} {
		_, err := observe(NewLamportChecker(), x.story)
		var b *trace.RuleError
		require.ErrorAs(t, err, &b)
		require.Equal(t, x.evidence, b.Evidence)
	}
}

func TestVectorChecker(t *testing.T) {
	for _, x := range []struct{ name, rule, line, story string }{
		{"the handout's example", "", "", `
			0: tick at (1,0,0)
			0: send m1 at (2,0,0)
			1: receive m1 at (2,1,0)
			1: send m2 at (2,2,0)
			2: tick at (0,0,1)
			2: receive m2 at (2,2,2)`},
		{"lost and duplicate messages", "", "", `
			0: send m1 at (1,0)
			0: send m2 at (2,0)
			1: receive m2 at (2,1)
			1: receive m1 at (2,2)
			1: receive m2 at (2,3)`},
		{"receive ignores the message", HappensBefore, "1: receive m1 at (0,1)", `
			0: send m1 at (1,0)
			1: receive m1 at (0,1)`},
		{"receive does not count itself", HappensBefore, "1: receive m1 at (1,0)", `
			0: send m1 at (1,0)
			1: receive m1 at (1,0)`},
		{"counts an event after the sending", HappensBefore, "1: receive m1 at (2,1)", `
			0: send m1 at (1,0)
			0: tick at (2,0)
			1: receive m1 at (2,1)`},
		{"concurrent, but smaller", HappensBefore, "1: tick at (0,1)", `
			0: tick at (1,1)
			1: tick at (0,1)`},
		{"receive uses only the sender's entry", HappensBefore, "2: receive m2 at (0,2,1)", `
			0: send m1 at (1,0,0)
			1: receive m1 at (1,1,0)
			1: send m2 at (1,2,0)
			2: receive m2 at (0,2,1)`},
		{"vector of another length", HappensBefore, "0: tick at (2,0,0)", `
			0: tick at (1,0)
			0: tick at (2,0,0)`},
	} {
		t.Run(x.name, func(t *testing.T) {
			line, err := observe(NewVectorChecker(), x.story)
			requireRule(t, x.rule, err)
			require.Equal(t, x.line, line)
		})
	}
}

func TestCheckersRejectAMessageThatWasNeverSent(t *testing.T) {
	_, err := observe(NewLamportChecker(), "1: receive m7 at 2 (process 1)")
	require.Error(t, err)
}

// A clock may print what it does. The checkers ignore these lines.
func TestPrintedLinesAreNoEvents(t *testing.T) {
	c := NewLamportChecker()
	_, err := observe(c, "0: tick at 5 (process 0)\n0: send m1 at 6 (process 0)")
	require.NoError(t, err)
	for _, text := range []string{"tick 5", "tick at 5 (process 0)", "receive 3", begin} {
		require.NoError(t, c.Observe(&trace.Event{Kind: trace.LogLine, Text: text}))
	}
	_, err = observe(c, "1: receive m1 at 7 (process 1)")
	require.NoError(t, err)
}

// diamond returns a history in which a message reaches process 2 on two ways:
// directly and through process 1.
func diamond(t *testing.T) *History[clocksapi.Vector] {
	var h History[clocksapi.Vector]
	for _, e := range []Event[clocksapi.Vector]{
		{Process: 0, Deed: Send, Message: 1, Stamp: clocksapi.Vector{1, 0, 0}},
		{Process: 1, Deed: Receive, Message: 1, Stamp: clocksapi.Vector{1, 1, 0}},
		{Process: 2, Deed: Receive, Message: 1, Stamp: clocksapi.Vector{1, 0, 1}},
		{Process: 1, Deed: Send, Message: 2, Stamp: clocksapi.Vector{1, 2, 0}},
		{Process: 2, Deed: Receive, Message: 2, Stamp: clocksapi.Vector{1, 2, 2}},
	} {
		_, err := h.Add(e)
		require.NoError(t, err)
	}
	return &h
}

func TestHistoryFollowsEveryChain(t *testing.T) {
	h := diamond(t)
	require.True(t, h.HappensBefore(0, 4), "through process 1 and through an event of process 2")
	require.True(t, h.HappensBefore(1, 4))
	require.False(t, h.HappensBefore(4, 1))
	require.False(t, h.HappensBefore(2, 2), "nothing happens before itself")
	require.True(t, h.Concurrent(1, 2))
	require.True(t, h.Concurrent(2, 3))
	require.False(t, h.Concurrent(2, 2))
	require.Equal(t, []int{0, 1, 2, 3}, h.Past(4))
	require.Empty(t, h.Past(0))
}

func TestCheckCompare(t *testing.T) {
	h := diamond(t)
	requireRule(t, "", CheckCompare(h, order))
	requireRule(t, CompareExactly, CheckCompare(h, func(a, b clocksapi.Vector) clocksapi.Order {
		if o := order(a, b); o != clocksapi.Concurrent {
			return o
		}
		return clocksapi.Before
	}))
	alwaysEqual := func(a, b clocksapi.Vector) clocksapi.Order { return clocksapi.Equal }
	requireRule(t, CompareExactly, CheckCompare(h, alwaysEqual))
}

func TestCheckLess(t *testing.T) {
	var h History[clocksapi.Stamp]
	for _, e := range []Event[clocksapi.Stamp]{
		{Process: 1, Deed: Tick, Stamp: clocksapi.Stamp{Time: 1, Process: 1}},
		{Process: 0, Deed: Send, Message: 1, Stamp: clocksapi.Stamp{Time: 1, Process: 0}},
		{Process: 1, Deed: Receive, Message: 1, Stamp: clocksapi.Stamp{Time: 2, Process: 1}},
	} {
		_, err := h.Add(e)
		require.NoError(t, err)
	}
	type less = func(a, b clocksapi.Stamp) bool
	for name, x := range map[string]struct {
		rule string
		less less
	}{
		"by time, then process": {"", func(a, b clocksapi.Stamp) bool {
			return a.Time < b.Time || a.Time == b.Time && a.Process < b.Process
		}},
		"by time only":      {TotalOrder, func(a, b clocksapi.Stamp) bool { return a.Time < b.Time }},
		"reflexive":         {TotalOrder, func(a, b clocksapi.Stamp) bool { return a.Time <= b.Time }},
		"by process first":  {TotalOrder, func(a, b clocksapi.Stamp) bool { return a.Process < b.Process }},
		"against the times": {TotalOrder, func(a, b clocksapi.Stamp) bool { return a.Time > b.Time }},
	} {
		t.Run(name, func(t *testing.T) { requireRule(t, x.rule, CheckLess(&h, x.less)) })
	}
}

// A clock may return its own slice and change it later. The checker must see what it returned.
func TestALineKeepsItsTimestamp(t *testing.T) {
	v := clocksapi.Vector{1, 0, 12}
	line := lineOf(Event[clocksapi.Vector]{Deed: Send, Message: 3, Stamp: v}, snapshotOf(v), false)
	v[0]++
	require.Equal(t, "send m3 at (1,0,12)", line.Text)
	require.Equal(t, clocksapi.Vector{1, 0, 12}, vectorOf(line.Clock().Numbers))

	s := clocksapi.Stamp{Time: 5, Process: -1}
	line = lineOf(Event[clocksapi.Stamp]{Deed: Tick, Stamp: s}, snapshotOf(s), false)
	require.Equal(t, s, stampOf(line.Clock().Numbers))
}

func TestALongVectorShowsWhereItDiffers(t *testing.T) {
	zeros, ones := make(clocksapi.Vector, 300), slices.Repeat(clocksapi.Vector{1}, 300)
	sparse, dense := slices.Clone(zeros), slices.Clone(ones)
	sparse[7], dense[299] = 2, 0
	require.Equal(t, "(all 300 entries are 0)", stampText(zeros, nil))
	require.Equal(t, "(entry 7 = 2, the other 299 are 0)", stampText(sparse, nil))
	require.Equal(t, "(entry 7 = 0, the other 299 are 0)", stampText(zeros, sparse))
	require.Equal(t, "(entry 0 = 1, entry 1 = 1, entry 2 = 1, entry 299 = 0, and 296 more)", stampText(dense, ones))
}

func TestCheckCount(t *testing.T) {
	requireRule(t, "", checkCount(nil))
	requireRule(t, "", checkCount([]uint64{2, 4, 1, 3}))
	for _, x := range []struct {
		numbers []uint64
		values  []string
	}{
		{[]uint64{1, 2, 2, 3}, []string{"4", "2"}},   // two events have the number 2
		{[]uint64{1, 2, 4}, []string{"3", "3", "4"}}, // no event has the number 3
		{[]uint64{0, 1, 2}, []string{"3"}},           // the first event has the number 0
	} {
		err := checkCount(x.numbers)
		requireRule(t, EveryEventCounts, err)
		var b *trace.RuleError
		require.ErrorAs(t, err, &b)
		require.Equal(t, x.values, b.Values)
	}
}
