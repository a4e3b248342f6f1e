package facts

import (
	"fmt"
	"slices"
	"time"

	"distlabs/labrpc/trace"
)

// A replicated state changes hands when a group elects a leader, and when a part of it moves to another group. The
// functions in this file compare the state before and after that. They don't know what a value means, so they only state
// the differences.

const (
	// catchUp is the time in which a new leader executes its predecessor's last commands.
	catchUp = 1500 * time.Millisecond

	mostDifferences = 2 // variables that are shown for one handover
)

// takeovers returns how the new leaders of a group differ from their predecessors, the latest first.
func (l *ledger) takeovers(group, most int) (acts []Act) {
	terms := l.termsOf(group)
	for i := len(terms) - 1; i > 0 && len(acts) < most; i-- {
		acts = append(acts, l.takeover(terms[i-1], terms[i])...)
	}
	return acts
}

func (l *ledger) termsOf(group int) []trace.Term {
	return slices.DeleteFunc(slices.Clone(l.Terms), func(t trace.Term) bool { return t.Group != group })
}

func (l *ledger) takeover(old, next trace.Term) (acts []Act) {
	end, whose := next.Began, l.names[old.Leader]
	if old.Crashed != nil && old.Crashed.ID < end.ID {
		end = old.Crashed
	}
	if old.Leader == next.Leader {
		whose = "it"
	}
	before, after := l.stateAt(old.Leader, end.ID), l.stateAt(next.Leader, next.Began.ID)
	settled := next.Began.At + catchUp
	recent := slices.DeleteFunc(slices.Clone(l.byNode[next.Leader]), func(h *holding) bool {
		return h.since.At > settled || h.until.Event < next.Began.ID && (h.diedWith || h.until.Event < end.ID)
	})
	lacked := slices.DeleteFunc(l.shared(before), func(h *holding) bool {
		other := sameField(after, h)
		isBehind := other != nil && other.until.At < settled && !other.isFirst
		return isBehind || contains(recent, h) || hides(after, h) || h.isFilledIn(recent)
	})
	kept := slices.DeleteFunc(l.shared(after), func(h *holding) bool {
		wasThere := contains(before, h) || sameField(before, h) != nil || hides(before, h) || h.isFilledIn(before)
		return wasThere || h.until.At < settled
	})
	add := func(h *holding, format string, args ...any) {
		text := fmt.Sprintf("takes over group %d ", next.Group) + fmt.Sprintf(format, args...)
		a := l.act(next.Leader, momentOf(next.Began), h.Place, text)
		a.variable = h.variable
		acts = append(acts, a)
	}
	for _, all := range byVariable(l.mentionedFirst(lacked)) {
		h := all[0]
		if other := sameField(after, h); other != nil {
			add(h, "with %s, where %s had %s%s", other, whose, h.New, andSimilar(all))
		} else {
			add(h, "without a value that %s had: %s%s", whose, h, andSimilar(all))
		}
	}
	acts = acts[:min(len(acts), mostDifferences)]
	if all := byVariable(l.mentionedFirst(kept)); all != nil {
		h := all[0][0]
		add(h, "with a value that %s didn't have: %s%s", whose, h, andSimilar(all[0]))
	}
	return acts
}

// arrival returns what the new group of a move hasn't got. A move shows as values that disappear from one leader, and then
// appear under the same names on the leader of the new group.
func (l *ledger) arrival(m trace.Move) (acts []Act) {
	steps := slices.DeleteFunc(slices.Clone(l.steps), func(s step) bool {
		return s.At < m.Began.At || m.Ended != nil && s.At > m.Ended.At+catchUp
	})
	var from, to step
	most := 0
	for i, s := range steps {
		if l.groupOf(s.node) != m.To || len(s.gained) <= most {
			continue
		}
		for _, earlier := range steps[:i] {
			if l.groupOf(earlier.node) == m.To || len(earlier.lost) <= most {
				continue
			}
			if n := l.valuesMoved(earlier, s); n > most {
				from, to, most = earlier, s, n
			}
		}
	}
	lacked := slices.DeleteFunc(l.shared(from.lost), func(h *holding) bool {
		return h.isReplaced || contains(to.gained, h) || sameField(to.gained, h) != nil || hides(to.gained, h) ||
			h.isFilledIn(to.gained)
	})
	slices.SortStableFunc(lacked, newestFirst)
	for _, all := range byVariable(l.mentionedFirst(lacked)) {
		text := fmt.Sprintf("gets what %s gave up during %s, but not %s%s",
			l.names[from.node], m.Name, all[0], andSimilar(all))
		a := l.act(to.node, to.Moment, all[0].endPlace, text)
		a.variable = all[0].variable
		acts = append(acts, a)
	}
	return acts[:min(len(acts), mostDifferences)]
}

// valuesMoved counts the values that one step has lost and another has gained. If there are none, it also counts an
// element that has left the first server completely and has appeared on the other.
func (l *ledger) valuesMoved(from, to step) int {
	lost := l.shared(from.lost)
	hasMoved := func(h *holding) bool {
		isInside := func(other *holding) bool { return other.element() == h.element() || other.Field == h.element() }
		return h.element() != "" && slices.ContainsFunc(to.gained, isInside) &&
			!slices.ContainsFunc(l.stateAt(from.node, from.Event+1), isInside)
	}
	n := countOf(lost, func(h *holding) bool { return contains(to.gained, h) })
	if n == 0 && slices.ContainsFunc(lost, hasMoved) {
		return 1
	}
	return n
}

func contains(state []*holding, h *holding) bool {
	return slices.ContainsFunc(state, func(other *holding) bool { return other.New == h.New && other.identity() == h.identity() })
}

// sameField returns the value that a state has in the field of a holding, or nil. Elements of slices have no fixed fields.
func sameField(state []*holding, h *holding) *holding {
	if i := slices.IndexFunc(state, func(other *holding) bool { return !h.InSlice && other.Name() == h.Name() }); i >= 0 {
		return state[i]
	}
	return nil
}

// hides reports whether a state has so many elements in the collection of a holding that only their number is known.
func hides(state []*holding, h *holding) bool {
	return slices.ContainsFunc(state, func(other *holding) bool { return other.IsLength && other.Field == h.Collection() })
}

// andSimilar counts the holdings after the first.
func andSimilar(all []*holding) string {
	if len(all) == 1 {
		return ""
	}
	return fmt.Sprintf(" (and %d more like it)", len(all)-1)
}
