package chord_test

import (
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/swarmtest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// Peers 3 to 5 announce chunks 2 and 3, which become the most common. Peer 5 announces chunks 4 and 5 three times,
// in a Have and in a Handshake, but they remain the rarest. In the second run, peers 3 and 4 crash, and chunks 12
// and 13 become the rarest. Peer 1 notices this because they do not reply to its request, and do not acknowledge
// chunk 14, which peer 6 sends it.
//
// In the last run, a Have and an Unchoke of peer 2 overtake its reply to the Handshake of peer 1, in either order, and
// perhaps after a Handshake of its own. They must count, also after the reply has arrived with the older bitfield.
func TestRarityFollowsTheNews3B(t *testing.T) {
	crowd := swarmtest.Crowd{
		Peers: 5, Chunks: 6, Seeds: peers(2), Played: peers(2, 3, 4, 5),
		Held: map[labrpc.NodeID][]int{3: {0, 1}, 4: {0, 1}},
	}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for _, p := range crowd.Played {
			s.Play(p).ShakeHands(1)
		}
		for _, p := range peers(3, 4, 5) {
			s.Play(p).SayHave(1, 2, 3)
			s.Play(5).SayHave(1, 4, 5)
			s.Play(5).ShakeHands(1)
		}
		s.Play(2).SayUnchoke(1)
		s.WaitForFile(swarmtest.SwarmFinishes, time.Minute, 1)
		s.ExpectOrder(swarmtest.RarestFirst, 2, []int{4, 5}, []int{0, 1}, []int{2, 3})
	})
	most := []int{0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11}
	crowd = swarmtest.Crowd{
		Peers: 6, Chunks: 15, Seeds: peers(2), Played: peers(2, 3, 4, 5, 6),
		Held: map[labrpc.NodeID][]int{3: {12, 13}, 4: {12, 13}, 5: most, 6: {14}},
	}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for _, p := range crowd.Played {
			s.Play(p).ShakeHands(1)
		}
		for _, p := range peers(3, 4) {
			s.Play(p).Pace(time.Hour)
			s.Play(p).SayUnchoke(1)
			s.Play(p).WaitUntilAsked(swarmtest.SwarmFinishes, 1, 5*time.Second)
		}
		s.Crash(3, 4)
		s.Play(6).SayUnchoke(1)
		s.Sleep(4 * s.Net().CallTimeout())
		s.Play(2).SayUnchoke(1)
		s.WaitForFile(swarmtest.GoneIsGone, time.Minute, 1)
		s.ExpectOrder(swarmtest.RarestFirst, 2, []int{12, 13}, most)
	})
	crowd = swarmtest.Crowd{
		Peers: 2, Chunks: 7, Late: peers(1), Played: peers(2),
		Held: map[labrpc.NodeID][]int{2: {0}},
	}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		early := s.Play(2)
		have := func() { early.SayHave(1, 1, 2, 3, 4, 5, 6) }
		unchoke := func() { early.SayUnchoke(1) }
		handshake := func() { early.ShakeHands(1) }
		early.Pace(time.Second)
		early.DelayHandshakeReply(1)
		orders := [][]func(){{have, unchoke}, {unchoke, have}, {handshake, have, unchoke}}
		for _, send := range simtest.Vary(t, orders...) {
			send()
		}
		s.WaitForFile(swarmtest.SwarmFinishes, time.Minute, 1)
	})
}

