package electiontest

import (
	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/trace"
)

// The actions of a schedule, besides crashes and restarts.
const (
	requestAction = "request the lock"
	releaseAction = "release the lock"
	electAction   = "start an election"
)

// explore runs a schedule with the actions of the clients. The network may do anything.
func (c *Clients) explore(s *explore.Scheduler) {
	for p := range c.users {
		c.offer(s, p)
	}
	s.Play(c.Net())
}

// offer offers the use of the lock by process p.
func (u *Users) offer(s *explore.Scheduler, p labrpc.NodeID) {
	s.Offer(explore.Option{
		Name: requestAction, Node: p, Rate: 60,
		If: func() bool { return u.state(p) == lockFree },
		Do: func(string) { u.Want(p) },
	})
	s.Offer(explore.Option{
		Name: releaseAction, Node: p, Rate: 20,
		If: func() bool { return u.state(p) == lockHeld },
		Do: func(string) { u.Leave(p) },
	})
}

// explore runs a schedule with the actions of the members. No message to a process that is up is lost or late.
func (g *Group) explore(s *explore.Scheduler) {
	s.Bound = g.Config.Bound
	for p := range g.members {
		p := labrpc.NodeID(p)
		g.offer(s, p)
		offerCrashes(s, p, func() { g.Crash(p) }, func() { g.Restart(p) })
	}
	s.Play(g.Net())
}

// explore runs a schedule with the actions of the processes. No message to a process that is up is lost or late.
func (c *Electorate) explore(s *explore.Scheduler) {
	s.Bound = c.Config.Bound
	for p := range c.electors {
		p := labrpc.NodeID(p)
		s.Offer(explore.Option{Name: electAction, Node: p, Rate: 20, Do: func(string) { c.Elect(p) }})
		offerCrashes(s, p, func() { c.Crash(p) }, func() { c.Restart(p) })
	}
	s.Play(c.Net())
}

func offerCrashes(s *explore.Scheduler, p labrpc.NodeID, crash, restart func()) {
	s.Offer(explore.Option{Name: string(trace.Crash), Node: p, Rate: 10, Do: func(string) { crash() }})
	s.Offer(explore.Option{Name: string(trace.Restart), Node: p, Rate: 30, Down: true, Do: func(string) { restart() }})
}
