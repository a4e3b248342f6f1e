package linear

import "slices"

// A level holds the configurations that are possible before an event, in the order in which they are tried.
type level[S comparable] struct {
	set[S]
	paths []path // by configuration
	tried int    // configurations from which the search has gone on to the next event
	added int    // configurations to which one more call has been added
}

// A path describes how the search has reached a configuration since the last event.
type path struct {
	depth int32 // the number of calls that have taken effect

	// detour means that the returning call was already a spare earlier on the path. The search has gone on to the next
	// event from there, so it only remains to try the call as a change.
	detour bool
}

func (l *level[S]) push(c config[S], p path) bool {
	if !l.add(c) {
		return false
	}
	l.paths = append(l.paths, p)
	return true
}

// order looks for a valid order of events. It returns the index of the first event that fits none,
// or len(events). It goes back to an earlier event if a later one does not fit.
//
// Just before the return of a call, at most most other calls may take effect. If orders were left
// out for this reason and none was found, complete is false.
func (s *search[S, I, O]) order(events []event[I, O], most int) (fits int, complete bool, err error) {
	levels := make([]level[S], 1, 1+len(events))
	// Most levels have only one configuration, so its memory is allocated for all of them at once.
	firstConfigs, firstPaths := make([]config[S], len(events)), make([]path, len(events))
	for _, c := range s.configs {
		levels[0].push(c, path{})
	}
	complete = true
	extra := 0 // configurations besides the first one of each level
	var others []int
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
			c, p := l.list[l.tried], l.paths[l.tried]
			l.tried++
			if p.detour {
				continue
			}
			c, ok, err := s.pass(c, e)
			if err != nil {
				return 0, false, err
			}
			if !ok {
				continue
			}
			if len(levels) == at+1 {
				first := set[S]{list: firstConfigs[at : at : at+1]}
				levels = append(levels, level[S]{set: first, paths: firstPaths[at : at : at+1]})
			}
			if !levels[at+1].push(c, path{}) { // it has been tried before
				s.undo(e)
				continue
			}
			at++
			if len(levels[at].list) > 1 {
				extra++
			}
		case e.returns && l.added < len(l.list):
			c, depth := l.list[l.added], l.paths[l.added].depth
			l.added++
			slot := s.slot[e.record]
			if c.finished().has(slot) {
				continue
			}
			isSpare := c.spare.has(slot)
			if isSpare {
				next, ok := s.step(c.state, e.record)
				if ok && next != c.state && l.push(s.settled(c.changedBy(slot, next), s.used), path{depth: depth}) {
					extra++
				}
			}
			others = slices.AppendSeq(others[:0], s.used.without(c.finished()).without(only(slot)).all)
			slices.SortFunc(others, func(a, b int) int {
				// A call that has begun long ago has probably taken effect, or never will.
				return int(s.slots[b].call - s.slots[a].call)
			})
			for _, other := range others {
				if next, ok := s.step(c.state, s.slots[other]); ok && next != c.state {
					if int(depth) == most {
						complete = false
						break
					}
					if l.push(s.settled(c.changedBy(other, next), s.used), path{depth + 1, isSpare}) {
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
		c = s.settled(c.changedBy(slot, next), s.used)
	}
	s.slots[slot] = nil
	s.used = s.used.without(only(slot))
	return c.returned(slot), true, nil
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
