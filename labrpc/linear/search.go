package linear

import (
	"errors"
	"fmt"
	"slices"
)

// A search goes through the events of one object. It lets a call take effect as late as
// possible: when a call returns, the search tries the orders of running calls that end
// with this one. (Lowe, "Testing for linearizability", calls this just-in-time
// linearization.) The method order looks for one valid order of all events. The method
// next, for explanations, keeps all configurations that are possible after an event.
//
// If a call returns the right output without changing the state, it is done immediately,
// so any number of reads adds no configurations. However, the same call might change a
// later state: writing the current value does nothing now, but could undo a concurrent
// write. The call therefore remains available as a spare until it returns.
type search[S comparable, I any, O comparable] struct {
	model   *Model[S, I, O]
	steps   *int          // the steps that are left
	horizon int64         // a call that returns after this event counts as open
	blank   *record[I, O] // a call whose output is ignored, or nil

	optional map[*record[I, O]]bool // calls that either return their output or don't happen at all; may be nil

	// A hasty search keeps no spares. The orders that it finds are valid, but once it
	// has discarded a spare, it may miss some.
	hasty          bool
	discardedSpare bool

	slots   []*record[I, O]       // the running calls
	used    slots                 // the slots that belong to a running call
	slot    map[*record[I, O]]int // the slot of each running call
	configs []config[S]           // the possible configurations
}

// maxConfigs limits the memory of a search to about 80 MB.
const maxConfigs = 1 << 18

// A config is a state of the object, together with the progress of the running calls.
type config[S comparable] struct {
	state S
	done  slots // the calls that may return now
	spare slots // the done calls that haven't changed the state, but still may
}

// finished returns the running calls that cannot take effect any more.
func (c *config[S]) finished() slots { return c.done.without(c.spare) }

// changedBy returns c after the call in a slot has changed the state to next.
func (c config[S]) changedBy(slot int, next S) config[S] {
	c.state = next
	c.done = c.done.with(slot)
	c.spare = c.spare.without(only(slot))
	return c
}

// returned returns c after the call in a slot has returned.
func (c config[S]) returned(slot int) config[S] {
	c.done = c.done.without(only(slot))
	c.spare = c.spare.without(only(slot))
	return c
}

var (
	errSteps = errors.New("there are too many orders to try")
	errSlots = fmt.Errorf("more than %d concurrent calls on one key", maxSlots)
)

func newSearch[S comparable, I any, O comparable](m *Model[S, I, O], horizon int64, steps *int) *search[S, I, O] {
	return &search[S, I, O]{
		model:   m,
		steps:   steps,
		horizon: horizon,
		slot:    make(map[*record[I, O]]int),
		configs: []config[S]{{state: m.Init}},
	}
}

// next processes one event and reports whether it fits an order.
func (s *search[S, I, O]) next(e event[I, O]) (fits bool, err error) {
	if e.returns {
		return s.ret(e.record)
	}
	return true, s.call(e.record)
}

func (s *search[S, I, O]) call(r *record[I, O]) error {
	slot := s.used.free()
	if slot == maxSlots {
		return errSlots
	}
	s.place(r, slot)
	for i := range s.configs {
		s.configs[i] = s.settled(s.configs[i], only(slot))
		*s.steps--
	}
	return s.spent()
}

// place gives a running call a slot.
func (s *search[S, I, O]) place(r *record[I, O], slot int) {
	for len(s.slots) <= slot {
		s.slots = append(s.slots, nil)
	}
	s.slots[slot] = r
	s.slot[r] = slot
	s.used = s.used.with(slot)
}

// ret keeps the configurations in which r has taken effect, or can do so now. If
// there are none, it returns false and changes nothing.
func (s *search[S, I, O]) ret(r *record[I, O]) (ok bool, err error) {
	slot := s.slot[r]
	var left set[S]
	var spares []config[S] // the configurations in which r could change the state instead
	untilDone := func(c config[S]) (further bool) {
		if c.done.has(slot) {
			left.add(c.returned(slot))
		}
		if c.spare.has(slot) {
			spares = append(spares, c)
		}
		return !c.done.has(slot)
	}
	untilChanged := func(c config[S]) (further bool) {
		if !c.spare.has(slot) {
			left.add(c.returned(slot))
		}
		return c.spare.has(slot)
	}
	if !s.explore(s.configs, untilDone) || !s.explore(spares, untilChanged) {
		return false, errSteps
	}
	if len(left.list) == 0 {
		return false, nil
	}
	s.configs = left.list
	s.slots[slot] = nil
	s.used = s.used.without(only(slot))
	delete(s.slot, r)
	return true, nil
}

