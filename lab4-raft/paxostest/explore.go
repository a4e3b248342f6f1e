package paxostest

import (
	"fmt"
	"math/rand/v2"
	"strconv"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/trace"
)

// The actions of a schedule, besides crashes and restarts.
const (
	proposeAction = "propose"
	killAction    = "kill"
)

// explore runs the proposers and acceptors according to a schedule. The network may do
// anything, and any node may crash.
func (s *Synod) explore(x *explore.Scheduler) {
	for i := range s.up {
		p := labrpc.NodeID(i)
		x.Offer(explore.Option{Name: string(trace.Crash), Node: p, Rate: 5, Do: func(string) { s.Crash(p) }})
		x.Offer(explore.Option{Name: string(trace.Restart), Node: p, Rate: 60, Down: true, Do: func(string) {
			s.Restart(p)
		}})
	}
	for i := range s.proposers {
		p, next := labrpc.NodeID(i), 0
		x.Offer(explore.Option{Name: proposeAction, Node: p, Rate: 60,
			If: func() bool { return s.idle(p) },
			Arg: func(*rand.Rand) string {
				next++
				return strconv.Quote(fmt.Sprintf("%c%d", 'a'+p, next))
			},
			Do: func(arg string) {
				value, _ := strconv.Unquote(arg) // of Arg
				s.Propose(p, value)
			}})
		// Not at random, because killed proposers do nothing.
		x.Offer(explore.Option{Name: killAction, Node: p, Do: func(string) {
			s.Kill(p)
			s.waitUntilIdle(p)
		}})
	}
	x.Play(s.Net())
}

// idle reports whether no Propose of a proposer is in progress.
func (s *Synod) idle(p labrpc.NodeID) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.proposals[p] == nil || s.proposals[p].done
}
