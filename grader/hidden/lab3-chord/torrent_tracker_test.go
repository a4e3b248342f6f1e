package chord_test

import (
	"slices"
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/swarmtest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// unusual are options that differ from those of UsualSwarm. The tracker has a larger number than the peers of a test.
var unusual = chordapi.SwarmOptions{
	Tracker:    20,
	Period:     9 * time.Second,
	Forget:     30 * time.Second,
	View:       20,
	Slots:      1,
	Choke:      4 * time.Second,
	Optimistic: 12 * time.Second,
	Tell:       3 * time.Second,
	Uplink:     300 * time.Millisecond,
}

// Peer 3 is silent, while peer 1 announces itself repeatedly. The tracker must forget peer 3, and no other. It may
// check only once in a Period which peers are silent. Another torrent has a similar info hash, and peer 3 still
// announces itself for this one. The options may be unusual.
func TestTrackerForgetsTheSilent3B(t *testing.T) {
	o := simtest.Vary(t, unusual, chordapi.UsualSwarm())
	runSwarm(t, swarmtest.Crowd{Peers: 4, Chunks: 1, Played: peers(1, 2, 3, 4), Options: o}, func(s *swarmtest.Swarm) {
		film := s.Meta.InfoHash
		for _, p := range peers(1, 2, 3) {
			s.Announce(p, film)
		}
		similar := film
		similar[len(similar)-1]++
		s.ExpectNamed(swarmtest.TrackerNames, 4, similar)
		s.Sleep(s.Options.Forget - time.Second)
		s.ExpectNamed(swarmtest.TrackerForgets, 3, similar, 4)
		s.ExpectNamed(swarmtest.TrackerForgets, 1, film, 2, 3)
		s.ExpectNamed(swarmtest.TrackerForgets, 2, film, 1, 3)
		s.Sleep(s.Options.Period + 2*time.Second)
		s.ExpectNamed(swarmtest.TrackerForgets, 4, film, 1, 2)
		s.ExpectNamed(swarmtest.TrackerForgets, 1, film, 2, 4)
	})
}

// A swarm has twelve peers, but each reply names only five. The reply must be random, so that after some time each peer
// has been named. Peers that have become silent must not take the places of the others.
func TestListsAreEquallyLong3B(t *testing.T) {
	o := chordapi.UsualSwarm()
	o.View = 5
	crowd := swarmtest.Crowd{Peers: 12, Chunks: 1, Options: o}
	for p := range 12 {
		crowd.Played = append(crowd.Played, labrpc.NodeID(p+1))
	}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for _, p := range crowd.Played {
			s.Announce(p, s.Meta.InfoHash)
		}
		named := make(map[labrpc.NodeID]bool)
		for range 30 {
			for _, p := range s.ExpectFew(1) {
				named[p] = true
			}
		}
		s.ExpectAll(named, 1)
		s.Sleep(o.Forget - 5*time.Second)
		for _, p := range machines(2, 6) {
			s.Announce(p, s.Meta.InfoHash)
		}
		s.Sleep(o.Period + 6*time.Second)
		s.ExpectNamed(swarmtest.TrackerForgets, 1, s.Meta.InfoHash, machines(2, 6)...)
	})
}

// The tracker restarts without any peers. Peers 1 and 2 announce themselves again, so that peer 3, which arrived
// in the meantime, finds them. They do so although one neighbour is enough for them. The last chunk is shorter
// than the others. Then peers 1 and 3 leave, and peer 4 arrives. It must find peer 2, which has had the whole file
// for a long time.
func TestTrackerComesBack3B(t *testing.T) {
	o := chordapi.UsualSwarm()
	o.View = 1
	crowd := swarmtest.Crowd{Peers: 4, Chunks: 8, Rest: true, Seeds: peers(1), Late: peers(3, 4), Options: o}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.WaitForFile(swarmtest.SwarmFinishes, 30*time.Second, 2)
		s.CrashTracker()
		s.Join(3)
		s.Sleep(10 * s.Options.Period)
		s.ExpectLost(3)
		s.RestartTracker()
		s.WaitForFile(swarmtest.PeersAnnounce, 4*s.Options.Period, 3)
		s.Crash(1, 3)
		s.Join(4)
		s.WaitForFile(swarmtest.PeersAnnounce, s.Options.Forget+4*s.Options.Period, 4)
	})
}

