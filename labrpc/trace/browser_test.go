package trace_test

import (
	"html"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/testsupport/browsertest"
	"distlabs/labrpc/trace"
)

// browse opens a file in a window that is high enough for the whole run. It returns
// the document after the scripts have run, and the messages on the console.
func browse(t *testing.T, b *browsertest.Browser, file, fragment string, width int) (dom string, console []string) {
	t.Helper()
	p := b.Open(t, browsertest.FileURL(file, fragment), width, 12_000)
	dom, ok := p.Eval(`document.doctype ? "<!DOCTYPE html>" + document.documentElement.outerHTML : ""`).(string)
	require.True(t, ok)
	return dom, p.Complaints()
}

// plotOf returns the diagram in a document.
func plotOf(t *testing.T, dom string) string {
	t.Helper()
	require.Regexp(t, `^(?s:<!DOCTYPE html>.{0,20}<html[^>]*data-drawn="yes")`, dom[:min(len(dom), 100)])
	_, rest, ok := strings.Cut(dom, `<svg id="plot"`)
	require.True(t, ok)
	plot, _, ok := strings.Cut(rest, "</svg>")
	require.True(t, ok)
	return plot
}

func countOf(t *testing.T, pattern, s string) int {
	t.Helper()
	return len(regexp.MustCompile(pattern).FindAllString(s, -1))
}

func kindCounts(tr trace.Trace) map[trace.Kind]int {
	n := make(map[trace.Kind]int)
	for _, e := range tr.Events {
		n[e.Kind]++
	}
	return n
}

// All tests that need a browser use the same one, because it takes long to start.
func TestPagesInABrowser(t *testing.T) {
	b := browsertest.Open(t)
	for name, test := range map[string]func(*testing.T, *browsertest.Browser){
		"the console":             consoleIsSeen,
		"the diagram":             drawsAllEvents,
		"an event in the address": choosesTheEventInTheAddress,
		"odd traces":              drawsOddTraces,
		"the first evidence":      opensAtTheFirstEvidence,
		"repeated calls":          foldsRepeatedCalls,
		"groups":                  drawsGroupsAsBoxes,
		"ten thousand events":     drawsTenThousandEvents,
		"the picture":             showsAMoment,
		"logical clocks":          playsLogicalClocks,
		"variables":               showsVariables,
		"all the evidence":        showsAllEvidence,
		"browser zoom":            survivesZoom,
		"a frame on a phone":      fillsAFrameOnAPhone,
		"the keyboard":            continuesFromTheEvidence,
		"a screen reader":         isASlider,
		"spoken messages":         speaksTheContentsOfMessages,
		"the focus":               keepsTheFocus,
		"colours":                 coloursRolesAlike,
		"contrast":                keepsItsContrast,
		"accessibility":           passesTheAudit,
	} {
		t.Run(name, func(t *testing.T) { test(t, b) })
	}
}

func consoleIsSeen(t *testing.T, b *browsertest.Browser) {
	file := filepath.Join(t.TempDir(), "bad.html")
	require.NoError(t, os.WriteFile(file, []byte("<!DOCTYPE html><script>undefinedFunction()</script>"), 0o666))
	_, console := browse(t, b, file, "", 800)
	require.Len(t, console, 1, "the other tests rely on this")
}

func fillsAFrameOnAPhone(t *testing.T, b *browsertest.Browser) {
	file, page := savePage(t, election(), trace.HTMLOptions{Replay: strings.Repeat("a long command ", 10), Evidence: []int64{1, 2}})
	outer := `<!DOCTYPE html><iframe style="width: 330px; height: 560px" srcdoc="` + html.EscapeString(page) + `"></iframe>`
	require.NoError(t, os.WriteFile(file, []byte(outer), 0o666))
	p := b.Open(t, browsertest.FileURL(file, ""), 360, 700)
	p.Until(`frames[0].document.querySelector("#plot .ev")`)
	p.Keep("frame.png")
	require.Less(t, p.Eval(`frames[0].document.getElementById("scroll").getBoundingClientRect().top`), 560.0/3)
}

