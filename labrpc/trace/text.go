package trace

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"distlabs/labrpc/internal/say"
)

// TextOptions are the options of [WriteText]. The zero value shows everything.
type TextOptions struct {
	// Around selects the events around an ID, and for a violation also those around its
	// evidence. 0 means all events.
	Around int64
	// Window is the number of events around that ID, three quarters of them before it. 0 means 40, and 1 shows one
	// event with its complete contents.
	Window     int
	Nodes      []int // if not empty, show only these nodes and their messages
	Colour     bool  // use ANSI colours
	PayloadMax int   // the largest size of a payload in bytes; 0 means 100, and more for evidence
	Fold       bool  // leave out the events of the protocol in [Header.Groups], unless they show the violation
}

// WriteText writes t as a table with one line for each event. The events that show the
// violation are marked with >. Control characters in the texts of students are escaped,
// so that they cannot affect the terminal.
func WriteText(w io.Writer, t Trace, opt TextOptions) error {
	if opt.Window <= 0 {
		opt.Window = 40
	}
	out := bufio.NewWriter(w)
	fmt.Fprintf(out, "%s, %s\n", title(t), strings.Join(facts(t), ", "))
	f := failureOf(t.Events, violationIn(t.Events), t.Header.Evidence)
	at := times(t.Events)
	if f.at >= 0 {
		v := &t.Events[f.at]
		fmt.Fprintf(out, "%s at %ss: %s\n", clean(v.Key), at[f.at], clean(v.Text))
	}
	if len(f.evidence) > 0 {
		fmt.Fprintln(out, "The events marked with > show the violation.")
	}

	isFolded := func(e *Event) bool { return opt.Fold && t.Header.Groups.isInternal(e) && !f.shownBy(e) }
	shown, nodeWidth := f.around(t.Events, opt, isFolded), len("node")
	fine := false
	for i := range t.Events {
		if shown[i] {
			nodeWidth = max(nodeWidth, utf8.RuneCountInString(t.Header.fullName(t.Events[i].Node)))
			fine = fine || isFine(at[i])
		}
	}
	fmt.Fprintf(out, " %7s  %12s  %s  %-9s  %s\n", "event", "time (s)", pad("node", nodeWidth), "kind", "what")
	omitted, where := 0, "before"
	if len(t.Events) > 0 {
		omitted = int(t.Events[0].ID - 1) // were not in memory
	}
	for i := range t.Events {
		e := &t.Events[i]
		if !shown[i] {
			omitted++
			continue
		}
		writeOmitted(out, omitted, where)
		omitted, where = 0, "between"
		if !concerns(e, opt.Nodes) || isFolded(e) {
			continue
		}
		mark, payloadMax := " ", cmp.Or(opt.PayloadMax, 100)
		if f.shownBy(e) {
			mark, payloadMax = ">", cmp.Or(opt.PayloadMax, 1000)
		}
		if opt.Window == 1 {
			payloadMax = fullPayloadMax
		}
		time := at[i]
		if fine && !isFine(time) {
			time += "   " // so that the points are below each other
		}
		kind := paint(opt.Colour, e.Kind, fmt.Sprintf("%-9s", e.Kind))
		line := fmt.Sprintf("%s%7d  %12s  %s  %s  %s", mark, e.ID, time,
			pad(t.Header.fullName(e.Node), nodeWidth), kind, t.Header.what(e, payloadMax))
		fmt.Fprintln(out, strings.TrimRight(line, " "))
	}
	writeOmitted(out, omitted, "after")
	if err := out.Flush(); err != nil {
		return fmt.Errorf("cannot write the trace as text: %w", err)
	}
	return nil
}

// around returns for each event whether the options select it. Folded events take no room in a window.
func (f failure) around(events []Event, opt TextOptions, isFolded func(*Event) bool) []bool {
	shown := make([]bool, len(events))
	var counted []int // indexes of events
	for i := range events {
		if !isFolded(&events[i]) {
			counted = append(counted, i)
		}
	}
	show := func(id int64, size int) {
		if len(counted) == 0 {
			return
		}
		at, _ := slices.BinarySearchFunc(counted, id, func(i int, id int64) int { return int(events[i].ID - id) })
		from := max(0, min(at-size*3/4, len(counted)-size))
		for i := counted[from]; i <= counted[min(len(counted), from+size)-1]; i++ {
			shown[i] = true
		}
	}
	if opt.Around == 0 {
		show(0, len(events))
		return shown
	}
	show(opt.Around, opt.Window)
	if f.at >= 0 && opt.Around == events[f.at].ID && opt.Window > 1 {
		for _, id := range f.evidence[:min(len(f.evidence), 10)] {
			show(id, max(1, opt.Window/4))
		}
	}
	return shown
}

// title returns the names of the lab and test.
func title(t Trace) string {
	if s := strings.TrimSpace(clean(t.Header.Lab) + " " + clean(t.Header.Test)); s != "" {
		return s
	}
	return "a run"
}

