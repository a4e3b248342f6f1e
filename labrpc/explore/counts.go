package explore

import "distlabs/labrpc/internal/tried"

func init() {
	tried.By = func(scheduler any) tried.Counts { return scheduler.(*Scheduler).counts() }
}

// counts counts the steps of the run, including the actions that were offered but not taken.
func (s *Scheduler) counts() (c tried.Counts) {
	for o := range s.options {
		c.AddAction(o.name, int(o.node), 0)
	}
	for _, step := range s.steps {
		switch step.Kind {
		case Act:
			c.AddAction(step.Method, step.To, 1)
		case Drop:
			c.Dropped++
		case Duplicate:
			c.Duplicated++
		}
	}
	c.Delivered = s.delivered
	return c
}
