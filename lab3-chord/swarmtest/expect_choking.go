package swarmtest

import (
	"fmt"
	"slices"
	"time"

	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// ExpectUnchoked waits for d, and fails the test with rule unless p has unchoked these
// scripted peers all the time. A peer that has just lost the optimistic slot may have to
// wait for the next decision.
func (s *Swarm) ExpectUnchoked(rule string, p labrpc.NodeID, d time.Duration, players ...labrpc.NodeID) {
	before := make(map[labrpc.NodeID]time.Duration)
	for _, other := range players {
		before[other] = s.Play(other).unchokedFor(p)
	}
	s.Sleep(d)
	for _, other := range players {
		if open := s.Play(other).unchokedFor(p) - before[other]; open < d-s.Options.Choke-grace {
			s.Failf(rule, "peer %d had peer %d unchoked for only %s out of %s, although that peer is one of its %d "+
				"fastest interested neighbours",
				p, other, about.Value(other, "unchoked for", peertest.Seconds(open)), peertest.Seconds(d),
				s.Options.Slots)
		}
	}
}

// ExpectKeepsSlots calls during, and fails the test with rule if p chokes one of these
// scripted peers in the meantime, unless it unchokes that one again immediately.
func (s *Swarm) ExpectKeepsSlots(rule string, p labrpc.NodeID, players []labrpc.NodeID, during func()) {
	begin := s.Now()
	before := make(map[labrpc.NodeID]time.Duration)
	for _, other := range players {
		before[other] = s.Play(other).unchokedFor(p)
	}
	during()
	d := s.Now() - begin
	for _, other := range players {
		if choked := d - (s.Play(other).unchokedFor(p) - before[other]); choked > 2*time.Second {
			s.Failf(rule, "peer %d had peer %d choked for %s out of %s, although no other neighbour could take its slot",
				p, other, peertest.Seconds(choked), peertest.Seconds(d))
		}
	}
}

// ExpectChokesInOrder observes a seed with one more interested neighbour than slots. It
// chokes one of them, and the message takes a second. In the meantime another one loses
// its interest, and the first one gets its slot. The Unchoke must not overtake the Choke.
func (s *Swarm) ExpectChokesInOrder(seed labrpc.NodeID, players ...labrpc.NodeID) {
	s.Sleep(s.Options.Choke / 2)
	s.Net().SetLinks(labrpc.Link{Delay: labrpc.Fixed(time.Second)})
	before := s.Past.Requests.Latest()
	choke := func() *trace.Call { return s.Past.Requests.Calls(before).Of("Torrent.Choke").From(int(seed)).First() }
	what := fmt.Sprintf("a Choke from peer %d, a seed with %d interested neighbours,", seed, len(players))
	s.WaitFor(SeedsTakeTurns, what, 2*s.Options.Choke, func() bool { return choke() != nil })
	s.Net().SetLinks(s.crowd.Link)
	first := choke()
	choked := labrpc.NodeID(first.To)
	i := slices.IndexFunc(players, func(p labrpc.NodeID) bool { return p != choked })
	var all []int
	for chunk := range s.file {
		all = append(all, chunk)
	}
	s.Play(players[i]).SayHave(seed, all...)
	s.Sleep(2 * s.Options.Choke)
	if !s.Play(choked).unchoked(seed) {
		s.Fail(s.stillChoked(seed, first, players[i]))
	}
}

// unchoked returns those of the scripted peers that p has unchoked.
func (s *Swarm) unchoked(p labrpc.NodeID, players []labrpc.NodeID) []labrpc.NodeID {
	return slices.DeleteFunc(slices.Clone(players), func(other labrpc.NodeID) bool {
		return !s.Play(other).unchoked(p)
	})
}

// ExpectSlotsInUse waits for d, and fails the test with rule unless p has had all its
// slots in use. More of the scripted peers are interested, and at least Slots of them
// upload.
func (s *Swarm) ExpectSlotsInUse(rule string, p labrpc.NodeID, d time.Duration, players ...labrpc.NodeID) {
	total := func() (sum time.Duration) {
		for _, other := range players {
			sum += s.Play(other).unchokedFor(p)
		}
		return sum
	}
	before := total()
	s.Sleep(d)
	want := time.Duration(s.Options.Slots+1) * d
	// While a slot changes, its Unchoke may arrive later than the Choke.
	if free := want - (total() - before); free > s.Options.Choke*3/4 {
		s.Failf(rule, "peer %d left a slot free for %s out of %s, although %d neighbours are interested and it has "+
			"%d slots; a neighbour cannot have two slots",
			p, about.Value(p, "slot free for", peertest.Seconds(free)), peertest.Seconds(d), len(players),
			s.Options.Slots+1)
	}
}

// ExpectLuck observes a peer that receives no chunks, for some rotations of the
// optimistic slot. One of the scripted peers must have the slot at any time, each of
// them for about Optimistic, and at least three of them, if there are so many, at some time.
func (s *Swarm) ExpectLuck(p labrpc.NodeID, rotations int, players ...labrpc.NodeID) {
	lucky := make(map[labrpc.NodeID]bool)
	var last labrpc.NodeID
	var since, none time.Duration
	single := s.Now() // when at most one of them was last unchoked
	fail := func(format string, args ...any) { s.failOptimistic(p, players, single, format, args...) }
	most := s.Options.Optimistic + s.Options.Choke + time.Second
	end := s.Now() + time.Duration(rotations)*s.Options.Optimistic
	for ; s.Now() < end; s.Sleep(500 * time.Millisecond) {
		now := s.unchoked(p, players)
		if len(now) <= 1 {
			single = s.Now()
		}
		switch {
		case len(now) == 0:
			if none == 0 {
				none = s.Now()
			}
			if s.Now() > none+s.Options.Choke {
				fail("peer %d has kept all its neighbours choked for %s, although %d are interested",
					p, peertest.Seconds(s.Now()-none), len(players))
			}
		case now[0] != last:
			if held := s.Now() - since; last != 0 && held < s.Options.Optimistic-time.Second {
				fail("peer %d gave the optimistic slot to peer %d and, after only %s, to peer %d; "+
					"each neighbour must keep it for %s",
					p, last, about.Value(last, "kept the slot for", peertest.Seconds(held)),
					about.Item(p, unchokedState, now[0]), peertest.Seconds(s.Options.Optimistic))
			}
			last = now[0]
			since = s.Now()
			none = 0
			lucky[last] = true
		case s.Now() > since+most:
			fail("peer %d has had peer %d unchoked for %s, although that peer uploads nothing; the optimistic slot "+
				"must rotate every %s",
				p, about.Item(p, unchokedState, last),
				about.Value(last, "unchoked for", peertest.Seconds(s.Now()-since)),
				peertest.Seconds(s.Options.Optimistic))
		}
	}
	if len(lucky) < min(3, len(players)) {
		fail("peer %d gave the optimistic slot to only %d of %d neighbours in %d rotations",
			p, len(lucky), len(players), rotations)
	}
}

// ExpectTurns observes a seed for some rounds. All its slots must be in use, and no
// scripted peer may have to wait while others get a second turn.
func (s *Swarm) ExpectTurns(seed labrpc.NodeID, rounds int, players ...labrpc.NodeID) {
	served := make(map[labrpc.NodeID]bool)
	waited := make(map[labrpc.NodeID]int)
	most := (len(players) - 1) / (s.Options.Slots + 1) // rounds until all others have had a turn
	s.Sleep(s.Options.Choke / 2)
	for range rounds {
		now := s.unchoked(seed, players)
		if len(now) != s.Options.Slots+1 {
			s.Sleep(2 * grace) // the Chokes and Unchokes may be on their way
			now = s.unchoked(seed, players)
		}
		if len(now) != s.Options.Slots+1 {
			s.Failf(SeedsTakeTurns, "peer %d, a seed, has unchoked peers %v; %d are interested, and it has %d slots",
				seed, about.Value(seed, "has unchoked", now), len(players),
				about.Value(seed, "slots", s.Options.Slots+1))
		}
		for _, p := range players {
			waited[p]++
			if slices.Contains(now, p) {
				served[p] = true
				waited[p] = 0
			}
			if waited[p] > most {
				s.Failf(SeedsTakeTurns, "peer %d, a seed, has had peer %d choked for %d rounds while giving others a "+
					"second turn; the slots must go to the peers that have waited longest",
					seed, about.Missing(seed, unchokedState, p), about.Value(p, "rounds choked", waited[p]))
			}
		}
		s.Sleep(s.Options.Choke)
	}
	for _, p := range players {
		if !served[p] {
			s.Failf(SeedsTakeTurns, "peer %d, a seed, had peer %d choked in all %d rounds", seed, p, rounds)
		}
	}
}

// ExpectShare fails the test unless the average download of the riders is between least
// and most, as a fraction of the average download of the other peers that are not seeds.
func (s *Swarm) ExpectShare(least, most float64, riders ...labrpc.NodeID) {
	got, gained, others := 0, 0, 0
	for _, p := range s.all() {
		switch {
		case slices.Contains(riders, p):
			gained += s.Got(p)
		case !slices.Contains(s.crowd.Seeds, p):
			got += s.Got(p)
			others++
		}
	}
	if got == 0 {
		s.Failf(SwarmFinishes, "none of the uploading peers received a chunk within %s", peertest.Seconds(s.Now()))
	}
	rider := float64(gained) / float64(len(riders))
	other := float64(got) / float64(others)
	if share := rider / other; share < least || share > most {
		s.Failf(FreeRiderShare, "peers %v, which upload nothing, received %.1f chunks each, while the others "+
			"received %.1f; that is %.0f%%, but it should be %.0f to %.0f%%",
			about.Nodes(riders, riders...), rider, other, 100*share, 100*least, 100*most)
	}
}
