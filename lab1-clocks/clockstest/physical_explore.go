package clockstest

import (
	"fmt"
	"sync"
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
	s.readings = &readings{byClient: make(map[int][]time.Duration)}
	for _, c := range s.clients {
		node := labrpc.NodeID(c.number)
		synchronise, look := func() { c.Sync() }, s.Look
		if x.Unchecked { // a failed check would end the run
			synchronise, look = func() { c.clock.Sync() }, func() {}
		}
		x.Offer(explore.Option{Name: syncAction, Node: node, Rate: 100, Do: func(string) { synchronise() }})
		x.Offer(explore.Option{Name: lookAction, Node: node, Rate: 50, Do: func(string) {
			if x.Watch {
				s.readings.add(c.number, c.clock.Now().Sub(s.Net().Epoch()))
			}
			look()
		}})
	}
	x.Play(s.Net())
}

// readings holds the times that the action "read the clock" has read, measured from the start of the true time.
type readings struct {
	mu       sync.Mutex
	byClient map[int][]time.Duration
}

func (r *readings) add(client int, shown time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.byClient[client] = append(r.byClient[client], shown)
}

// states returns the first and the last reading of a client, and their difference.
func (r *readings) states(client int) []explore.State {
	r.mu.Lock()
	defer r.mu.Unlock()
	seconds := func(d time.Duration) string { return fmt.Sprintf("%.2f s", d.Seconds()) }
	first, last, difference := "none", "none", "none"
	if all := r.byClient[client]; len(all) > 0 {
		begin, end := all[0], all[len(all)-1]
		first = seconds(begin)
		last = seconds(end)
		difference = seconds(end - begin)
	}
	return []explore.State{
		{Key: "first reading", Value: first, Known: true},
		{Key: "last reading", Value: last, Known: true},
		{Key: "difference", Value: difference, Known: true},
	}
}
