package chord_test

import (
	"testing"
	"time"

	chord "distlabs/lab3-chord"
	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/swarmtest"
	"distlabs/labrpc"
)

func runSwarm(t *testing.T, crowd swarmtest.Crowd, body func(s *swarmtest.Swarm)) {
	t.Helper()
	swarmtest.RunSwarm(t, chord.NewTracker, chord.NewTorrent, crowd, body)
}

func peers(p ...labrpc.NodeID) []labrpc.NodeID { return p }

// Peers announce themselves one after another, and the tracker names the earlier ones.
// Another torrent has a swarm of its own.
func TestTrackerNamesTheOthers3B(t *testing.T) {
	runSwarm(t, swarmtest.Crowd{Peers: 4, Chunks: 1, Played: peers(1, 2, 3, 4)}, func(s *swarmtest.Swarm) {
		film, song := s.Meta.InfoHash, chordapi.InfoHash{1}
		s.ExpectNamed(swarmtest.TrackerNames, 1, film)
		s.ExpectNamed(swarmtest.TrackerNames, 2, film, 1)
		s.ExpectNamed(swarmtest.TrackerNames, 3, song)
		s.ExpectNamed(swarmtest.TrackerNames, 4, film, 1, 2)
		s.ExpectNamed(swarmtest.TrackerNames, 1, film, 2, 4)
		s.ExpectNamed(swarmtest.TrackerNames, 3, film, 1, 2, 4)
		s.ExpectNamed(swarmtest.TrackerNames, 4, song, 3)
	})
}

// Peer 1 is a seed, and three peers download the file. All times are a fiftieth of the
// usual ones.
func TestThreeDownloadFromASeed3B(t *testing.T) {
	o := chordapi.UsualSwarm()
	o.Period = 400 * ms
	o.Forget = 1000 * ms
	o.Tell = 40 * ms
	o.Uplink = 10 * ms
	o.Choke = 200 * ms
	o.Optimistic = 600 * ms
	crowd := swarmtest.Crowd{
		Peers:    4,
		Chunks:   20,
		Seeds:    peers(1),
		Options:  o,
		RealTime: true,
		Link:     labrpc.Link{Delay: labrpc.Uniform(1*ms, 3*ms)},
	}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.WaitForFile(swarmtest.SwarmFinishes, 5*time.Second, 2, 3, 4)
	})
}

// Peer 2 sends a corrupted chunk 3. Peer 1 downloads all other chunks from it, and chunk
// 3 from peer 3, which arrives later. Peer 2 chokes and unchokes peer 1, which must not request chunk 3 from it again.
// In the second run, peer 2 announces the wrong chunk again, in a Have and in a Handshake.
func TestCorruptedChunkIsRefused3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 4, Chunks: 6, Seeds: peers(2, 3), Played: peers(2, 4), Late: peers(3)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for _, p := range peers(2, 4) {
			s.Play(p).ShakeHands(1)
		}
		s.Play(2).Corrupt(3)
		s.Play(2).SayUnchoke(1)
		s.WaitFor(swarmtest.SwarmFinishes, "the download of the right chunks by peer 1",
			time.Minute, func() bool { return s.Missing(1) == 1 })
		s.Sleep(time.Second) // the wrong chunk may still be on its way
		s.Play(2).SayChoke(1)
		s.Play(2).SayUnchoke(1)
		s.Sleep(s.Options.Tell + time.Second)
		s.ExpectChunk(swarmtest.ChunksAreChecked, 1, 3, false)
		s.ExpectAsked(swarmtest.ChunksAreChecked, 2, 3, 1)
		s.Join(3)
		s.WaitForFile(swarmtest.ChunksAreChecked, time.Minute, 1)
	})
	runSwarm(t, swarmtest.Crowd{Peers: 2, Chunks: 3, Seeds: peers(2), Played: peers(2)}, func(s *swarmtest.Swarm) {
		s.Play(2).Corrupt(1)
		s.Play(2).ShakeHands(1)
		s.Play(2).SayUnchoke(1)
		s.Sleep(s.Options.Tell + time.Second)
		s.Play(2).SayHave(1, 1)
		s.Play(2).ShakeHands(1)
		s.Sleep(s.Options.Tell + time.Second)
		s.ExpectAsked(swarmtest.ChunksAreChecked, 2, 1, 1)
	})
}

// Peer 2 has all chunks, peer 3 the first six, and peer 4 the first three. So the last
// chunks must be requested first.
func TestRarestFirst3B(t *testing.T) {
	crowd := swarmtest.Crowd{
		Peers:  4,
		Chunks: 9,
		Seeds:  peers(2),
		Held:   map[labrpc.NodeID][]int{3: {0, 1, 2, 3, 4, 5}, 4: {0, 1, 2}},
		Played: peers(2, 3, 4),
	}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for _, p := range peers(2, 3, 4) {
			s.Play(p).ShakeHands(1)
		}
		s.Play(2).SayUnchoke(1)
		s.WaitForFile(swarmtest.SwarmFinishes, time.Minute, 1)
		s.ExpectOrder(swarmtest.RarestFirst, 2, []int{6, 7, 8}, []int{3, 4, 5}, []int{0, 1, 2})
	})
}

