package clockstest

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
)

// The actions of a schedule. Messages need no network: a process receives them when the schedule says so.
const (
	eventAction   = "event"
	sendAction    = "send a message"
	receiveAction = "receive"
	beginAction   = "begin again with new clocks"
)

// A posted message has been sent by a process, and any other one can receive it.
type posted[S any] struct {
	Message[S]
	from int
}

// String returns a text such as "message 2 from process 1".
func (m posted[S]) String() string {
	return fmt.Sprintf("message %d from process %d", m.Number, m.from)
}

// explore runs the processes according to a schedule.
func (c *Cast[S]) explore(s *explore.Scheduler) {
	for p := range c.envs {
		node := labrpc.NodeID(p)
		s.Offer(explore.Option{Name: eventAction, Node: node, Rate: 100, Do: func(string) { c.tick(p) }})
		s.Offer(explore.Option{Name: sendAction, Node: node, Rate: 100, Do: func(string) { c.send(p) }})
		s.Offer(explore.Option{
			Name: receiveAction, Node: node, Rate: 200,
			If: func() bool { return c.canReceive(p) },
			Arg: func(r *rand.Rand) string {
				if all := c.postedTo(p); len(all) > 0 {
					return all[r.IntN(len(all))].String()
				}
				return ""
			},
			Do: func(arg string) {
				for _, m := range c.postedTo(p) {
					if m.String() == arg {
						c.receive(p, m.Message)
						return
					}
				}
			},
		})
	}
	s.Offer(explore.Option{Name: beginAction, Do: func(string) { c.Begin() }}) // only tests do this
	s.Play(c.Net())
	c.Frozen()
}

// canReceive reports whether [Cast.postedTo] has any messages. The scheduler asks before every step.
func (c *Cast[S]) canReceive(process int) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.ContainsFunc(c.posted, func(m posted[S]) bool { return m.from != process })
}

// postedTo returns the messages that a process can receive: those of the others.
func (c *Cast[S]) postedTo(process int) (all []posted[S]) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, m := range c.posted {
		if m.from != process {
			all = append(all, m)
		}
	}
	return all
}

// receives records that a process receives a message. c.mu must be held.
func (c *Cast[S]) receives(process int, number int64) {
	for _, m := range slices.Backward(c.posted) {
		if m.Number == number {
			c.acted(receiveAction, process, m.String())
			return
		}
	}
}

// acted records an action of the test, so that a schedule can repeat it.
func (c *Cast[S]) acted(action string, process int, arg string) {
	c.Acted(action, labrpc.NodeID(process), arg)
}