// A swarm has ten peers when peer 1 arrives. It must send a Handshake to four of them, and to no more later. In
// the second run, it has eight neighbours and needs one more. In the other runs, a neighbour of peer 1 crashes,
// and peer 1 must replace it by peer 3.
func TestFourNeighboursAreEnough3B(t *testing.T) {
	o := chordapi.UsualSwarm()
	o.View = 4
	o.Period = 6 * time.Second
	crowd := swarmtest.Crowd{Peers: 11, Chunks: 2, Options: o, Late: peers(1), Played: machines(2, 11)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		announce := func() {
			for _, p := range crowd.Played {
				s.Announce(p, s.Meta.InfoHash)
			}
		}
		announce()
		s.Join(1)
		for range 4 {
			s.Sleep(s.Options.Period)
			announce()
		}
		s.ExpectSent(swarmtest.PeersAnnounce, "Torrent.Handshake", 4, 4)
	})
	crowd.Options.View = 9
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.Join(1)
		for _, p := range machines(2, 9) {
			s.Play(p).ShakeHands(1)
		}
		s.Announce(10, s.Meta.InfoHash)
		const what = "a Handshake from peer 1 (which has eight neighbours and needs nine) to peer 10"
		limit := 2*s.Options.Period + 5*time.Second
		s.WaitFor(swarmtest.PeersAnnounce, what, limit, func() bool { return s.Play(10).Got("Handshake") > 0 })
	})

	// The tracker restarts, so that it names only peer 3.
	expectReplaced := func(s *swarmtest.Swarm) {
		s.CrashTracker()
		s.RestartTracker()
		s.Announce(3, s.Meta.InfoHash)
		const what = "a Handshake from peer 1 to peer 3, to replace the crashed peer 2,"
		s.WaitFor(swarmtest.PeersAnnounce, what, time.Minute, func() bool { return s.Play(3).Got("Handshake") > 0 })
	}
	// Peer 2 crashes before it replies to a request. It has the optimistic slot, which peer
	// 3 gets immediately.
	o.View = 1
	crowd = swarmtest.Crowd{
		Peers: 3, Chunks: 2, Options: o, Late: peers(1), Played: peers(2, 3),
		Held: map[labrpc.NodeID][]int{1: {0}, 2: {1}},
	}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.Announce(2, s.Meta.InfoHash)
		s.Join(1)
		s.Sleep(time.Second)
		s.ExpectSent(swarmtest.PeersAnnounce, "Torrent.Handshake", 1, 1)
		s.Play(2).Pace(time.Hour)
		s.Play(2).SayUnchoke(1)
		s.Play(2).WaitUntilAsked(swarmtest.SwarmFinishes, 1, 5*time.Second)
		s.Crash(2)
		expectReplaced(s)
		s.Play(3).WaitUntilUnchoked(swarmtest.OptimisticUnchoke, 1, s.Options.Choke/2)
	})
	// Peer 2 crashes before it replies to the Handshake.
	crowd.Held = nil
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.Announce(2, s.Meta.InfoHash)
		s.Crash(2)
		s.Join(1)
		s.Sleep(time.Second)
		expectReplaced(s)
	})
	// Peer 2 crashes before it acknowledges a Have for a chunk of peer 4.
	o.View = 2
	crowd = swarmtest.Crowd{
		Peers: 4, Chunks: 2, Options: o, Late: peers(1), Played: peers(2, 3, 4),
		Held: map[labrpc.NodeID][]int{4: {0}},
	}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.Announce(2, s.Meta.InfoHash)
		s.Join(1)
		s.Sleep(time.Second)
		s.Crash(2)
		s.Play(4).ShakeHands(1)
		s.Play(4).SayUnchoke(1)
		expectReplaced(s)
	})
}

// The options of the peers contain a Finder. They must use it instead of the tracker, and download the file.
func TestPeersMeetWithoutATracker3B(t *testing.T) {
	wall := swarmtest.NewWall()
	crowd := swarmtest.Crowd{Peers: 3, Chunks: 8, Seeds: peers(2), Finder: wall.At}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.CrashTracker()
		s.WaitForFile(swarmtest.PeersAnnounce, 30*time.Second, 1, 3)
		s.ExpectSent(swarmtest.PeersAnnounce, "Tracker.Announce", 0, 0)
		if !slices.Equal(wall.Names(), peers(1, 2, 3)) {
			s.Fail(swarmtest.Rules.Broken(swarmtest.PeersAnnounce,
				"only peers %v of 1, 2 and 3 announced themselves with the Finder in their options",
				wall.Names()).
				Because("If a peer's options contain a Finder, the peer uses it instead of the tracker."))
		}
	})
}
