package swarmtest

import (
	"bytes"
	"fmt"
	"slices"
	"sync"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// ExpectSent fails the test with rule unless the number of requests with this method is
// between least and most.
func (s *Swarm) ExpectSent(rule, method string, least, most int64) {
	s.ExpectCount(rule, s.Past.Sent(method), method, int(least), int(most))
}

// ExpectNamed announces a peer, and fails the test with rule unless the tracker names
// exactly these peers.
func (s *Swarm) ExpectNamed(rule string, p labrpc.NodeID, torrent chordapi.InfoHash, want ...labrpc.NodeID) {
	got := slices.Sorted(slices.Values(s.Announce(p, torrent)))
	if slices.Equal(got, want) {
		return
	}
	other, why := peertest.Difference(got, want), peertest.Because("has not announced itself for this torrent")
	last := s.Past.Sent("Tracker.Announce").From(int(other)).Where(func(c *trace.Call) bool {
		var args chordapi.AnnounceArgs
		return c.Payload.Unmarshal(&args) == nil && args.Torrent == torrent
	}).Last()
	switch {
	case other == p:
		why = peertest.Because("is the receiver of the reply")
	case last != nil:
		why = peertest.Because("last announced itself at %v, and Forget is %s",
			peertest.MomentOf(last.Event), peertest.Seconds(s.Options.Forget))
	}
	s.Failf(rule, "the tracker replied to peer %d with the peers %v, not %v: peer %d %v", p, got, want, other, why)
}

// ExpectFew announces a peer and returns the peers that the tracker names. These must be
// View different peers.
func (s *Swarm) ExpectFew(p labrpc.NodeID) []labrpc.NodeID {
	named := s.Announce(p, s.Meta.InfoHash)
	seen := map[labrpc.NodeID]bool{p: true}
	for _, other := range named {
		if seen[other] {
			s.Failf(TrackerNames, "the tracker replied to peer %d with the peers %v, which contain peer %d itself or twice", p, named, other)
		}
		seen[other] = true
	}
	if len(named) != s.Options.View {
		s.Fail(Rules.Broken(EqualView, "the tracker replied to peer %d with %d peers, not with %d of %d", p, len(named), s.Options.View, s.crowd.Peers-1).
			Because("If it knows enough peers, it names exactly View, so that all peers get the same number of " +
				"neighbours."))
	}
	return named
}

// ExpectAll fails the test unless every peer except p has been named.
func (s *Swarm) ExpectAll(named map[labrpc.NodeID]bool, p labrpc.NodeID) {
	for _, other := range s.all() {
		if other != p && !named[other] {
			s.Fail(Rules.Broken(EqualView, "the tracker never named peer %d to peer %d, which has announced itself many times", other, p).
				Because("A peer that is never named is not found by new peers."))
		}
	}
}

// ExpectLost fails the test if a peer that cannot know any other peer has received
// chunks.
func (s *Swarm) ExpectLost(p labrpc.NodeID) {
	if got := s.crowd.Chunks - s.Missing(p); got > 0 {
		s.Fail(Rules.Broken(GoneIsGone, "peer %d has %d chunks, although the tracker was down and it cannot know any other peer", p, got).
			Because("A new peer may contact only peers that the tracker has named."))
	}
}

// ExpectChunk fails the test with rule unless a peer has chunk i, or lacks it if want is
// false.
func (s *Swarm) ExpectChunk(rule string, p labrpc.NodeID, i int, want bool) {
	switch has := s.peers[p].Chunk(i) != nil; {
	case has && !want:
		s.Failf(rule, "peer %d has chunk %d, which it should lack", p, i)
	case !has && want:
		s.Failf(rule, "peer %d lacks chunk %d, which it should have", p, i)
	}
}

// ExpectAsked fails the test with rule unless a chunk has been requested want times from
// a scripted peer.
func (s *Swarm) ExpectAsked(rule string, p labrpc.NodeID, chunk, want int) {
	var asks []ask
	for _, a := range s.Play(p).asks() {
		if a.chunk == chunk {
			asks = append(asks, a)
		}
	}
	switch n := len(asks); {
	case n > want && want > 0:
		s.Failf(rule, "peer %d requested chunk %d from peer %d again at %s, although the first request was at %s",
			asks[want].from, chunk, p, trace.Seconds(asks[want].at), trace.Seconds(asks[0].at))
	case n != want:
		s.Failf(rule, "requests for chunk %d to peer %d: %d sent, %d expected", chunk, p, n, want)
	}
}

// ExpectOrder fails the test with rule unless all chunks of the first group have been
// requested from a scripted peer, then all of the second group, and so on.
func (s *Swarm) ExpectOrder(rule string, p labrpc.NodeID, groups ...[]int) {
	asked := s.Play(p).asks()
	for i, a := range asked {
		if len(groups) > 0 && len(groups[0]) == 0 {
			groups = groups[1:]
		}
		if len(groups) == 0 {
			break
		}
		at := slices.Index(groups[0], a.chunk)
		if at < 0 {
			first := groups[0][0]
			s.Failf(rule, "request %d to peer %d, at %s, was for chunk %d, which %d neighbours of peer %d have; chunk %d, which %d have, must be requested before it",
				i+1, p, trace.Seconds(a.at), a.chunk, s.holders(a.chunk), a.from, first, s.holders(first))
		}
		groups[0] = slices.Delete(slices.Clone(groups[0]), at, at+1)
	}
	for _, group := range groups {
		if len(group) > 0 {
			s.Failf(rule, "chunks %v were never requested from peer %d", group, p)
		}
	}
}

// holders returns the number of scripted peers that are up and have a chunk.
func (s *Swarm) holders(chunk int) (n int) {
	for p, t := range s.players {
		t.mu.Lock()
		if t.chunks[chunk] != nil && s.Net().Up(p) {
			n++
		}
		t.mu.Unlock()
	}
	return n
}

// ExpectGiven fails the test with rule unless a scripted peer receives the chunk that it
// requests.
func (s *Swarm) ExpectGiven(rule string, p, from labrpc.NodeID, chunk int) {
	if data := s.Play(p).request(from, chunk); !bytes.Equal(data, s.file[chunk]) {
		s.Failf(rule, "peer %d, which is unchoked, requested chunk %d from peer %d and received %q", p, chunk, from, data)
	}
}

// ExpectRefused fails the test with rule if a scripted peer receives the chunk that it
// requests.
func (s *Swarm) ExpectRefused(rule string, p, from labrpc.NodeID, chunk int) {
	if data := s.Play(p).request(from, chunk); len(data) > 0 {
		s.Failf(rule, "peer %d requested chunk %d from peer %d and received %q; the reply must be empty", p, chunk, from, data)
	}
}

// ExpectKnows fails the test unless peer of has announced the chunks from first to last
// to a scripted peer.
func (s *Swarm) ExpectKnows(p, of labrpc.NodeID, first, last int) {
	for i := first; i <= last; i++ {
		if !s.Play(p).knows(of, i) {
			why := peertest.Because("has sent it no Have")
			if last := s.Past.Sent("Torrent.Have").From(int(of)).To(int(p)).Last(); last != nil {
				why = peertest.Because("sent it the last Have at %v", peertest.MomentOf(last.Event))
			}
			s.Failf(HaveIsTold,
				"peer %d has chunk %d, but has not announced it to its neighbour, peer %d; it %s, and Tell is %s",
				of, i, p, why, peertest.Seconds(s.Options.Tell))
		}
	}
}

// ExpectToldInTime waits until a peer has this number of chunks. The scripted peers,
// which are its neighbours, must receive a Have for each of them in time.
func (s *Swarm) ExpectToldInTime(p labrpc.NodeID, chunks int, neighbours ...labrpc.NodeID) {
	got := make(map[int]time.Duration)
	for deadline := s.Now() + time.Minute; s.Now() < deadline; s.Sleep(100 * time.Millisecond) {
		late := 0
		for i := range s.file {
			if s.peers[p].Chunk(i) == nil {
				continue
			}
			if _, known := got[i]; !known {
				got[i] = s.Now()
			}
			if s.Now() < got[i]+s.Options.Tell+grace {
				continue
			}
			late++
			for _, n := range neighbours {
				s.ExpectKnows(n, p, i, i)
			}
		}
		if late == chunks {
			return
		}
	}
	s.Failf(SwarmFinishes, "peer %d received %d chunks within 60s, not the %d that a neighbour has which has unchoked it", p, len(got), chunks)
}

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
		if time := s.Play(other).unchokedFor(p) - before[other]; time < d-s.Options.Choke-grace {
			s.Failf(rule, "peer %d had peer %d unchoked for only %s of %s, although this is one of the %d interested neighbours from which it downloads most",
				p, other, peertest.Seconds(time), peertest.Seconds(d), s.Options.Slots)
		}
	}
}

