package clockstest

import (
	"fmt"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
)

// The actions of a schedule.
const (
	syncAction = "synchronise"
	lookAction = "read the clock"
)

// explore runs the clients according to a schedule. No message takes less than MinDelay.
func (s *Site) explore(x *explore.Scheduler) {
	x.Least = s.Discipline.MinDelay
	x.States = func() [][]explore.State {
		all := make([][]explore.State, max(len(s.clients), int(s.Discipline.Server))+1) // the server has the true time
		for _, c := range s.clients {
			off := c.clock.Now().Sub(s.True()).Round(time.Millisecond)
			bound := "unknown"
			if b := c.clock.Bound(); b < time.Hour {
				bound = fmt.Sprint(b.Round(time.Millisecond))
			}
			all[c.number] = []explore.State{
				{Key: "clock", Value: fmt.Sprintf("%v %s the true time", off.Abs(), direction(off))},
				{Key: "Bound", Value: bound},
			}
		}
		return all
	}
	for _, c := range s.clients {
		node := labrpc.NodeID(c.number)
		x.Offer(explore.Option{Name: syncAction, Node: node, Rate: 100, Do: func(string) { c.Sync() }})
		x.Offer(explore.Option{Name: lookAction, Node: node, Rate: 50, Do: func(string) { s.Look() }})
	}
	x.Play(s.Net())
}
