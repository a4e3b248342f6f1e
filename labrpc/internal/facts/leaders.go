package facts

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"distlabs/labrpc/internal/fields"
	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/trace"
)

// The functions in this file select the history and the quotes of a failure that has a [trace.Scene].

const (
	mostLosses    = 3 // acts about handovers that come before all others
	mostLeftovers = 4 // likewise, the values that leaders still have
	rarity        = 8 // a line is unusual if other lines change its variable in the same way this many times as often
)

// leaderActs returns the acts of a scene's leaders, the most important first.
func (r *Run) leaderActs() []Act {
	if len(r.Failure.Scene.Focus) == 0 {
		return nil
	}
	l := r.ledger()
	if l.GrewUntil > 0 {
		leftovers, _ := l.leftovers(func(h *holding) bool {
			return l.Since < h.since.At && h.since.At <= l.GrewUntil && l.GrewUntil < h.until.At
		})
		return slices.Concat(l.growth(), leftovers)
	}
	var losses, leftovers, local []Act
	for _, group := range l.Focus {
		losses = append(losses, l.takeovers(group, mostLosses)...)
	}
	for _, m := range l.Moves {
		losses = append(losses, l.arrival(m)...)
	}
	slices.SortStableFunc(losses, func(a, b Act) int { return earlierFirst(b, a) })
	isShown := make(map[string]bool) // a test repeats its faults, and the last loss is the likeliest cause
	losses = slices.DeleteFunc(losses, func(a Act) bool {
		isRepeated := isShown[a.variable]
		isShown[a.variable] = true
		return isRepeated
	})
	if r.Failure.IsStall() {
		leftovers, local = l.leftovers(func(h *holding) bool { return h.until == never })
	}
	n := min(len(leftovers), mostLeftovers)
	losses, changes := losses[:min(len(losses), mostLosses)], l.changes(r.Failure.IsStall())
	return slices.Concat(losses, leftovers[:n], changes, leftovers[n:], local)
}

func (l *ledger) act(node int, m fields.Moment, place stack.Frame, text string) Act {
	return Act{At: m.At, Node: l.names[node], Text: text, Place: place, Moment: m, isAboutVariables: true}
}

func momentOf(e *trace.Event) fields.Moment { return fields.Moment{At: e.At, Event: e.ID} }

// leaders returns the last leader of each group unless it has crashed, first those of the groups in focus.
func (l *ledger) leaders() (nodes []int) {
	groups := slices.Clone(l.Focus)
	for group := range l.Groups {
		if !slices.Contains(groups, group) {
			groups = append(groups, group)
		}
	}
	for _, group := range groups {
		if terms := l.termsOf(group); len(terms) > 0 && (terms[len(terms)-1].Crashed == nil || l.GrewUntil > 0) {
			nodes = append(nodes, terms[len(terms)-1].Leader)
		}
	}
	return nodes
}

// leftovers returns what the leaders still have in collections whose elements usually come and go, such as locks. Of each
// variable, it returns the oldest values. local has those that aren't replicated.
func (l *ledger) leftovers(isLeft func(*holding) bool) (acts, local []Act) {
	isTransient := make(map[string]bool)
	for _, s := range l.steps {
		removed := slices.DeleteFunc(slices.Clone(s.lost), func(h *holding) bool { return h.isReplaced })
		for _, h := range removed {
			goesAlong := func(other *holding) bool { return other.variable != h.variable && other.endPlace == h.endPlace }
			if h.New != fields.Present && !slices.ContainsFunc(removed, goesAlong) { // as when a shard leaves
				isTransient[h.variable] = true
			}
		}
	}
	for _, node := range l.leaders() {
		state := slices.DeleteFunc(slices.Clone(l.byNode[node]), func(h *holding) bool {
			return h.IsTrivial || !isTransient[h.variable] || !isLeft(h)
		})
		for _, all := range byVariable(state) {
			for i, h := range all[:min(2, len(all))] {
				text := "still has " + h.String()
				h.isLeftover = true
				if n := l.timesAdded(h); n > 1 {
					text += fmt.Sprintf(", which it has added %d times", n)
				}
				if i > 0 {
					text += andSimilar(all[1:])
				}
				if a := l.act(node, h.since, h.Place, text); l.isShared(h) {
					acts = append(acts, a)
				} else if i == 0 {
					local = append(local, a)
				}
			}
		}
	}
	return acts, local
}