// Peer 2 has the optimistic slot. Peer 3 is choked, requests chunks in spite of this,
// and must not receive any.
func TestChokedGetNothing3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 3, Chunks: 4, Held: map[labrpc.NodeID][]int{1: {0, 1}}, Played: peers(2, 3)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.Play(2).ShakeHands(1)
		s.Play(2).WaitUntilUnchoked(swarmtest.OptimisticUnchoke, 1, s.Options.Choke)
		s.ExpectGiven(swarmtest.SwarmFinishes, 2, 1, 0)
		s.Play(3).ShakeHands(1)
		for chunk := range 2 {
			s.ExpectRefused(swarmtest.ChokedGetNothing, 3, 1, chunk)
		}
		s.ExpectRefused(swarmtest.SenderHasIt, 2, 1, 3)
	})
}

// lacking returns a swarm in which peer 1 has only chunk 0 and its neighbours have all
// others. So they are interested until the test ends.
func lacking(neighbours, chunks int) swarmtest.Crowd {
	crowd := swarmtest.Crowd{Peers: 1 + neighbours, Chunks: chunks, Held: map[labrpc.NodeID][]int{1: {0}}}
	for p := 2; p <= 1+neighbours; p++ {
		crowd.Played = append(crowd.Played, labrpc.NodeID(p))
		for i := 1; i < chunks; i++ {
			crowd.Held[labrpc.NodeID(p)] = append(crowd.Held[labrpc.NodeID(p)], i)
		}
	}
	return crowd
}

// Peers 2 to 4 upload one chunk per second each, peers 5 and 6 one in five seconds, and
// the others none, although peer 7 requests chunks. Later peers 2 to 4 stop, and their earlier
// uploads no longer count.
func TestTitForTat3B(t *testing.T) {
	runSwarm(t, lacking(12, 400), func(s *swarmtest.Swarm) {
		for _, p := range peers(5, 6, 7, 8, 9, 10, 11, 12, 13, 2, 3, 4) {
			s.Play(p).ShakeHands(1)
		}
		s.Play(7).AskAgain(1, 0, 2*time.Second)
		for _, p := range peers(2, 3, 4) {
			s.Play(p).Pace(time.Second)
			s.Play(p).SayUnchoke(1)
		}
		for _, p := range peers(5, 6) {
			s.Play(p).Pace(5 * time.Second)
			s.Play(p).SayUnchoke(1)
		}
		s.Sleep(2*s.Options.Choke + time.Second)
		s.ExpectUnchoked(swarmtest.TitForTat, 1, 3*s.Options.Choke, 2, 3, 4)

		for _, p := range peers(2, 3, 4) {
			s.Play(p).SayChoke(1)
		}
		s.Play(7).Pace(5 * time.Second)
		s.Play(7).SayUnchoke(1)
		s.Sleep(4*s.Options.Choke + time.Second)
		s.ExpectUnchoked(swarmtest.TitForTat, 1, 2*s.Options.Choke, 5, 6, 7)
	})
}

// Two peers have half of the file each. Neither has sent anything to the other, so one
// of them must begin.
func TestTwoHalvesMakeAWhole3B(t *testing.T) {
	halves := map[labrpc.NodeID][]int{1: {0, 1, 2, 3, 4}, 2: {5, 6, 7, 8, 9}}
	runSwarm(t, swarmtest.Crowd{Peers: 2, Chunks: 10, Held: halves}, func(s *swarmtest.Swarm) {
		s.WaitForFile(swarmtest.OptimisticUnchoke, 2*s.Options.Optimistic, 1, 2)
	})
}

// Peer 2 crashes while a request to it is in flight. In the second run, two of fourteen
// peers crash shortly before others would unchoke them. Their slots must go to others.
func TestNeighbourDies3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 3, Chunks: 4, Seeds: peers(2, 3), Played: peers(2, 3)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.Play(2).Pace(time.Hour)
		for _, p := range crowd.Played {
			s.Play(p).ShakeHands(1)
			s.Play(p).SayUnchoke(1)
		}
		s.Play(2).WaitUntilAsked(swarmtest.SwarmFinishes, 1, 5*time.Second)
		s.Crash(2)
		s.WaitForFile(swarmtest.GoneIsGone, 30*time.Second, 1)
	})
	crowd = swarmtest.Crowd{Peers: 14, Chunks: 100, Seeds: peers(1)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.Sleep(17300 * time.Millisecond)
		s.Crash(5, 9)
		s.WaitForFile(swarmtest.GoneIsGone, 4*s.Bound(), 2, 3, 4, 6, 7, 8, 10, 11, 12, 13, 14)
	})
}

// The tracker crashes when peers 2 to 4 have found the seed. They continue, but peer 5,
// which arrives later, finds no other peer.
func TestTrackerDies3B(t *testing.T) {
	runSwarm(t, swarmtest.Crowd{Peers: 5, Chunks: 80, Seeds: peers(1), Late: peers(5)}, func(s *swarmtest.Swarm) {
		s.WaitFor(swarmtest.SwarmFinishes, "the first chunk of each peer",
			time.Minute, func() bool { return min(s.Got(2), s.Got(3), s.Got(4)) > 0 })
		s.CrashTracker()
		s.Join(5)
		s.WaitForFile(swarmtest.GoneIsGone, 4*s.Bound(), 2, 3, 4)
		s.ExpectLost(5)
	})
}
