package chordtest

import (
	"fmt"
	"math/rand/v2"
	"strconv"

	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
	"distlabs/labrpc/explore"
)

// explore runs the nodes of a tree according to a schedule. Only node 0 is in the tree at
// first. Fewer than K others join, so that one of the K closest nodes always has a value.
func (g *Grove) explore(s *explore.Scheduler) {
	s.Bound = 2 * tableDelay
	s.Once = true
	g.AtEnd(g.End)
	x := peertest.NewTurns(s, nil)
	g.Start(0)
	members := 1
	g.isBrief = !s.Watch
	for p := range g.holders {
		p := labrpc.NodeID(p)
		anyMember := func(r *rand.Rand) string {
			known := labrpc.NodeID(r.IntN(len(g.holders)))
			for !g.up(known) {
				known = (known + 1) % labrpc.NodeID(len(g.holders))
			}
			return fmt.Sprint(known)
		}
		join := func(arg string) {
			if known, _ := strconv.Atoi(arg); g.up(labrpc.NodeID(known)) { // of Arg
				members++
				g.Join(p, labrpc.NodeID(known))
			}
		}
		put := func(arg string) {
			key, value := itemOf(arg)
			g.Put(p, key, value)
		}
		get := func(arg string) {
			key, _ := itemOf(arg)
			g.Expect(FoundFromAnywhere, p, key)
		}
		mayJoin := func() bool { return !g.up(p) && members < g.o.k() }
		mayUse := func() bool { return g.up(p) && members > 1 }
		x.OnlyOne(explore.Option{Name: joinAction, Node: p, Rate: 10, Arg: anyMember, Do: join}, mayJoin)
		x.OnlyOne(explore.Option{Name: putAction, Node: p, Rate: 40, Arg: anyItem, Do: put}, mayUse)
		x.OnlyOne(explore.Option{Name: getAction, Node: p, Rate: 40, Arg: anyKey, Do: get}, mayUse)
	}
	s.Play(g.Net())
}