// timesAdded counts how often a server has gained the value of a holding since it last started.
func (l *ledger) timesAdded(h *holding) (n int) {
	for _, other := range slices.Backward(l.byNode[h.node]) {
		if other.identity() == h.identity() {
			if other.diedWith {
				break
			}
			n++
		}
	}
	return n
}

// growth returns the leaders' collections that have more elements than at the beginning of the scene, the one that has
// gained most first.
func (l *ledger) growth() (acts []Act) {
	for _, node := range l.leaders() {
		then, now := make(map[string]int), make(map[string]int)
		last, example := make(map[string]*holding), make(map[string]*holding)
		isKnown := make(map[string]bool) // by field
		for _, h := range l.byNode[node] {
			if h.since.At > l.GrewUntil || !l.isShared(h) {
				continue
			}
			name, size := h.Collection(), 1
			if h.IsLength {
				name = h.Field
				size, _ = strconv.Atoi(h.New) // the watcher has printed it
			} else if !h.isFirst && !isKnown[h.Field] {
				example[name] = h
			}
			isKnown[h.Field] = true
			if h.since.At <= l.Since && l.Since < h.until.At {
				then[name] += size
			}
			if l.GrewUntil < h.until.At {
				now[name] += size
			}
			if !h.isFirst {
				last[name] = h
			}
		}
		for _, name := range slices.Sorted(maps.Keys(now)) {
			if h := last[name]; name != "" && h != nil && now[name] > then[name] {
				text := fmt.Sprintf("%s has grown from %d to %d elements", name, then[name], now[name])
				if e := example[name]; e != nil {
					h = e
					text += fmt.Sprintf(", such as %s: %s", strings.TrimPrefix(e.Field, name), e.New)
				}
				a := l.act(node, h.since, h.Place, text)
				a.times = now[name] - then[name]
				acts = append(acts, a)
			}
		}
	}
	slices.SortStableFunc(acts, func(a, b Act) int { return b.times - a.times })
	return acts[:min(len(acts), mostLeftovers)]
}

// An edit is a value that a step has gained or lost.
type edit struct {
	*holding
	isLoss bool
}

func (e edit) place() stack.Frame {
	if e.isLoss {
		return e.endPlace
	}
	return e.Place
}

func (e edit) String() string {
	switch {
	case e.isLoss && e.InSlice:
		return "removes " + e.New + " from " + e.Collection()
	case e.isLoss:
		return "removes " + e.holding.String()
	case e.InSlice:
		return "adds " + e.New + " to " + e.Collection()
	}
	return "sets " + e.holding.String()
}

// A habit is a way in which a variable changes. Its place is zero if it stands for all lines.
type habit struct {
	variable string
	isLoss   bool
	place    stack.Frame
}

// editsOf returns a step's changes of the replicated state. Those that mention the scene come first.
func (l *ledger) editsOf(s step) (edits []edit) {
	for _, h := range l.shared(s.gained) {
		edits = append(edits, edit{holding: h})
	}
	for _, h := range l.shared(s.lost) {
		if !h.isReplaced {
			edits = append(edits, edit{holding: h, isLoss: true})
		}
	}
	slices.SortStableFunc(edits, func(a, b edit) int { return l.mentions(b.holding) - l.mentions(a.holding) })
	return edits
}

// changes returns what the leaders in focus have done to the replicated state. Changes by unusual lines come first, then
// those that have moved many values, then those that mention the scene. Otherwise later changes come first. At a stall,
// the values that remain are among the leftovers instead, and a leader's routine is shown only once.
func (l *ledger) changes(isStall bool) []Act {
	counts := make(map[habit]int)
	for _, s := range l.steps {
		for _, e := range l.editsOf(s) {
			counts[habit{e.variable, e.isLoss, e.place()}]++
			counts[habit{variable: e.variable, isLoss: e.isLoss}]++
		}
	}
	var acts []Act
	shown := make(map[habit]int)
	earlier := make(map[int]int) // by group: the number of steps from before the scene
	for _, s := range slices.Backward(l.steps) {
		group, edits := l.groupOf(s.node), l.editsOf(s)
		if edits == nil || !slices.Contains(l.Focus, group) {
			continue
		}
		if s.At < l.Since {
			if earlier[group]++; earlier[group] > 2 {
				continue
			}
		}
		if a, isBulk := l.bulkChange(s, edits); isBulk {
			acts = append(acts, a)
			continue
		}
		for _, e := range edits {
			own := habit{e.variable, e.isLoss, e.place()}
			a := l.act(s.node, s.Moment, own.place, e.String())
			switch {
			case own.place.Func != "" && rarity*counts[own] < counts[habit{variable: e.variable, isLoss: e.isLoss}]:
				a.times = -10
			case s.At < l.Since:
				a.times = 2
			default:
				a.times = -l.mentions(e.holding)
			}
			a.times += shown[own]
			if shown[own]++; !isStall || shown[own] <= 2 && (e.isLoss || !e.isLeftover) {
				acts = append(acts, a)
			}
		}
	}
	slices.SortStableFunc(acts, func(a, b Act) int { return cmp.Compare(a.times, b.times) })
	return acts
}

