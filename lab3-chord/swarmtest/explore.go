package swarmtest

import (
	"slices"
	"sync"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/trace"
)

// The actions of a schedule, besides crashes and restarts.
const (
	announceAction = "announce itself"
	ownAction      = "own the torrent"
)

// explore runs a swarm according to a schedule. Peers and the tracker crash at any time. The
// peers do not restart, because they need not recognise a neighbour that has fewer chunks.
func (s *Swarm) explore(x *explore.Scheduler) {
	x.Bound = s.crowd.Link.Delay.Max
	x.Once = true
	s.isBrief = !x.Watch
	s.AtEnd(s.End)
	s.Join(s.crowd.Late...)
	x.Offer(explore.Option{
		Name: string(trace.Crash), Node: s.Options.Tracker, Rate: 5,
		Do: func(string) { s.CrashTracker() },
	})
	x.Offer(explore.Option{
		Name: string(trace.Restart), Node: s.Options.Tracker, Rate: 60, Down: true,
		Do: func(string) { s.RestartTracker() },
	})
	for _, p := range s.all() {
		x.Offer(explore.Option{Name: string(trace.Crash), Node: p, Rate: 2, Do: func(string) { s.Crash(p) }})
	}
	x.Play(s.Net())
	for p := range s.peers {
		s.expectChunks(p)
	}
}

// explore runs nodes without a tracker according to a schedule. They announce themselves at
// the same time, and the torrent gets new owners.
func (m *Meeting) explore(s *explore.Scheduler) {
	torrent := chordapi.InfoHash{0xf1}
	s.Bound = meetingDelay
	s.Once = true
	m.AtEnd(m.End)
	m.InCharge(torrent, 0)
	x := peertest.NewTurns(s, nil)
	var mu sync.Mutex // protects the variables below
	owner := 0
	down := make([]bool, len(m.finders))
	// By owner: when peers last announced themselves there.
	known := make([]map[labrpc.NodeID]time.Duration, len(m.finders))
	for p := range known {
		known[p] = make(map[labrpc.NodeID]time.Duration)
	}
	for p := range m.finders {
		p := labrpc.NodeID(p)
		x.Together(explore.Option{Name: announceAction, Node: p, Rate: 60, Do: func(string) {
			began := m.Now()
			mu.Lock()
			at, dead := known[owner], down[owner]
			var before []labrpc.NodeID
			for other, last := range at {
				if other != p && began-last < m.Options.Forget-time.Second {
					before = append(before, other)
				}
			}
			slices.Sort(before)
			mu.Unlock()
			if dead {
				m.ExpectNobody(torrent, p)
				return
			}
			peers := m.announce(torrent, p)
			for _, other := range before {
				if !slices.Contains(peers, other) {
					m.Failf(PeersAreFound,
						"Announce on node %d returned the peers %v, leaving out node %d, which had already announced itself",
						p, about.Value(p, "Announce returned", peers), other)
				}
			}
			mu.Lock()
			defer mu.Unlock()
			at[p] = began
		}})
		x.OnlyOne(explore.Option{Name: ownAction, Node: p, Rate: 5, Do: func(string) {
			m.InCharge(torrent, p)
			mu.Lock()
			defer mu.Unlock()
			owner = int(p)
		}}, peertest.Always)
		x.OnlyOne(explore.Option{Name: string(trace.Crash), Node: p, Rate: 2, Do: func(string) {
			// A node that restarts knows no peers.
			m.Net().Crash(p)
			mu.Lock()
			defer mu.Unlock()
			down[p] = true
		}}, peertest.Always)
	}
	s.Play(m.Net())
}