func drawsAllEvents(t *testing.T, b *browsertest.Browser) {
	for name, c := range map[string]struct {
		trace trace.Trace
		width int
		rings int
	}{
		"lamport":         {lamport(), 1200, 3},
		"election":        {election(), 1200, 2},
		"election narrow": {election(), 500, 2},
	} {
		t.Run(name, func(t *testing.T) {
			options := trace.HTMLOptions{Replay: "go test ./lab -sim.seed=1", Evidence: []int64{1, 2}}
			file, _ := savePage(t, c.trace, options)
			dom, console := browse(t, b, file, "", c.width)
			require.Empty(t, console)
			plot, want := plotOf(t, dom), kindCounts(c.trace)
			require.NotZero(t, want[trace.Deliver])
			require.Equal(t, want[trace.Deliver], countOf(t, `class="arrow( reply)?"[^>]*marker-end`, plot),
				"an arrow for each delivery")
			require.Equal(t, want[trace.Drop], countOf(t, `class="cross"`, plot), "a cross for each loss")
			require.Equal(t, want[trace.Drop], countOf(t, `class="arrow( reply)? lost"`, plot))
			require.Equal(t, 2*want[trace.Duplicate], countOf(t, `class="arrow( reply)? dup"`, plot),
				"two lines for each duplicate")
			require.Equal(t, want[trace.Durable], countOf(t, `class="writing"`, plot),
				"a line from each save to its durable event")
			require.Equal(t, 1, countOf(t, `class="ev violation wide"`, plot))
			require.Equal(t, c.rings, countOf(t, `class="culprit"`, plot),
				"rings: two of evidence, and the cause if it is known")
			require.Equal(t, len(c.trace.Events), countOf(t, `<g class="ev `, plot), "a mark for each event")
			require.Equal(t, min(1, want[trace.Crash]), min(1, countOf(t, `class="lane down"`, plot)))
			textsDoNotOverlap(t, plot)
			require.Regexp(t, `<p id="verdict"><b>(ClockCondition|ElectionSafety) at \d+\.\d+s:</b> <span>.{20}`, dom)
			require.Contains(t, dom, "go test ./lab -sim.seed=1</code>")
		})
	}
}

// textsDoNotOverlap checks that texts with the same x are at least one line apart.
func textsDoNotOverlap(t *testing.T, plot string) {
	t.Helper()
	event := regexp.MustCompile(`(?s)<g class="ev [^>]*transform="translate\(([-\d.]+),([-\d.]+)\)"[^>]*>(.*?)</g>`)
	offset := regexp.MustCompile(`<text x="([-\d.]+)" y="([-\d.]+)"`)
	number := func(s string) float64 { f, err := strconv.ParseFloat(s, 64); require.NoError(t, err); return f }
	last := make(map[float64]float64)
	texts := 0
	for _, g := range event.FindAllStringSubmatch(plot, -1) {
		o := offset.FindStringSubmatch(g[3])
		if o == nil {
			continue
		}
		x, y := number(g[1])+number(o[1]), number(g[2])+number(o[2])
		if before, ok := last[x]; ok {
			require.GreaterOrEqual(t, y-before, 12.0, "two texts at x=%v, y=%v", x, y)
		}
		last[x] = y
		texts++
	}
	require.Greater(t, texts, 20)
}

func choosesTheEventInTheAddress(t *testing.T, b *browsertest.Browser) {
	tr := lamport()
	// Event 6 is a state of bob after the first message from alice. Before it are
	// the delivery, the send, and a state of alice.
	require.Equal(t, trace.State, tr.Events[5].Kind)
	file, _ := savePage(t, tr, trace.HTMLOptions{})
	for _, fragment := range []string{"#event=6", "#event-6"} {
		p := b.Open(t, browsertest.FileURL(file, fragment), 1200, 900)
		require.Empty(t, p.Complaints())
		require.Equal(t, 4, p.Count(".ev.past"))
		require.Equal(t, 1, p.Count(".ev.state.chosen.past"))
		require.Equal(t, 1, p.Count(".arrow.past"))
		require.Equal(t, "Event 6: state", p.Text("#detail h2"))
	}
}

func drawsOddTraces(t *testing.T, b *browsertest.Browser) {
	for name, c := range map[string]struct {
		trace trace.Trace
		marks int
		words string
	}{
		"empty": {trace.Trace{}, 0, `<p id="empty">`},
		"one node": {
			trace: trace.Trace{Header: trace.Header{Nodes: []string{"a"}}, Events: []trace.Event{
				{ID: 1, Kind: trace.Send, From: 0, To: 0},
				{ID: 2, Kind: trace.Deliver, Cause: 1},
			}},
			marks: 2,
			words: "seed 0, 1 node, 2 events",
		},
		"long":    {long(1000, 800), 300, "This page shows 300 events and omits 574 before and 126 after them."},
		"hostile": {hostile(), len(hostile().Events), "id=\"verdict\""},
	} {
		t.Run(name, func(t *testing.T) {
			file, _ := savePage(t, c.trace, trace.HTMLOptions{Max: 300})
			dom, console := browse(t, b, file, "", 1000)
			require.Empty(t, console)
			require.Equal(t, c.marks, countOf(t, `<g class="ev `, plotOf(t, dom)))
			require.Contains(t, dom, c.words)
			require.Equal(t, 3, countOf(t, `<script`, dom), "the page's own scripts")
		})
	}
}

