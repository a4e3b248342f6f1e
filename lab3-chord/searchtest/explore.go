package searchtest

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"

	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/trace"
)

// The actions of a schedule, besides crashes and restarts.
const (
	searchAction = "search for"
	leaveAction  = "leave"
)

// explore begins a schedule with nodes that share files. No action is possible until
// prepare has returned.
func (w *SearchWorld) explore(s *explore.Scheduler, prepare func()) *peertest.Turns {
	s.Bound = hop
	w.isBrief = !s.Watch
	w.AtEnd(w.End)
	return peertest.NewTurns(s, prepare)
}

// searches returns the searches of a node for a word in the name of any file.
func (w *SearchWorld) searches(m labrpc.NodeID, search func(query string)) explore.Option {
	return explore.Option{
		Name: searchAction, Node: m, Rate: 100,
		Arg: func(r *rand.Rand) string {
			words := []string{"mp3"}
			for _, share := range w.shares {
				for _, file := range share.Files() {
					words = append(words, strings.Fields(file.Name)...)
				}
			}
			return strconv.Quote(words[r.IntN(len(words))])
		},
		Do: func(arg string) {
			query, _ := strconv.Unquote(arg) // of Arg
			search(query)
		},
	}
}

// explore runs an index and its peers according to a schedule. After each change, there is
// as much time as in the tests until the index is correct again.
func (h *Hub) explore(s *explore.Scheduler) {
	x := h.SearchWorld.explore(s, func() { h.Sleep(3 * hop) })
	s.Once = true // a registration that arrives again after the peer has left would be valid
	crash, restart := string(trace.Crash), string(trace.Restart)
	x.OnlyOne(explore.Option{Name: crash, Rate: 10, Do: func(string) { h.Crash(h.Options.Index) }}, peertest.Always)
	x.OnlyOne(explore.Option{Name: restart, Rate: 60, Down: true, Do: func(string) {
		h.Restart(h.Options.Index)
		h.WaitForPeriod()
	}}, peertest.Always)
	for p := labrpc.NodeID(1); int(p) < len(h.sharers); p++ {
		x.Together(h.searches(p, func(query string) {
			if h.Net().Up(h.Options.Index) {
				h.Search(p, query)
			} else {
				h.SearchInVain(p, query)
			}
		}))
		x.OnlyOne(explore.Option{Name: leaveAction, Node: p, Rate: 30, IsFault: true, Do: func(string) {
			h.waitUntilRegistered(p)
			h.Leave(p)
		}}, func() bool { return !h.left[p] })
		x.OnlyOne(explore.Option{Name: crash, Node: p, Rate: 5, Do: func(string) {
			h.Crash(p)
			h.WaitForExpiry()
		}}, peertest.Always)
		x.OnlyOne(explore.Option{Name: restart, Node: p, Rate: 60, Down: true, Do: func(string) {
			h.Restart(p)
			h.Sleep(3 * hop)
		}}, peertest.Always)
	}
	s.Play(h.Net())
}

// waitUntilRegistered waits while a registration of a peer is in flight. It could arrive
// after a message that is sent now.
func (h *Hub) waitUntilRegistered(p labrpc.NodeID) {
	for {
		c := h.Past.Sent("Index.Register").From(int(p)).Last()
		if c == nil || h.Now() > c.At+2*hop { // it arrives after a hop, or a little later
			return
		}
		h.Sleep(hop)
	}
}

// explore runs servents according to a schedule. They search at the same time, and messages
// arrive in any order and also twice.
func (o *Overlay) explore(s *explore.Scheduler) {
	x := o.SearchWorld.explore(s, o.link)
	for m := range o.servents {
		m := labrpc.NodeID(m)
		x.Together(o.searches(m, func(query string) { o.Search(m, query) }))
	}
	s.Play(o.Net())
}

// explore runs supernodes and ordinary nodes according to a schedule. At most one supernode
// is down at a time, so that each ordinary node can find another one.
func (n *Tiers) explore(s *explore.Scheduler) {
	x := n.SearchWorld.explore(s, func() { n.Sleep(3 * hop) })
	s.Once = true
	for m := range n.nodes {
		m := labrpc.NodeID(m)
		if n.nodes[m] != nil {
			x.OnlyOne(n.searches(m, func(query string) { n.Search(m, query) }), peertest.Always)
			continue
		}
		crash := func(string) {
			n.Crash(m)
			n.WaitForPeriod()
		}
		mayCrash := func() bool {
			down := func(p labrpc.NodeID) bool { return s.Down(int(p)) }
			return len(n.Graph[m]) > 0 && !slices.ContainsFunc(n.Graph[m], down)
		}
		restart := func(string) { n.Restart(m) }
		x.OnlyOne(explore.Option{Name: string(trace.Crash), Node: m, Rate: 10, Do: crash}, mayCrash)
		x.OnlyOne(explore.Option{Name: string(trace.Restart), Node: m, Rate: 60, Down: true, Do: restart},
			peertest.Always)
	}
	s.Play(n.Net())
}
