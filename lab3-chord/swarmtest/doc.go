// Package swarmtest runs the student's peers that share a file, and checks their messages and chunks:
//
//	Swarm    swarm.go        BitTorrent: a tracker and its peers (3B)
//	Meeting  trackerless.go  peers that find each other without a tracker (3E)
//
// For example, peer 1 has a file of 40 chunks, and the others download it:
//
//	crowd := swarmtest.Crowd{Peers: 5, Chunks: 40, Seeds: []labrpc.NodeID{1}}
//	swarmtest.RunSwarm(t, chord.NewTracker, chord.NewTorrent, crowd, func(s *swarmtest.Swarm) {
//		s.WaitForFile(swarmtest.SwarmFinishes, time.Minute, 2, 3, 4, 5)
//	})
//
// The steps that both worlds have, such as Crash and WaitFor, are in package peertest. A [SwarmChecker] observes
// all messages of a swarm. The file cause.go explains a violation after a check has found it.
package swarmtest