// ExpectKeepsSlots calls during, and fails the test with rule if p chokes one of these
// scripted peers in the meantime, unless it unchokes that one again immediately.
func (s *Swarm) ExpectKeepsSlots(rule string, p labrpc.NodeID, players []labrpc.NodeID, during func()) {
	before, begin := make(map[labrpc.NodeID]time.Duration), s.Now()
	for _, other := range players {
		before[other] = s.Play(other).unchokedFor(p)
	}
	during()
	d := s.Now() - begin
	for _, other := range players {
		if choked := d - (s.Play(other).unchokedFor(p) - before[other]); choked > 2*time.Second {
			s.Failf(rule, "peer %d had peer %d choked for %s of %s, although no other neighbour could take its slot",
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
	s.WaitFor(SeedsTakeTurns, fmt.Sprintf("a Choke of peer %d, a seed with %d interested neighbours,", seed, len(players)), 2*s.Options.Choke,
		func() bool { return choke() != nil })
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
	if s.Play(choked).unchoked(seed) {
		return
	}
	why := peertest.Because("has sent no Unchoke since then")
	if last := s.Past.Requests.Calls(first.ID).Of("Torrent.Unchoke").From(int(seed)).To(first.To).Last(); last != nil {
		why = peertest.Because("sent an Unchoke at %v, which overtook the Choke; it must wait until the Choke has been acknowledged",
			peertest.MomentOf(last.Event))
	}
	s.Fail(Rules.Broken(SeedsTakeTurns, "peer %d sent a Choke to peer %d at %v. A moment later peer %d was no longer interested, so that peer %d must get a slot; peer %d %v",
		seed, choked, peertest.MomentOf(first.Event), players[i], choked, seed, why).
		Because("The last Choke or Unchoke that reaches a neighbour must be the last one that was sent to it."))
}

// unchoked returns those of the scripted peers that p has unchoked.
func (s *Swarm) unchoked(p labrpc.NodeID, players []labrpc.NodeID) []labrpc.NodeID {
	return slices.DeleteFunc(slices.Clone(players), func(other labrpc.NodeID) bool { return !s.Play(other).unchoked(p) })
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
		s.Failf(rule, "peer %d left a slot free for %s of %s, although %d neighbours are interested and it has %d slots; a neighbour cannot have two slots",
			p, peertest.Seconds(free), peertest.Seconds(d), len(players), s.Options.Slots+1)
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
	fail := func(format string, args ...any) {
		if several := s.Now() - single; several > 2*time.Second {
			s.Fail(Rules.Broken(TitForTat, "peer %d has had several neighbours unchoked for %s, now peers %v, although none of them uploads",
				p, peertest.Seconds(several), s.unchoked(p, players)).
				Because("A neighbour that has sent no chunk gets none of these slots, even if they are free. " +
					"It can get only the optimistic slot."))
		}
		s.Failf(OptimisticUnchoke, format, args...)
	}
	most := s.Options.Optimistic + s.Options.Choke + time.Second
	for end := s.Now() + time.Duration(rotations)*s.Options.Optimistic; s.Now() < end; s.Sleep(500 * time.Millisecond) {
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
				fail("peer %d has had no neighbour unchoked for %s, although %d are interested",
					p, peertest.Seconds(s.Now()-none), len(players))
			}
		case now[0] != last:
			if held := s.Now() - since; last != 0 && held < s.Options.Optimistic-time.Second {
				fail("peer %d gave the optimistic slot to peer %d and, after only %s, to peer %d; each neighbour must keep it for %s",
					p, last, peertest.Seconds(held), now[0], peertest.Seconds(s.Options.Optimistic))
			}
			last, since, none = now[0], s.Now(), 0
			lucky[last] = true
		case s.Now() > since+most:
			fail("peer %d has had peer %d, which uploads nothing, unchoked for %s; the optimistic slot must change every %s",
				p, last, peertest.Seconds(s.Now()-since), peertest.Seconds(s.Options.Optimistic))
		}
	}
	if len(lucky) < min(3, len(players)) {
		fail("peer %d gave the optimistic slot to only %d of %d neighbours in %d rotations", p, len(lucky), len(players), rotations)
	}
}

// ExpectTurns observes a seed for some rounds. All its slots must be in use, and no
// scripted peer may have to wait while others get a second turn.
func (s *Swarm) ExpectTurns(seed labrpc.NodeID, rounds int, players ...labrpc.NodeID) {
	served, waited := make(map[labrpc.NodeID]bool), make(map[labrpc.NodeID]int)
	most := (len(players) - 1) / (s.Options.Slots + 1) // rounds until all others have had a turn
	for s.Sleep(s.Options.Choke / 2); rounds > 0; rounds-- {
		now := s.unchoked(seed, players)
		if len(now) != s.Options.Slots+1 {
			s.Sleep(2 * grace) // the Chokes and Unchokes may be on their way
			now = s.unchoked(seed, players)
		}
		if len(now) != s.Options.Slots+1 {
			s.Failf(SeedsTakeTurns, "peer %d, a seed, has unchoked peers %v; %d are interested, and it has %d slots",
				seed, now, len(players), s.Options.Slots+1)
		}
		for _, p := range players {
			if waited[p]++; slices.Contains(now, p) {
				served[p], waited[p] = true, 0
			}
			if waited[p] > most {
				s.Failf(SeedsTakeTurns, "peer %d, a seed, has had peer %d choked for %d decisions, and has unchoked others again in the meantime; the slots must go to those that have waited longest",
					seed, p, waited[p])
			}
		}
		s.Sleep(s.Options.Choke)
	}
	for _, p := range players {
		if !served[p] {
			s.Failf(SeedsTakeTurns, "peer %d, a seed, has never unchoked peer %d", seed, p)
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
		s.Failf(SwarmFinishes, "no peer has received a chunk within %s", peertest.Seconds(s.Now()))
	}
	rider, other := float64(gained)/float64(len(riders)), float64(got)/float64(others)
	if share := rider / other; share < least || share > most {
		s.Failf(FreeRiderShare, "peers %v, which upload nothing, received %.1f chunks each, and the others %.1f: this is %.0f %%, not %.0f to %.0f %%",
			riders, rider, other, 100*share, 100*least, 100*most)
	}
}

// WaitForACopy waits until the peers that are not seeds have all chunks between them.
// The seed must not send more than most chunks before that.
func (s *Swarm) WaitForACopy(seed labrpc.NodeID, most int, limit time.Duration) {
	for end := s.Now() + limit; ; s.Sleep(100 * time.Millisecond) {
		lacking := s.lackedByAll()
		if len(lacking) == 0 {
			return
		}
		if s.Now() >= end {
			s.Failf(SwarmFinishes, "after %s only the seed has %d of %d chunks, such as %v",
				peertest.Seconds(limit), len(lacking), s.crowd.Chunks, lacking[:min(4, len(lacking))])
		}
		if gave := len(s.checker.state(seed).sent); gave > most {
			s.Fail(Rules.Broken(RarestFirst, "the seed, peer %d, has sent %d chunks, but no other peer has %d of %d chunks, such as %v; the same chunks were requested too often",
				seed, gave, len(lacking), s.crowd.Chunks, lacking[:min(4, len(lacking))]).
				Because("Among chunks that are equally rare, it must choose at random. Otherwise all peers request " +
					"the same ones."))
		}
	}
}

// lackedByAll returns the chunks that only seeds have.
func (s *Swarm) lackedByAll() (out []int) {
	for i, copies := range s.Copies() {
		if copies == 0 {
			out = append(out, i)
		}
	}
	return out
}

// Copies returns for each chunk the number of peers that have it, without those that
// were seeds at the start.
func (s *Swarm) Copies() []int {
	copies := make([]int, len(s.file))
	for p, peer := range s.peers {
		for i := range copies {
			if !slices.Contains(s.crowd.Seeds, p) && peer.Chunk(i) != nil {
				copies[i]++
			}
		}
	}
	return copies
}

// A Wall is a list of peers that replaces the tracker.
type Wall struct {
	mu    sync.Mutex
	names []labrpc.NodeID // protected by mu
}

// NewWall returns an empty list.
func NewWall() *Wall { return &Wall{} }

// At returns a node's access to the list.
func (w *Wall) At(env *labrpc.Env) chordapi.Finder { return glance{w, env.ID()} }

// Names returns the peers on the list in ascending order.
func (w *Wall) Names() []labrpc.NodeID {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Sorted(slices.Values(w.names))
}

type glance struct {
	wall *Wall
	p    labrpc.NodeID
}

// Announce adds the peer to the list and returns the others.
func (g glance) Announce(chordapi.InfoHash) ([]labrpc.NodeID, bool) {
	g.wall.mu.Lock()
	defer g.wall.mu.Unlock()
	others := slices.DeleteFunc(slices.Clone(g.wall.names), func(p labrpc.NodeID) bool { return p == g.p })
	if !slices.Contains(g.wall.names, g.p) {
		g.wall.names = append(g.wall.names, g.p)
	}
	return others, true
}
