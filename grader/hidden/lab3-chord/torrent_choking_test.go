package chord_test

import (
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/swarmtest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// The fastest three neighbours are seeds, which are not interested, and peers 9 and 10 send
// only wrong chunks. So the next three get the slots. In the second run, peer 13 is the only
// neighbour that is not a seed, and gets the optimistic slot immediately. In the third run,
// peer 3 gets it as soon as peer 1 has received its first chunk.
func TestSeedsNeedNoSlot3B(t *testing.T) {
	crowd := lacking(9, 260)
	crowd.Seeds = peers(2, 3, 4)
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for chunk := range crowd.Chunks {
			s.Play(9).Corrupt(chunk)
			s.Play(10).Corrupt(chunk)
		}
		for _, p := range crowd.Played {
			s.Play(p).ShakeHands(1)
			s.Play(p).Pace(time.Second)
			if 5 <= p && p <= 8 {
				s.Play(p).Pace(3 * time.Second)
			}
			if p != 8 {
				s.Play(p).SayUnchoke(1)
			}
		}
		s.Sleep(2*s.Options.Choke + time.Second)
		s.ExpectUnchoked(swarmtest.TitForTat, 1, 3*s.Options.Choke, 5, 6, 7)
	})
	crowd = lacking(12, 2)
	crowd.Seeds = machines(2, 12)
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for _, p := range crowd.Played {
			s.Play(p).ShakeHands(1)
		}
		s.Play(13).WaitUntilUnchoked(swarmtest.OptimisticUnchoke, 1, s.Options.Choke/2)
	})
	three := swarmtest.Crowd{Peers: 3, Chunks: 2, Held: map[labrpc.NodeID][]int{2: {0}}, Played: peers(2, 3)}
	runSwarm(t, three, func(s *swarmtest.Swarm) {
		for _, p := range crowd.Played[:2] {
			s.Play(p).ShakeHands(1)
		}
		s.Sleep(s.Options.Choke + time.Second)
		s.Play(2).Pace(time.Second)
		s.Play(2).SayUnchoke(1)
		s.Play(3).WaitUntilUnchoked(swarmtest.OptimisticUnchoke, 1, s.Options.Choke/2)
	})
}

// Six or two neighbours upload nothing, and get the optimistic slot in turn. In the second run, peer 2 has it at first.
// So peers 3 to 5 get the others, and not peer 6, which is slower. Later, too, four of the five must have a slot. In
// the third run, peers 3 to 5 keep their slots when peer 2 crashes, and peer 6 gets the optimistic one immediately. The
// other neighbours are seeds. In the fourth run, nobody else uploads, and peer 3 gets the slot of peer 2. In the fifth
// run, peer 2 is the only neighbour and keeps the slot, also after another Handshake.
// In the sixth run, peer 2 is not interested any more, and peer 3 gets its slot.
func TestLuckGoesAround3B(t *testing.T) {
	idle := simtest.Vary(t, machines(2, 7), peers(2, 3))
	runSwarm(t, lacking(len(idle), 3), func(s *swarmtest.Swarm) {
		for _, p := range idle {
			s.Play(p).ShakeHands(1)
		}
		s.ExpectLuck(1, 12, idle...)
	})
	upload := func(s *swarmtest.Swarm) {
		s.Play(2).ShakeHands(1)
		s.Play(2).WaitUntilUnchoked(swarmtest.OptimisticUnchoke, 1, s.Options.Choke/2)
		for _, p := range peers(6, 3, 4, 5) {
			s.Play(p).ShakeHands(1)
		}
		for _, p := range peers(3, 4, 5) {
			s.Play(p).Pace(3 * time.Second)
			s.Play(p).SayUnchoke(1)
		}
	}
	runSwarm(t, lacking(5, 260), func(s *swarmtest.Swarm) {
		s.Play(2).Pace(3 * time.Second)
		s.Play(6).Pace(8 * time.Second)
		upload(s)
		s.Play(2).SayUnchoke(1)
		s.Play(6).SayUnchoke(1)
		s.Sleep(s.Options.Choke + time.Second)
		s.ExpectUnchoked(swarmtest.TitForTat, 1, s.Options.Choke*3/2, 2, 3, 4, 5)
		s.ExpectSlotsInUse(swarmtest.OptimisticUnchoke, 1, 10*s.Options.Choke, 2, 3, 4, 5, 6)
	})
	crowd := lacking(12, 100)
	crowd.Seeds = machines(7, 13)
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for _, p := range crowd.Seeds {
			s.Play(p).ShakeHands(1)
		}
		upload(s)
		s.Sleep(s.Options.Choke + time.Second)
		inTime := false
		s.ExpectKeepsSlots(swarmtest.TitForTat, 1, peers(3, 4, 5), func() {
			s.Play(2).Pace(time.Hour)
			s.Play(2).SayUnchoke(1)
			s.Play(2).WaitUntilAsked(swarmtest.SwarmFinishes, 1, 5*time.Second)
			s.Crash(2)
			s.Sleep(s.Net().CallTimeout() + 2*time.Second)
			inTime = s.Play(6).Got("Unchoke") > 0
			s.Sleep(5 * time.Second)
		})
		if !inTime {
			s.Failf(swarmtest.OptimisticUnchoke, "peer 2 crashed while it had peer 1's optimistic slot, but 2s after "+
				"its last reply was due, the slot still hadn't gone to peer 6, which is interested")
		}
	})
	runSwarm(t, lacking(2, 2), func(s *swarmtest.Swarm) {
		s.Play(2).ShakeHands(1)
		s.Play(2).WaitUntilUnchoked(swarmtest.OptimisticUnchoke, 1, s.Options.Choke/2)
		s.Play(3).ShakeHands(1)
		s.Sleep(s.Options.Choke / 4)
		s.Play(2).Pace(time.Hour)
		s.Play(2).SayUnchoke(1)
		s.Play(2).WaitUntilAsked(swarmtest.SwarmFinishes, 1, 5*time.Second)
		s.Crash(2)
		s.Play(3).WaitUntilUnchoked(swarmtest.OptimisticUnchoke, 1, s.Net().CallTimeout()+3*time.Second)
	})
	runSwarm(t, lacking(1, 2), func(s *swarmtest.Swarm) {
		s.Play(2).ShakeHands(1)
		s.Play(2).WaitUntilUnchoked(swarmtest.OptimisticUnchoke, 1, s.Options.Choke/2)
		s.Sleep(time.Second) // the Unchoke has been acknowledged
		before := s.Play(2).Got("Unchoke")
		s.Play(2).ShakeHands(1)
		s.WaitFor(swarmtest.OptimisticUnchoke, "another Unchoke after peer 2's second Handshake",
			s.Options.Choke/2, func() bool { return s.Play(2).Got("Unchoke") > before })
		s.ExpectKeepsSlots(swarmtest.OptimisticUnchoke, 1, peers(2), func() { s.Sleep(3 * s.Options.Optimistic) })
	})
	runSwarm(t, lacking(2, 2), func(s *swarmtest.Swarm) {
		s.Play(2).ShakeHands(1)
		s.Play(2).WaitUntilUnchoked(swarmtest.OptimisticUnchoke, 1, s.Options.Choke/2)
		s.Play(3).ShakeHands(1)
		s.Play(2).SayHave(1, 0)
		s.Play(3).WaitUntilUnchoked(swarmtest.OptimisticUnchoke, 1, s.Options.Choke+2*time.Second)
	})
}

