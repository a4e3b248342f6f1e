package explore

import (
	"slices"

	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// Messages that arrive after the end of a schedule aren't steps, so Shrink can't remove them. This file removes them in
// other ways. The result is always an ordinary schedule, after which all messages arrive: a test may rely on that, so
// withholding them could make a correct program fail.

// An aftermath is what happened between the end of a schedule and the violation of a safety rule.
type aftermath struct {
	Steps   []Step `json:"steps,omitempty"`   // the arrivals and the test's actions
	Backlog []Step `json:"backlog,omitempty"` // the messages that were in flight at the end, if they can be lost
}

// afterPlay is the argument of a restart that the test doesn't offer, but performs itself after Play.
const afterPlay = "as after Play"

// aftermathOf returns the aftermath of a run that failed after the end of its schedule.
func aftermathOf(o Outcome) (a aftermath) {
	if o.Since == nil {
		return a
	}
	s := o.Steps[len(o.Steps)-1].end.scheduler
	a.Steps = o.Since(s.ended.events, s.ended.at)
	for i, step := range a.Steps {
		if step.Kind == Act && step.Method == string(trace.Restart) && s.options[step.offer()] == nil {
			a.Steps[i].Arg = afterPlay
		}
	}
	if s.mayLose() {
		a.Backlog = slices.DeleteFunc(slices.Clone(s.choices), func(c Step) bool { return c.Kind == Act })
	}
	return a
}

// offerRestarts offers the restarts that [Search.extend] has moved into a script.
func (s *Scheduler) offerRestarts(script []Step, net *labrpc.Network) {
	for _, step := range script {
		if step.Method == string(trace.Restart) && step.Arg == afterPlay && s.options[step.offer()] == nil {
			node := labrpc.NodeID(step.To)
			s.Offer(Option{Name: step.Method, Node: node, Down: true, Do: func(string) { net.Restart(node) }})
		}
	}
}

// aftermath repeats a schedule and returns its aftermath, which is empty unless a safety rule breaks after the end.
func (s *Search) aftermath(c Short) aftermath {
	if !c.after || s.Liveness && c.rule == s.Rule {
		return aftermath{}
	}
	return s.run(Replay(c.Steps), c.Seed, true).Aftermath
}

// extend appends the aftermath to a schedule, provided that the rule then breaks before the schedule ends.
func (s *Search) extend(c Short) Short {
	later := s.aftermath(c).Steps
	if len(later) == 0 || len(later) >= endless {
		return c
	}
	if t := s.try(Replay(slices.Concat(c.Steps, later)), c.Seed); c.fails(t) && !t.After {
		c.Steps, c.after = t.Steps, false
	}
	return c
}

// dropBacklog ends a schedule by dropping the messages in flight that the failure doesn't need. It is for failures that
// depend on the test's code after Play, so that extend can't move them into the schedule.
func (s *Search) dropBacklog(c Short, budget int) Short {
	least := s.Budget - budget
	tidy := c
	for groups := [][]Step{s.aftermath(c).Backlog}; len(groups) > 0 && s.Budget > least; groups = groups[1:] {
		drops := groups[0]
		if len(drops) == 0 || s.Over != nil && s.Over() {
			break
		}
		for i := range drops {
			drops[i].Kind, drops[i].At = Drop, tidy.Steps[len(tidy.Steps)-1].At
		}
		if t := s.try(Replay(slices.Concat(tidy.Steps, drops)), c.Seed); c.fails(t) {
			tidy.Steps = t.Steps
		} else if half := len(drops) / 2; half > 0 {
			groups = append(groups, drops[:half], drops[half:])
		}
	}
	if slices.Equal(tidy.Steps, c.Steps) {
		return c
	}
	if s.repeat(&tidy); tidy.Failed < tidy.Repeated {
		return c
	}
	return tidy
}
