package explore

import (
	"time"

	"distlabs/labrpc"
)

// A Script is a strategy that repeats steps at their times, and then ends. It skips
// steps that are not possible. It waits for those that were written by hand, and ends if
// one of them does not become possible.
type Script struct {
	Steps []Step
	// Settle is how long the run continues after the last step. It gives violations time to appear.
	Settle time.Duration
	// Patience is how long steps wait in total for messages that have not been sent by their time.
	// The later steps are delayed by the same time.
	Patience time.Duration
	// MostSkipped is the number of impossible steps after which the run ends, or 0 if it does not.
	MostSkipped int
	// UntilNew continues the run after the steps until there is a new choice, for at most
	// a second.
	UntilNew bool
	// Misfit is the reason why a step that was written by hand did not become possible, or
	// "".
	Misfit string

	next    int
	skipped int           // the number of impossible steps so far
	delay   time.Duration // the delay of the next steps, because earlier ones have waited
	since   time.Duration // when the last step that was written by hand had ended
	last    uint64        // the newest message when the last step had been taken

	latest map[request]uint64 // see Goal.message
	paused map[int]bool       // the pauses that have happened, by the index of their step
}

// late is how much later than in the first run a message may be sent.
const late = 20 * time.Microsecond

// Next implements [Strategy].
func (s *Script) Next(v *View) (*Step, time.Duration) {
	for ; s.next < len(s.Steps); s.next++ {
		step := &s.Steps[s.next]
		if s.paused[s.next] {
			continue
		}
		if step.At == Soon {
			found, until, done := s.byHand(v, step)
			if !done {
				return found, until
			}
			if s.since = v.Now; found != nil {
				s.next++
				return found, 0
			}
			continue
		}
		if step.Kind == Wait && s.next+1 < len(s.Steps) && s.Steps[s.next+1].At != Soon {
			continue // the next step is later
		}
		at := step.At + s.delay
		if v.Now < at {
			return nil, at
		}
		if step.Kind == Wait {
			continue
		}
		found, until := v.find(step), at+late
		if step.Kind != Act && step.Kind != Pause {
			until = max(until, at+s.Patience)
		} else if o := v.s.options[step.offer()]; o != nil {
			until = max(until, at+o.Patience)
		}
		if found == nil && v.Now < until {
			return nil, until
		}
		if waited := v.Now - at; waited > late {
			s.Patience -= waited
			s.delay += waited
		}
		if found != nil {
			s.next++
			found.Kind, found.Arg = step.Kind, step.Arg
			return found, 0
		}
		if s.skipped++; s.skipped == s.MostSkipped {
			return nil, 0
		}
	}
	end := s.Settle + s.since
	if n := len(s.Steps); n > 0 && s.Steps[n-1].At != Soon {
		end = s.Settle + s.Steps[n-1].At + s.delay
	}
	if s.UntilNew {
		newest := v.newest()
		if s.last == 0 {
			s.last = newest + 1
		}
		if newest < s.last {
			end += time.Second
		}
	}
	return nil, end
}

// newest returns the number of the newest message, or 0 if there is none.
func (v *View) newest() (number uint64) {
	for _, c := range v.pending {
		if c.Act != labrpc.Command {
			number = max(number, c.Number())
		}
	}
	return number
}

// find returns the choice that is most similar to a step of another run, or nil. A
// message must match in link and method. One with the same content is better, and
// one of the same call is best. Of equal ones, find returns the oldest. But if the content of a
// recorded message has changed, it is the newest: older ones are often of an earlier term.
func (v *View) find(step *Step) *Step {
	var found Step
	best := 0
	for _, c := range v.pending {
		if int(c.To) != step.To || c.Method != step.Method || (c.Act == labrpc.Command) != (step.Kind == Act) {
			continue
		}
		s := v.step(c)
		if s.From != step.From || s.Reply != step.Reply {
			continue
		}
		if s.Kind == Act && v.s.options[s.offer()].crasher != nil && step.Arg != "" && step.pointNumber() == 0 {
			continue // a hand-written crash point with an invalid number
		}
		similar := 1
		if s.Kind != Act && s.content() == step.Hash {
			similar = 2
			if s.Call == step.Call {
				similar = 3
			}
		}
		newest := similar == 1 && step.Hash != 0
		if similar > best || similar == best && (c.Number() > found.choice.Number()) == newest {
			found, best = s, similar
		}
	}
	if best == 0 {
		return nil
	}
	return &found
}
