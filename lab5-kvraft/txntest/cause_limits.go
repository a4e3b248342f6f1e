package txntest

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"runtime"
	"slices"
	"strings"
	"sync"

	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// studentsLine returns the innermost line of the student's service on the calling goroutine's stack, such as "group.go:53".
func studentsLine() string {
	var pcs [16]uintptr
	frames := runtime.CallersFrames(pcs[:runtime.Callers(2, pcs[:])])
	for more := true; more; {
		var f runtime.Frame
		if f, more = frames.Next(); strings.HasPrefix(path.Base(f.Function), lab+".") {
			return fmt.Sprintf("%s:%d", path.Base(f.File), f.Line)
		}
	}
	return "an unknown line"
}

// proposals counts the log entries by the lines that have proposed them.
type proposals struct {
	mu     sync.Mutex     // protects byLine
	byLine map[string]int // nil unless they are being counted
}

func (p *proposals) count() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.byLine != nil {
		p.byLine[studentsLine()]++
	}
}

// restart returns the counts so far, and begins new ones.
func (p *proposals) restart() map[string]int {
	p.mu.Lock()
	defer p.mu.Unlock()
	counts := p.byLine
	p.byLine = make(map[string]int)
	return counts
}

// explainCost adds the sources of the log entries or requests of some calls to a violation of [CostIsLimited].
func explainCost(b *trace.RuleError, what string, counts map[string]int) *trace.RuleError {
	const most = 3
	sources := slices.SortedFunc(maps.Keys(counts), func(a, b string) int {
		return cmp.Or(counts[b]-counts[a], cmp.Compare(a, b))
	})
	for _, source := range sources[:min(most, len(sources))] {
		b.Show(nil, "%.1f %s per transaction came from %s.", float64(counts[source])/measuredCalls, what, source)
	}
	if counts != nil {
		b.Scene = new(trace.Scene)
	}
	return b
}

// sendersOf counts some exchanges by their senders and methods.
func sendersOf(c *Cluster, exchanges []*exchange) map[string]int {
	counts := make(map[string]int)
	for _, x := range exchanges {
		counts[fmt.Sprintf("%s, for %s", c.nameOf(labrpc.NodeID(x.request.From)), x.request.Method)]++
	}
	return counts
}

// explainGrowth adds the disk that has grown most to a violation of [StateIsBounded].
func explainGrowth(b *trace.RuleError, before, now Baseline) {
	c := now.c
	c.mu.Lock()
	defer c.mu.Unlock()
	id, what := before.mostGrown(now), "disk"
	a := newAccount(c, b, before.at)
	a.Scene.GrewUntil = now.at
	if c.isServer(id) {
		what = "snapshot"
		a.focusOn(c.siteOf(id))
	}
	b.Show(nil, "%s's %s grew most, from %d bytes at %s to %d bytes at %s.", capitalised(c.nameOf(id)), what,
		before.byNode[id], trace.Seconds(before.at), now.byNode[id], trace.Seconds(now.at))
	var places []string
	for _, shard := range Sites() {
		places = append(places, fmt.Sprintf("%c in %s", 'a'+shard, listOf("group", "or", c.placesOf(shard))))
	}
	if slices.ContainsFunc(c.calls, func(call *Call) bool { return call.move != nil }) {
		b.Show(nil, "After the moves, the shards should be here: %s.", strings.Join(places, ", "))
	}
}
