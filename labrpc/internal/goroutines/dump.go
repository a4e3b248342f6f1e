package goroutines

import (
	"runtime"
	"slices"
	"strconv"
	"strings"

	"distlabs/labrpc/stack"
)

// Dump returns all goroutines.
func Dump() []Goroutine { return Parse(allStacks()) }

// DumpOf returns the goroutines of a bubble. It does not parse the goroutines of other bubbles:
// earlier runs may have left a hundred times as many.
func DumpOf(bubble string) []Goroutine {
	var own strings.Builder
	for block := range strings.SplitSeq(allStacks(), "\n\n") {
		if g, ok := stack.ParseHeader(block); ok && g.Bubble() == bubble {
			own.WriteString(block + "\n\n")
		}
	}
	return Parse(own.String())
}

// allStacks returns the stacks of all goroutines as text.
func allStacks() string {
	buf := make([]byte, max(1<<20, runtime.NumGoroutine()<<10)) // each attempt walks all the stacks
	for {
		n := runtime.Stack(buf, true)
		if n < len(buf) {
			return string(buf[:n])
		}
		buf = make([]byte, 2*len(buf))
	}
}

// OwnBubble returns the number of the calling goroutine's bubble, or "".
func OwnBubble() string {
	self, _ := stack.Self() // simtest checks that stacks are readable
	return self.Bubble()
}

// NodeOf returns the node to which a goroutine belongs according to its label, or -1.
func NodeOf(g stack.Goroutine) int {
	node, err := strconv.Atoi(g.Label(stack.NodeLabel))
	if err != nil {
		return -1
	}
	return node
}

// Parse parses a dump. If the runtime left out frames of a deep stack, only those
// before the gap are kept.
func Parse(text string) []Goroutine {
	var all []Goroutine
	parents := parentsIn(text)
	for _, parsed := range stack.Goroutines(text) {
		g := Goroutine{Goroutine: parsed, BubbleID: parsed.Bubble(), Node: NodeOf(parsed), Parent: parents[parsed.ID]}
		if g.Gap >= 0 {
			g.Frames = g.Frames[:g.Gap]
			g.Creator = stack.Frame{}
		}
		if g.State == "chan receive (durable)" && slices.ContainsFunc(g.Frames, IsSleep) {
			g.State = "sleep (durable)"
		}
		all = append(all, g)
	}
	return all
}

// parentsIn returns which goroutine started each goroutine of a dump, by their IDs.
func parentsIn(text string) map[int64]int64 {
	parents := make(map[int64]int64)
	for block := range strings.SplitSeq(text, "\n\n") {
		_, rest, _ := strings.Cut(block, " in goroutine ")
		id, _, _ := strings.Cut(rest, "\n")
		if g, ok := stack.ParseHeader(block); ok {
			parents[g.ID], _ = strconv.ParseInt(id, 10, 64) // 0 if the dump doesn't say
		}
	}
	return parents
}

// Usual returns the most frequent of several stacks.
func Usual(seen []Goroutine) *Goroutine {
	times := make(map[string]int)
	best := &seen[0]
	for i := range seen {
		place := seen[i].Place()
		if times[place]++; times[place] > times[best.Place()] {
			best = &seen[i]
		}
	}
	return best
}