// Peer 1 downloads chunks from peer 2. It must announce each of them to peers 2 and 3, and all of them to peer 4, which
// arrives later. It needs only one neighbour, but must accept the others too. In the second run, peer 2 is the last of
// eleven neighbours. It refuses a request and then unchokes peer 1 again. The Unchoke overtakes the empty reply, and
// peer 1 must continue. In the third run, peer 2 receives twelve chunks after it has unchoked peer 1. In the fourth
// run, peer 2 restarts before its first chunk has arrived. In the fifth run, peer 1 receives its chunks while its
// Handshake is on the way to peer 3, which must learn of them too.
func TestNeighboursAreToldOfChunks3B(t *testing.T) {
	crowd := swarmtest.Crowd{
		Peers: 4, Chunks: 12, Played: peers(2, 3, 4), Options: chordapi.UsualSwarm(),
		Held: map[labrpc.NodeID][]int{2: {0, 1, 2, 3, 4, 5, 6, 7, 8, 9}},
	}
	crowd.Options.View = 1
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.Play(2).Pace(time.Second)
		s.Play(2).ShakeHands(1)
		s.Play(3).ShakeHands(1)
		s.Play(2).SayUnchoke(1)
		s.ExpectToldInTime(1, 10, 2, 3)
		s.Play(4).ShakeHands(1)
		s.ExpectKnows(4, 1, 0, 9)
	})
	crowd = swarmtest.Crowd{Peers: 12, Chunks: 4, Seeds: peers(2), Played: machines(2, 12)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for p := labrpc.NodeID(12); p > 1; p-- {
			s.Play(p).ShakeHands(1)
		}
		s.Play(2).SayUnchokeTwice(1)
		s.WaitForFile(swarmtest.SwarmFinishes, time.Minute, 1)
		s.Sleep(s.Options.Tell + time.Second)
		s.ExpectKnows(2, 1, 0, 3)
	})
	crowd = swarmtest.Crowd{Peers: 3, Chunks: 13, Held: map[labrpc.NodeID][]int{2: {0}}, Played: peers(2, 3)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.Play(2).ShakeHands(1)
		s.Play(2).SayUnchoke(1)
		s.WaitFor(swarmtest.SwarmFinishes, "the arrival of chunk 0",
			5*time.Second, func() bool { return s.Missing(1) == 12 })
		s.Play(2).SayHave(3, 12) // as before a restart, after which peer 1 learns of this chunk only from the Handshake
		s.Play(2).ShakeHands(1)
		s.Play(2).SayUnchoke(1)
		s.WaitFor(swarmtest.SwarmFinishes, "the arrival of chunk 12, which is in peer 2's second Handshake,",
			5*time.Second, func() bool { return s.Missing(1) == 11 })
		s.Play(2).SayHave(1, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11)
		s.WaitForFile(swarmtest.SwarmFinishes, 5*time.Second, 1)
	})
	o := chordapi.UsualSwarm()
	o.Uplink = 5 * time.Second
	runSwarm(t, swarmtest.Crowd{Peers: 2, Chunks: 2, Seeds: peers(1), Options: o}, func(s *swarmtest.Swarm) {
		s.Sleep(2 * time.Second)
		s.Crash(2)
		s.Join(2)
		s.WaitForFile(swarmtest.SwarmFinishes, time.Minute, 2)
	})
	crowd = swarmtest.Crowd{Peers: 3, Chunks: 2, Seeds: peers(2), Late: peers(1), Played: peers(2, 3)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.Announce(3, s.Meta.InfoHash)
		s.Net().SetLink(1, 3, labrpc.Link{Delay: labrpc.Fixed(8 * time.Second)})
		s.Join(1)
		s.Sleep(time.Second)
		s.Play(2).ShakeHands(1)
		s.Play(2).SayUnchoke(1)
		s.WaitForFile(swarmtest.SwarmFinishes, 6*time.Second, 1)
		s.Sleep(8 * time.Second)
		s.Net().SetLink(1, 3, labrpc.Link{Delay: labrpc.Fixed(10 * ms)})
		s.Sleep(s.Options.Tell + 10*time.Second) // a Have may have been sent over the slow link
		s.ExpectKnows(3, 1, 0, 1)
	})
}

// The seed crashes as soon as the others have all chunks between them. Until then, it
// must not have sent many chunks twice.
func TestSeedLeavesAfterOneCopy3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 9, Chunks: 48, Seeds: peers(1)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.WaitForACopy(1, crowd.Chunks+crowd.Chunks*3/4, 3*time.Minute)
		s.Crash(1)
		s.WaitForFile(swarmtest.GoneIsGone, 3*time.Minute, 2, 3, 4, 5, 6, 7, 8, 9)
	})
}

// Ten peers must download the file of one seed in at most four times the shortest possible time. In the second run, the
// options are unusual: a seed has only two slots for six neighbours.
func TestSwarmOfEleven3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 11, Chunks: 80, Seeds: peers(1)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.WaitForFile(swarmtest.SwarmFinishes, 4*s.Bound(), 2, 3, 4, 5, 6, 7, 8, 9, 10, 11)
	})
	runSwarm(t, swarmtest.Crowd{Peers: 7, Chunks: 40, Seeds: peers(1), Options: unusual}, func(s *swarmtest.Swarm) {
		s.WaitForFile(swarmtest.SwarmFinishes, 5*time.Minute, 2, 3, 4, 5, 6, 7)
	})
}
