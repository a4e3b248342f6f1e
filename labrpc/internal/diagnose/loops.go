package diagnose

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/internal/flood"
	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/internal/say"
	"distlabs/labrpc/trace"
)

// A Repeat is a request that a node has sent again and again, without pausing.
type Repeat struct {
	Request   *trace.Event // the last one
	Times     int
	Since     time.Duration
	Reply     *trace.Event  // the last reply to it, or nil
	DownSince time.Duration // when its receiver crashed; 0 if it is up
}

// EndlessLoop explains a loop of calls that does not end. The most frequent request comes first.
func EndlessLoop(repeats []Repeat, inside []goroutines.Goroutine) Explanation {
	r := repeats[0]
	e := Explanation{
		Text:   fmt.Sprintf("endless loop of calls: %s.", r.describe(inside)),
		Nodes:  []int{r.Request.From},
		Detail: []string{"The request: " + r.Request.Summary(mostContent)},
		Why:    whyEndless,
	}
	if answer := r.answer(); answer != "" {
		e.Detail = append(e.Detail, fmt.Sprintf("Node %d's last reply: %s", r.Request.To, answer))
		e.Why = whyAnswered + " " + whyEndless
	}
	e.Detail = append(e.Detail, Repeats(repeats, inside)[1:]...)
	return e
}

// Repeats lists repeated requests, and which of the called nodes are down.
func Repeats(repeats []Repeat, inside []goroutines.Goroutine) (lines []string) {
	for _, r := range repeats {
		text := r.describe(inside)
		if answer := r.answer(); answer != "" {
			text += ", and the last reply was " + answer
		}
		lines = append(lines, say.Sentence(text))
		if r.DownSince > 0 {
			lines = append(lines, fmt.Sprintf("Node %d has been down since %s.", r.Request.To, trace.Seconds(r.DownSince)))
		}
	}
	return atMost(lines)
}

// describe names the nodes, the method and the place in the student's code. The goroutine that has sent
// the last request waits for its reply. If several of the node do, the most frequent place is the likeliest.
func (r Repeat) describe(inside []goroutines.Goroutine) string {
	e := r.Request
	callers := slices.DeleteFunc(slices.Clone(inside), func(g goroutines.Goroutine) bool {
		return !g.Calls() || g.Node >= 0 && g.Node != e.From
	})
	place := ""
	if len(callers) > 0 {
		place = " at " + goroutines.Usual(callers).Place()
	}
	return fmt.Sprintf("node %d has called %s on node %d%s %d times since %s, with the same arguments and without pausing",
		e.From, e.Method, e.To, place, r.Times, trace.Seconds(r.Since))
}

// answer returns the content of the last reply, or "" if there is none.
func (r Repeat) answer() string {
	if r.Reply == nil || r.Reply.Payload == nil || strings.Trim(r.Reply.Payload.Text(mostContent), "&{}") == "" {
		return ""
	}
	return strings.TrimPrefix(r.Reply.Summary(mostContent), "reply ")
}

// mostContent is the largest size of a message in a sentence, in bytes.
const mostContent = 200

// Flood explains a streak of requests that has flooded the network. sender is the name of their node.
func Flood(sender string, route flood.Route, s flood.Streak, inside []goroutines.Goroutine) Explanation {
	ofOtherNode := func(g goroutines.Goroutine) bool { return g.Node >= 0 && g.Node != route.From }
	own := slices.DeleteFunc(slices.Clone(inside), ofOtherNode)
	period := (s.Last - s.First) / time.Duration(s.Requests-1)
	text := fmt.Sprintf("%s is flooding the network: it called %s on the same node %d times in a row, once every %v.%s",
		sender, route.Method, s.Requests, period, sourceOfCalls(own))
	return Explanation{Text: text, Nodes: []int{route.From}, Why: whyFlood}
}

// LateFlood explains a flood that began as the test ended, so that only the number of new goroutines shows it.
func LateFlood(started int, within time.Duration, inside []goroutines.Goroutine) Explanation {
	text := fmt.Sprintf("your code started %d goroutines in %v.%s", started, within, sourceOfCalls(inside))
	return Explanation{Text: text, Why: whyFlood}
}

// sourceOfCalls returns a sentence, after a space, about where most unfinished calls come from, or "". If a loop starts
// a goroutine for each call, the line at which that loop waits is more useful than the line of the Call.
func sourceOfCalls(inside []goroutines.Goroutine) string {
	byID := make(map[int64]*goroutines.Goroutine)
	for i := range inside {
		byID[inside[i].ID] = &inside[i]
	}
	var callers, starters []goroutines.Goroutine
	const samples = 200 // examining every stack would take seconds
	for group := range slices.Chunk(inside, max(1, len(inside)/samples)) {
		g := group[0]
		if !g.Calls() {
			continue
		}
		callers = append(callers, g)
		if parent := byID[g.Parent]; parent != nil && !parent.OfHarness() {
			starters = append(starters, *parent)
		}
	}
	switch {
	case callers == nil:
		return ""
	case 2*len(starters) > len(callers):
		return fmt.Sprintf(" The goroutine that starts these calls waits at %s.", goroutines.Usual(starters).Place())
	}
	return fmt.Sprintf(" The calls are made at %s.", goroutines.Usual(callers).Place())
}
