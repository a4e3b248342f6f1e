package linear

import "slices"

// A level holds the configurations that are possible before an event, in the order in which they are tried.
type level[S comparable] struct {
	set[S]
	depth []int // the number of calls that have taken effect since the last event, by configuration
	tried int   // configurations from which the search has gone on to the next event
	added int   // configurations to which one more call has been added
}

func (l *level[S]) push(c config[S], depth int) bool {
	if !l.add(c) {
		return false
	}
	l.depth = append(l.depth, depth)
	return true
}

// order looks for a valid order of events. It returns the index of the first event that fits none,
// or len(events). It goes back to an earlier event if a later one does not fit.
//
// Just before the return of a call, at most most other calls may take effect. If orders were left
// out for this reason and none was found, complete is false.
func (s *search[S, I, O]) order(events []event[I, O], most int) (fits int, complete bool, err error) {
	levels := make([]level[S], 1, 1+len(events))
	for _, c := range s.configs {
		levels[0].push(c, 0)
	}
	complete = true
	extra := 0 // configurations besides the first one of each level
	for at := 0; ; {
		if at == len(events) {
			return at, true, nil
		}
		if s.spent() != nil || extra > maxConfigs {
			return 0, false, errSteps
		}
		l, e := &levels[at], events[at]
		switch {
		case l.tried < len(l.list):
			c := l.list[l.tried]
			l.tried++
			c, ok, err := s.pass(c, e)
			if err != nil {
				return 0, false, err
			}
			if !ok {
				continue
			}
			if len(levels) == at+1 {
				levels = append(levels, level[S]{})
			}
			if !levels[at+1].push(c, 0) { // it has been tried before
				s.undo(e)
				continue
			}
			at++
			if len(levels[at].list) > 1 {
				extra++
			}
		case e.returns && l.added < len(l.list):
			c, depth := l.list[l.added], l.depth[l.added]
			l.added++
			slot := s.slot[e.record]
			if c.done.has(slot) {
				continue
			}
			others := slices.SortedFunc(s.used.without(c.done).without(only(slot)).all, func(a, b int) int {
				// A call that has begun long ago has probably taken effect, or never will.
				return int(s.slots[b].call - s.slots[a].call)
			})
			for _, other := range others {
				if next, ok := s.step(c.state, s.slots[other]); ok && next != c.state {
					if depth == most {
						complete = false
						break
					}
					if l.push(s.settled(config[S]{next, c.done.with(other)}, s.used), depth+1) {
						extra++
					}
				}
			}
		case at == 0:
			return len(levels) - 1, complete, nil
		default:
			at--
			s.undo(events[at])
		}
	}
}

// pass returns the configuration after an event, in which the call that returns takes effect last. It returns false if
// that is impossible, and then changes nothing.
func (s *search[S, I, O]) pass(c config[S], e event[I, O]) (after config[S], ok bool, err error) {
	*s.steps--
	slot, known := s.slot[e.record]
	if !e.returns {
		if !known {
			slot = s.used.free()
		}
		if slot == maxSlots {
			return c, false, errSlots
		}
		s.place(e.record, slot)
		return s.settled(c, only(slot)), true, nil
	}
	if !c.done.has(slot) {
		next, ok := s.step(c.state, e.record)
		if !ok {
			return c, false, nil
		}
		c = s.settled(config[S]{next, c.done.with(slot)}, s.used)
	}
	c.done = c.done.without(only(slot))
	s.slots[slot] = nil
	s.used = s.used.without(only(slot))
	return c, true, nil
}

// undo goes back to before an event.
func (s *search[S, I, O]) undo(e event[I, O]) {
	slot := s.slot[e.record]
	if e.returns {
		s.place(e.record, slot)
	} else {
		s.slots[slot] = nil
		s.used = s.used.without(only(slot))
	}
}

// run looks for a valid order of events. It returns the index of the first event that fits none, or len(events).
func (s *search[S, I, O]) run(events []event[I, O]) (fits int, err error) {
	fits, _, err = s.order(events, maxSlots)
	return fits, err
}