// A page opens at the first evidence, even if the violation is far away, and shows all of its
// contents after a click.
func opensAtTheFirstEvidence(t *testing.T, b *browsertest.Browser) {
	tr := long(1000, 800)
	contents := "[" + strings.Repeat("1234 ", 500) + "1234]"
	tr.Events[299].Payload = plain(contents)
	tr.Events[399] = trace.Event{
		ID:   400,
		At:   tr.Events[399].At,
		Kind: trace.Note,
		Node: trace.Nobody,
		Text: "all faults end",
	}
	tr.Header.Evidence = []int64{400, 300}
	file, _ := savePage(t, tr, trace.HTMLOptions{})
	p := b.Open(t, browsertest.FileURL(file, ""), 1200, 900)
	for _, scheme := range []string{"light", "dark"} {
		features := []map[string]string{{"name": "prefers-color-scheme", "value": scheme}}
		p.Do("Emulation.setEmulatedMedia", map[string]any{"features": features})
		p.Keep(scheme + ".png")
	}
	require.True(t, inSight(p, "#ev-299.evidence .culprit"))
	require.False(t, inSight(p, ".ev.violation"))
	require.Contains(t, p.Text("#verdict"), "LogMatching at ")
	require.Equal(t, 2, p.Count("#evidence button"))
	p.Click("#evidence button:last-child")
	require.True(t, inSight(p, "#ev-399.evidence.wide .culprit"))
	p.Click("#evidence button")
	require.Equal(t, "Event 300: log", p.Text("#detail h2"))
	require.Equal(t, contents, p.Text("#detail pre:last-of-type"))
	require.Empty(t, p.Complaints())
}

// The button "Show this moment" opens the picture of the selected event, which one can play, without a server.
// The tests of logical clocks hand most messages over without the network. Each of their events is a step.
func playsLogicalClocks(t *testing.T, b *browsertest.Browser) {
	tr := trace.Trace{Header: trace.Header{Nodes: []string{"process 0", "process 1"}}}
	for i, clock := range []trace.ClockEvent{
		{Deed: trace.ClockTick, Stamp: "(1,0)"},
		{Deed: trace.ClockSend, Message: 1, Stamp: "(2,0)"},
		{Deed: trace.ClockReceive, Message: 1, Stamp: "(0,1)"},
	} {
		at := time.Duration(i) * time.Millisecond
		tr.Events = append(tr.Events,
			trace.Event{ID: int64(i + 1), At: at, Kind: trace.LogLine, Node: i / 2, Payload: clock.Payload()})
	}
	tr.Events = append(tr.Events,
		trace.Event{ID: 4, At: 3 * time.Millisecond, Kind: trace.Violation, Node: trace.Nobody, Key: "HappensBefore"})
	states := []trace.Event{{Kind: trace.State, Node: 1, Cause: 3, Key: "timestamp", Value: "(0,1)"}}
	fields := &trace.Fields{Changes: []trace.FieldChange{
		{Field: "time", Value: "one"},
		{After: 1, At: time.Millisecond, Field: "time", Value: "two"},
	}}
	file, _ := savePage(t, tr, trace.HTMLOptions{States: states, Fields: fields, Evidence: []int64{2, 3}})
	p := b.Open(t, browsertest.FileURL(file, ""), 1200, 800)
	p.Click("#moment")
	require.Equal(t, "process 0 → process 1: message 1, timestamp (2,0)", p.Text("#picture .evidence li"))
	require.Contains(t, p.Text(".said"), "3 of 3, 0.003 s", "the time of the violation")
	p.Key("ArrowLeft")
	p.Until(`document.querySelector(".said").textContent.includes("Process 0: send message 1 at (2,0).")`)
	p.Until(`document.querySelector("#picture .message:not(.cited) text")?.textContent === "message 1"`)
	require.Contains(t, p.Text("#variables"), "two")
	p.Key("ArrowLeft")
	require.Contains(t, p.Text("#variables"), "one")
	require.NotContains(t, p.Text("#variables"), "two", "it is set in the next step")
	require.Empty(t, p.Complaints())
}

func showsAMoment(t *testing.T, b *browsertest.Browser) {
	tr := election()
	var states []trace.Event
	for _, e := range tr.Events {
		if e.Kind == trace.Deliver {
			state := trace.Event{Kind: trace.State, Node: 0, Cause: e.ID, Key: "log", Value: "terms 1 2"}
			state.Payload = trace.Rendered(`{"base":0,"from":0,"terms":[1,2]}`)
			states = append(states, state)
			break
		}
	}
	file, _ := savePage(t, tr, trace.HTMLOptions{States: states, Evidence: []int64{states[0].Cause}})
	p := b.Open(t, browsertest.FileURL(file, ""), 1200, 800)
	p.Click("#moment")
	require.Equal(t, len(tr.Header.Nodes), p.Count("#picture .place"))
	require.Contains(t, p.Text(".said b"), "ElectionSafety")
	require.Equal(t, 1, p.Count("#picture .message.cited"), "the evidence")
	require.Equal(t, 2, p.Count("#picture .logs tr:nth-child(3) .entry"), "the log that only the picture shows")
	p.Keep("moment.png")
	p.Key("Home")
	require.Equal(t, "The nodes have started.", p.Eval(`document.querySelector(".said").lastChild.textContent`))
	require.Zero(t, p.Count("#picture .cited"))
	p.Key("ArrowRight")
	require.NotEqual(t, "The nodes have started.", p.Eval(`document.querySelector(".said").lastChild.textContent`))
	p.Key("Escape")
	const closed = `document.getElementById("theatre").hidden && document.activeElement.id === "moment"`
	require.True(t, p.Eval(closed).(bool))
	require.Empty(t, p.Complaints())
}
