package explore

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc"
)

// A Goal is the condition that a hand-written step waits for. Until it holds, requests from Senders to Receivers
// arrive, and so do their replies.
type Goal struct {
	Until     map[int]string `json:"until,omitempty"`  // the state that each node must reach, such as "role leader"
	ForMS     int            `json:"for_ms,omitempty"` // the shortest time to wait, in milliseconds
	Senders   []int          `json:"senders,omitempty"`
	Receivers []int          `json:"receivers,omitempty"`
}

func (g *Goal) String() string {
	var all []string
	for _, node := range slices.Sorted(maps.Keys(g.Until)) {
		all = append(all, fmt.Sprintf("node %d has %s", node, g.Until[node]))
	}
	return strings.Join(all, " and ")
}

// A request identifies requests that are repetitions of each other.
type request struct {
	from, to labrpc.NodeID
	method   string
	content  uint64
}

func requestOf(c *labrpc.Choice) request {
	return request{
		from:    c.From,
		to:      c.To,
		method:  c.Method,
		content: hashOf(c.Payload()),
	}
}

// message returns the next message that arrives before the goal is reached, or nil if there is
// none. If a node has repeated a request, only the latest one arrives. latest holds the number
// of the latest one for each request so far.
func (g *Goal) message(v *View, latest map[request]uint64) *Step {
	var open []*labrpc.Choice
	for _, c := range v.pending {
		from, to := int(c.From), int(c.To)
		if c.Reply {
			from, to = to, from
		}
		if c.Awaited() && slices.Contains(g.Senders, from) && slices.Contains(g.Receivers, to) {
			open = append(open, c)
			if !c.Reply {
				r := requestOf(c)
				latest[r] = max(latest[r], c.Number())
			}
		}
	}
	open = slices.DeleteFunc(open, func(c *labrpc.Choice) bool { return !c.Reply && c.Number() < latest[requestOf(c)] })
	if len(open) == 0 {
		return nil
	}
	s := v.step(slices.MinFunc(open, func(a, b *labrpc.Choice) int { return cmp.Compare(a.Number(), b.Number()) }))
	return &s
}

// reached reports whether all nodes of the goal are up and have reached their states.
func (v *View) reached(g *Goal) bool {
	for node, want := range g.Until {
		if v.s.down[node] || !slices.Contains(v.states(node), want) {
			return false
		}
	}
	return true
}

// states returns the states of a node, such as "role leader".
func (v *View) states(node int) (texts []string) {
	if all := v.s.currentStates(); node >= 0 && node < len(all) {
		for _, state := range all[node] {
			texts = append(texts, state.Key+" "+state.Value)
		}
	}
	return texts
}

const (
	patience = 30 * time.Second      // the longest time that a step written by hand waits
	look     = 10 * time.Millisecond // a node may reach its state without a message

	// delay is the delay of messages before a goal is reached, and after the schedule. Without it, nodes that send
	// without a pause would stop the clock.
	delay = time.Millisecond
)

// byHand returns the choice of a step that was written by hand, or nil and the time until which
// it waits. done means that the next step can follow.
func (s *Script) byHand(v *View, step *Step) (found *Step, until time.Duration, done bool) {
	until = v.Now + look
	deadline := s.since + patience
	if step.Kind == Pause {
		// It happens when a goroutine reaches the place.
	} else if step.Kind != Wait {
		if found = v.find(step); found != nil {
			found.Kind, found.Arg = step.Kind, step.Arg
			return found, 0, true
		}
	} else {
		g := cmp.Or(step.Goal, new(Goal))
		shortest := time.Duration(g.ForMS) * time.Millisecond
		if v.Now >= s.since+shortest && v.reached(g) {
			return nil, 0, true
		}
		deadline += shortest
		if s.latest == nil {
			s.latest = make(map[request]uint64)
		}
		if found = g.message(v, s.latest); found != nil {
			until = min(until, found.choice.At+delay)
		}
	}
	switch {
	case v.Now >= deadline:
		s.Misfit = fmt.Sprintf("The schedule does not fit this program. "+
			"Step %d was not possible within %v: %v. %s.",
			s.next+1, patience, step, v.instead(step))
		delivered := slices.ContainsFunc(v.s.steps, func(taken Step) bool { return taken.Kind == Deliver })
		if s.next == 0 || !delivered {
			s.Misfit += " The program may be unfinished, so make sure it passes this part's tests first."
		}
		return nil, 0, false
	case until > v.Now:
		return nil, until, false
	}
	return found, 0, false
}

// instead describes what was possible instead of a step that was written by hand.
func (v *View) instead(step *Step) string {
	var there []string
	if step.Kind == Wait {
		for _, node := range slices.Sorted(maps.Keys(step.Until)) {
			state := "has " + cmp.Or(strings.Join(v.states(node), ", "), "not reported any state")
			if v.s.down[node] {
				state = "is down"
			}
			there = append(there, fmt.Sprintf("node %d %s", node, state))
		}
		return "Instead, " + strings.Join(there, "; ")
	}
	for _, c := range v.Choices() {
		alternative := c.To == step.To && (c.Kind == Act) == (step.Kind == Act)
		if text := c.String(); alternative && !slices.Contains(there, text) {
			there = append(there, text)
		}
	}
	if there == nil {
		return fmt.Sprintf("No step of this kind was possible at node %d", step.To)
	}
	return "The possible steps were: " + strings.Join(there, ", ")
}