// facts describes the run.
func facts(t Trace) []string {
	h := t.Header
	facts := []string{fmt.Sprintf("seed %d", h.Seed)}
	if h.Processors > 0 {
		facts = append(facts, say.Count(h.Processors, "processor"))
	}
	if h.Race {
		facts = append(facts, "race detector on")
	}
	total := 0
	if n := len(t.Events); n > 0 {
		total = int(t.Events[n-1].ID)
	}
	return append(facts, say.Count(len(h.Nodes), "node"), say.Count(total, "event"))
}

func writeOmitted(out io.Writer, n int, where string) {
	if n > 0 {
		fmt.Fprintf(out, "     ...  %s %s\n", say.Count(n, "event"), where)
	}
}

// concerns reports whether e is shown if only the given nodes are. Without nodes,
// all events are.
func concerns(e *Event, nodes []int) bool {
	if len(nodes) == 0 || e.Node == Nobody && !e.Kind.message() || slices.Contains(nodes, e.Node) {
		return true
	}
	return e.Kind == Drop && (slices.Contains(nodes, e.From) || slices.Contains(nodes, e.To))
}

// times returns the times of events in seconds, with milliseconds as in the messages of
// failures. They have microseconds only where events at different times would otherwise
// seem to be simultaneous.
func times(events []Event) []string {
	times := make([]string, len(events))
	seconds := func(i, digits int) string { return strconv.FormatFloat(events[i].At.Seconds(), 'f', digits, 64) }
	for from := 0; from < len(events); {
		to := from + 1
		for to < len(events) && events[to].At == events[from].At {
			to++
		}
		text := seconds(from, 3)
		if from > 0 && seconds(from-1, 3) == text || to < len(events) && seconds(to, 3) == text {
			text = seconds(from, 6)
		}
		for ; from < to; from++ {
			times[from] = text
		}
	}
	return times
}

// isFine reports whether a time has microseconds.
func isFine(time string) bool { return len(time)-strings.IndexByte(time, '.') > len(".000") }

// name returns the name of a node for display.
func (h Header) name(node int) string {
	switch {
	case node == Nobody:
		return "-"
	case node >= 0 && node < len(h.Nodes) && h.Nodes[node] != "":
		return clean(h.Nodes[node])
	}
	return "node " + strconv.Itoa(node)
}

// fullName is like name, but adds the node's group.
func (h Header) fullName(node int) string {
	if group := h.Groups.of(node); group != nil {
		return h.name(node) + " of " + clean(group.Name)
	}
	return h.name(node)
}

// what describes an event, without its node and kind.
func (h Header) what(e *Event, payloadMax int) string {
	var words []string
	add := func(format string, args ...any) { words = append(words, fmt.Sprintf(format, args...)) }
	switch e.Kind {
	case Send, Timeout:
		add("→ %s", h.name(e.To))
	case Deliver, Duplicate:
		add("← %s", h.name(e.From))
	case Drop:
		add("%s ✕ %s", h.name(e.From), h.name(e.To))
	case Restart:
		add("incarnation %d", e.Life)
	case Save, Durable:
		add("%s", strings.TrimSpace(fmt.Sprintf("write %d %s", e.N, clean(e.Value))))
	case Apply:
		add("index %d", e.N)
	case State:
		add("%s = %s", clean(e.Key), clean(e.Value))
	case Violation:
		add("%s:", clean(e.Key))
	}
	if e.Kind.message() {
		role := "request"
		if e.Reply {
			role = "reply"
		}
		add("%s", strings.TrimSpace(clean(e.Method)+" "+role+" "+strconv.FormatInt(e.Call, 10)))
	}
	if e.Text != "" {
		add("%s", clean(e.Text))
	}
	if e.Payload != nil && e.Clock() == nil {
		add("%s", clean(render(e.Payload, payloadMax)))
	}
	return strings.Join(words, "  ")
}

func pad(s string, width int) string {
	return s + strings.Repeat(" ", max(0, width-utf8.RuneCountInString(s)))
}

// paint adds the colour of kind k to s.
func paint(on bool, k Kind, s string) string {
	if !on {
		return s
	}
	code := ""
	switch k {
	case Violation:
		code = "1;31" // bold red
	case Drop, Crash, Refused:
		code = "31"
	case Timeout, Partition, Duplicate:
		code = "33"
	case State, Restart:
		code = "36"
	case Send, Deliver, Save, Durable, Apply:
		return s
	default:
		code = "2" // dim
	}
	return say.Paint(code, s)
}

// clean escapes control and format characters, which could move the cursor or
// change the direction of the text.
func clean(s string) string {
	if strings.IndexFunc(s, func(r rune) bool { return !visible(r) }) < 0 {
		return s
	}
	var b strings.Builder
	for _, r := range s {
		if visible(r) {
			b.WriteRune(r)
			continue
		}
		quoted := strconv.QuoteRuneToASCII(r)
		b.WriteString(quoted[1 : len(quoted)-1])
	}
	return b.String()
}

func visible(r rune) bool {
	return r != utf8.RuneError && r != '\u2028' && r != '\u2029' && !unicode.IsControl(r) && !unicode.Is(unicode.Cf, r)
}