// bulkChange sums up a step in which one line has added or removed a whole part of the state, such as a shard.
func (l *ledger) bulkChange(s step, edits []edit) (_ Act, isBulk bool) {
	for _, first := range edits {
		var all []*holding
		for _, e := range edits {
			if e.isLoss == first.isLoss && e.place() == first.place() {
				all = append(all, e.holding)
			}
		}
		if len(byVariable(all)) > 1 && first.place().Line != 0 {
			whole := first.element()
			verb, size := "adds", countOf(all, func(h *holding) bool { return strings.HasPrefix(h.Field, whole) })
			if first.isLoss {
				verb = "removes"
			}
			text := fmt.Sprintf("%s, and %d more", first, len(all)-1)
			if whole != "" && size > 1 {
				text = fmt.Sprintf("%s %d values of %s at once, such as %s", verb, size, whole,
					strings.Replace(first.holding.String(), whole+".", "", 1))
			}
			a := l.act(s.node, s.Moment, first.place(), text)
			a.times = -2 - l.mentions(first.holding)
			return a, true
		}
	}
	return Act{}, false
}

// mentions returns 2 if a holding's field has one of the scene's words as a key, 1 if only its value has one, or else 0.
func (l *ledger) mentions(h *holding) int {
	has := func(text string) bool {
		return slices.ContainsFunc(l.Words, func(word string) bool {
			return strings.Contains(text, `"`+word+`"`) || strings.Contains(text, `"`+word+`(`)
		})
	}
	switch {
	case has(h.Field):
		return 2
	case has(h.New):
		return 1
	}
	return 0
}

// mentionedFirst moves the holdings that mention the scene to the front.
func (l *ledger) mentionedFirst(all []*holding) []*holding {
	slices.SortStableFunc(all, func(a, b *holding) int { return min(1, l.mentions(b)) - min(1, l.mentions(a)) })
	return all
}

// sceneQuotes returns the lines that a scene singles out. Most goroutines of a server wait for good reasons, so a line at
// which one waits is quoted only if the test has seen that the server is held up.
func (r *Run) sceneQuotes() (quotes []result.Quote) {
	scene := r.Failure.Scene
	for _, node := range scene.Blocked {
		if q, ok := r.blockedLoop(node); ok {
			quotes = append(quotes, q)
		}
	}
	quotes = append(quotes, r.waitQuotes(scene.Unheard)...)
	for _, reply := range r.Replies {
		if e := scene.Reply; e != nil && reply.Call == e.Call && reply.Node == e.From {
			caption := fmt.Sprintf("%s set its reply here, at %s", r.Names[reply.Node], trace.Seconds(reply.At))
			return append(quotes, result.Quote{Place: reply.Place, Caption: caption})
		}
	}
	return quotes
}

// blockedLoop returns the line at which a goroutine that the server's constructor has started waits for another function.
func (r *Run) blockedLoop(node int) (q result.Quote, ok bool) {
	for _, g := range r.AtStall {
		frames := slices.DeleteFunc(slices.Clone(g.Frames), func(f stack.Frame) bool { return !r.isTested(&f) })
		isLoop := g.Node == node && strings.HasPrefix(g.Creator.Name(), "New")
		if !isLoop || len(frames) == 0 || len(frames) == 1 && g.WaitsIn() == "a sleep" {
			continue
		}
		place := frames[len(frames)-1]
		place.Arg = ""                        // it differs between runs
		if !ok || place.Line < q.Place.Line { // the order of a dump is not always the same
			caption := r.Names[node] + " still waits here"
			if len(frames) > 1 {
				caption += " for " + frames[len(frames)-2].Name()
			}
			q, ok = result.Quote{Place: place, Caption: caption}, true
		}
	}
	return q, ok
}

// isTested reports whether a frame is in the lab under test.
func (r *Run) isTested(f *stack.Frame) bool {
	return goroutines.OfLab(f) && strings.Contains(f.Func, "/"+r.Trace.Header.Lab+".")
}