// Peer 1 receives its only chunks from peer 13, and is then a seed with eleven interested neighbours. Four of them have
// a slot at any time. Peer 12 receives other chunks in the meantime, which does not change its turn. In the other runs,
// peer 1 is a seed at first, and gives its slots away immediately. In the second one, it has two or twelve slots for
// thirteen neighbours, and none for another seed. In the last one, a Choke takes long, and the next Unchoke must not
// overtake it.
func TestSeedTakesTurns3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 13, Chunks: 40, Seeds: peers(13), Played: machines(2, 13)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for _, p := range crowd.Played {
			s.Play(p).ShakeHands(1)
		}
		s.Play(13).SayUnchoke(1)
		s.WaitForFile(swarmtest.SwarmFinishes, time.Minute, 1)
		s.Sleep(s.Options.Choke) // until its first decision as a seed
		go func() {
			for chunk := range 30 {
				s.Sleep(4 * time.Second)
				s.Play(12).SayHave(1, chunk)
			}
		}()
		s.ExpectTurns(1, 12, crowd.Played[:11]...)
		s.ExpectSent(swarmtest.SeedsTakeTurns, "Torrent.Unchoke", 4, 100) // 12 decisions about 4 slots
	})
	crowd = swarmtest.Crowd{Peers: 15, Chunks: 40, Seeds: peers(1, 15), Played: machines(2, 15), Options: unusual}
	crowd.Options.Slots = simtest.Vary(t, 1, 11)
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for _, p := range crowd.Played {
			s.Play(p).ShakeHands(1)
		}
		s.ExpectTurns(1, 12, crowd.Played[:13]...)
	})
	crowd = swarmtest.Crowd{Peers: 6, Chunks: 2, Seeds: peers(1), Played: peers(2, 3, 4, 5, 6)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for _, p := range crowd.Played {
			s.Play(p).ShakeHands(1)
		}
		s.ExpectChokesInOrder(1, crowd.Played...)
	})
}

// Twelve peers upload as fast as they can, and three upload nothing. The three must get only optimistic slots, and so a
// small share of the uploads.
func TestFreeRidersGetTheirShare3B(t *testing.T) {
	o := chordapi.UsualSwarm()
	o.Tell = 10 * time.Second
	o.Uplink = time.Second
	o.Optimistic = o.Choke
	riders := peers(14, 15, 16)
	crowd := swarmtest.Crowd{Peers: 16, Chunks: 300, Seeds: peers(1), Played: riders, Options: o}
	crowd.Held = make(map[labrpc.NodeID][]int)
	for i := range crowd.Chunks {
		for p := 2 + labrpc.NodeID(i%4); p < 14; p += 4 {
			crowd.Held[p] = append(crowd.Held[p], i)
		}
	}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for _, p := range riders {
			s.Play(p).FreeRide()
		}
		s.Sleep(200 * time.Second) // at the beginning the optimistic slots decide, and the shares vary
		s.ExpectShare(0.05, 0.9, riders...)
	})
}