// explore visits some configurations and all that can follow from them when running
// calls take effect. It does not continue from a configuration for which visit
// returns false. It returns false if there are too many.
func (s *search[S, I, O]) explore(from []config[S], visit func(config[S]) (further bool)) bool {
	var seen set[S]
	for _, c := range from {
		seen.add(c)
	}
	for i := 0; i < len(seen.list); i++ {
		c := seen.list[i]
		if !visit(c) {
			continue
		}
		for slot := range s.used.without(c.finished()).all {
			if next, ok := s.step(c.state, s.slots[slot]); ok && next != c.state {
				seen.add(s.settled(c.changedBy(slot, next), s.used))
			}
		}
		if s.spent() != nil || len(seen.list) > maxConfigs {
			return false
		}
	}
	return true
}

// settled returns c after marking the running calls in some as done if they are optional, or if they return the right
// output without changing the state.
func (s *search[S, I, O]) settled(c config[S], some slots) config[S] {
	for slot := range some.without(c.done).all {
		r := s.slots[slot]
		if s.open(r) {
			continue // it need not take effect
		}
		if !s.optional[r] {
			if next, ok := s.step(c.state, r); !ok || next != c.state {
				continue
			}
		}
		c.done = c.done.with(slot)
		switch {
		case s.model.isReadOnly(r):
		case s.hasty:
			s.discardedSpare = true
		default:
			c.spare = c.spare.with(slot)
		}
	}
	return c
}

// step returns the state after a call, and whether the call's output is right.
func (s *search[S, I, O]) step(state S, r *record[I, O]) (next S, ok bool) {
	*s.steps--
	next, out := s.model.Step(state, r.in)
	return next, s.open(r) || out == r.out
}

// open reports whether any output of the call is right.
func (s *search[S, I, O]) open(r *record[I, O]) bool { return r.open(s.horizon) || r == s.blank }

func (s *search[S, I, O]) spent() error {
	if *s.steps <= 0 {
		return errSteps
	}
	return nil
}

// A set is a set of configurations that keeps their order.
type set[S comparable] struct {
	list []config[S]
	has  map[config[S]]bool // nil while the list is short
}

// add reports whether c is new.
func (s *set[S]) add(c config[S]) bool {
	const few = 16
	if s.has != nil {
		if s.has[c] = true; len(s.has) == len(s.list) {
			return false
		}
	} else if slices.Contains(s.list, c) {
		return false
	}
	s.list = append(s.list, c)
	if len(s.list) == few {
		s.has = make(map[config[S]]bool)
		for _, other := range s.list {
			s.has[other] = true
		}
	}
	return true
}

// A cut is a point between two events. The calls before a cut can be summarised by the
// configurations that are possible after them.
type cut[S comparable, I any, O comparable] struct {
	next    int // the index of the event after the cut
	begun   int // the number of calls that have begun
	configs []config[S]
	open    []*record[I, O] // by slot, nil for a free slot
}

// cut returns the present state of the search.
func (s *search[S, I, O]) cut(next, begun int) cut[S, I, O] {
	return cut[S, I, O]{next: next, begun: begun, configs: slices.Clone(s.configs), open: slices.Clone(s.slots)}
}

// resume makes a new search continue at a cut.
func (s *search[S, I, O]) resume(c cut[S, I, O]) {
	s.configs = slices.Clone(c.configs)
	for slot, r := range c.open {
		if r != nil {
			s.place(r, slot)
		}
	}
}

// states returns the possible states of the object.
func (c cut[S, I, O]) states() (states []S) {
	for _, p := range c.configs {
		if !slices.Contains(states, p.state) {
			states = append(states, p.state)
		}
	}
	return states
}

// running returns the calls that are open at the cut, in the order in which they began.
func (c cut[S, I, O]) running() (calls []*record[I, O]) {
	for _, r := range c.open {
		if r != nil {
			calls = append(calls, r)
		}
	}
	slices.SortFunc(calls, func(a, b *record[I, O]) int { return int(a.call - b.call) })
	return calls
}
