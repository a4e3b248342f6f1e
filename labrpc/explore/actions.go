package explore

import (
	"slices"
	"time"
)

// A schedule with [Scheduler.OnlyActions] leaves the messages to the network, so it is shortened by leaving out actions.

const (
	mostActions = 150 // of a schedule that is worth shortening
	otherSeeds  = 3   // that are tried besides the run's own, because elections and delays depend on the seed
	confirmed   = 2   // repetitions of the result; its runs are long, and depend only on the seed
)

// fewestActions returns a part of the actions that violates the rule, if it finds one. It tries no other actions.
func (s *Search) fewestActions(steps []Step, seed uint64) Short {
	s.Budget += s.Budget / 2 // most events are heartbeats, which take less time than a step
	c, found := s.failingRounds(steps, seed)
	if !found {
		return Short{Steps: steps, Seed: seed, Repeated: 1}
	}
	keep := func(steps []Step) bool {
		if len(steps) == 0 || s.Budget <= 0 || s.Over != nil && s.Over() {
			return false
		}
		t := s.try(Replay(steps), c.Seed)
		if c.fails(t) {
			c.Steps = t.Steps
		}
		return c.fails(t)
	}
	if sooner, isSooner := withShortPauses(actionsIn(c.Steps)); isSooner {
		keep(sooner) // first, because a long wait makes every run costly
	}
	for size := max(1, len(c.Steps)/4); size > 0; size /= 2 {
		for end := len(actionsIn(c.Steps)); end > 0; end = min(end-size, len(actionsIn(c.Steps))) {
			keep(slices.Delete(actionsIn(c.Steps), max(0, end-size), end))
		}
	}
	if sooner, isSooner := withShortPauses(actionsIn(c.Steps)); isSooner {
		keep(sooner)
	}
	for ; c.Repeated < confirmed; c.Repeated++ {
		if c.fails(s.try(Replay(c.Steps), c.Seed)) {
			c.Failed++
		}
	}
	return c
}

// failingRounds looks for the last rounds of a script that fail on new nodes, or else tries the whole script. It leaves
// half of the budget for removing their actions.
func (s *Search) failingRounds(steps []Step, seed uint64) (c Short, found bool) {
	candidates := endingsOf(steps)
	whole := slices.DeleteFunc(slices.Clone(steps), isRound)
	if last := len(candidates) - 1; last < 0 || len(candidates[last]) < len(whole) {
		candidates = append(candidates, whole)
	}
	least := s.Budget / 2
	for _, candidate := range candidates {
		for n := range uint64(1 + otherSeeds) {
			if len(candidate) > mostActions || s.Budget < least || s.Over != nil && s.Over() {
				break
			}
			c = Short{Seed: seed + n, rule: s.Rule, after: true}
			if t := s.try(Replay(actionsIn(candidate)), c.Seed); c.fails(t) {
				c.Steps = t.Steps
				return c, true
			}
		}
	}
	return c, false
}

// actionsIn returns a copy of some steps without the waits. After a schedule, the test waits by itself.
func actionsIn(steps []Step) []Step {
	return slices.DeleteFunc(slices.Clone(steps), func(s Step) bool { return s.Kind != Act })
}

// longestIdle is the pause to which withShortPauses shortens longer ones. It leaves time for an election.
const longestIdle = 2 * time.Second

// withShortPauses shortens the long pauses between steps in place, and reports whether there were any.
func withShortPauses(steps []Step) (_ []Step, isSooner bool) {
	var saved, previous time.Duration
	for i := range steps {
		saved += max(0, steps[i].At-previous-longestIdle)
		previous = steps[i].At
		steps[i].At -= saved
	}
	return steps, saved > 0
}
