package solutions

import (
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/swarmtest"
	"distlabs/labrpc"

	chord "distlabs/solutions/lab3-chord"
)

// afterRestart runs body once peer 1 has restarted and forgotten the seed, peer 2. The tracker is down, and peer 3
// fills peer 1's View.
func afterRestart(t *testing.T, body func(s *swarmtest.Swarm)) {
	crowd := swarmtest.Crowd{
		Peers:   3,
		Chunks:  4,
		Seeds:   []labrpc.NodeID{2},
		Played:  []labrpc.NodeID{2, 3},
		Options: chordapi.UsualSwarm(),
	}
	crowd.Options.View = 1
	swarmtest.RunSwarm(t, chord.NewTracker, chord.NewTorrent, crowd, func(s *swarmtest.Swarm) {
		s.Play(2).ShakeHands(1)
		s.CrashTracker()
		s.Crash(1)
		s.Join(1)
		s.Play(3).ShakeHands(1)
		body(s)
	})
}

func TestTorrentGreetsAFormerNeighbour3B(t *testing.T) {
	messages := map[string]func(s *swarmtest.Swarm){
		"Have":    func(s *swarmtest.Swarm) { s.Play(2).SayHave(1, 0) },
		"Unchoke": func(s *swarmtest.Swarm) { s.Play(2).SayUnchoke(1) },
		"Choke":   func(s *swarmtest.Swarm) { s.Play(2).SayChoke(1) },
		"Request": func(s *swarmtest.Swarm) { s.ExpectRefused(swarmtest.ChokedGetNothing, 2, 1, 0) },
	}
	for name, send := range messages {
		t.Run(name, func(t *testing.T) {
			afterRestart(t, func(s *swarmtest.Swarm) {
				send(s)
				s.Play(2).WaitFor(swarmtest.SwarmFinishes, "Handshake")
				s.Play(2).SayUnchoke(1)
				s.WaitForFile(swarmtest.SwarmFinishes, 5*time.Second, 1)
				if got := s.Play(2).Got("Handshake"); got != 1 {
					t.Errorf("peer 2 received %d Handshakes, want 1", got)
				}
			})
		})
	}
}

// Peer 1's Handshake is lost. It must send another one, unless peer 2 has listed its chunks in the meantime.
func TestTorrentRecoversFromALostGreeting3B(t *testing.T) {
	for _, listsChunks := range []bool{false, true} {
		afterRestart(t, func(s *swarmtest.Swarm) {
			s.Net().SetLink(1, 2, labrpc.Link{Loss: 1})
			s.While(func() { s.Play(2).SayChoke(1) }, func() {
				s.Sleep(time.Second)
				s.Net().SetLink(1, 2, labrpc.Link{Delay: labrpc.Fixed(time.Millisecond)})
				if listsChunks {
					s.Play(2).ShakeHands(1)
				}
			})
			s.Sleep(s.Net().CallTimeout())
			s.Play(2).SayUnchoke(1)
			s.WaitForFile(swarmtest.SwarmFinishes, 5*time.Second, 1)
			if listsChunks && s.Play(2).Got("Handshake") > 0 {
				t.Error("peer 1 forgot peer 2, which had sent a Handshake of its own")
			}
		})
	}
}
