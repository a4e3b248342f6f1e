package chord_test

import (
	"testing"
	"time"

	"distlabs/grader/skip"
	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/lab3-chord/searchtest"
	"distlabs/lab3-chord/swarmtest"
	"distlabs/labrpc"
)

// The grader builds the tests of this folder together with the public tests, in place of
// this file. It declares what they use of them, so that editors and go vet resolve it, and
// "go test" skips them.

//lint:file-ignore U1000 Instructors' own hidden tests may use any of these names.

func TestMain(m *testing.M) { skip.Hidden(m) }

const ms = time.Millisecond

type songs = map[labrpc.NodeID]chordapi.Share

var (
	slides, trio chordtest.RingSetup
	film, song   chordapi.InfoHash

	number           func(uint64) chordapi.ID
	on, nodes, peers func(...labrpc.NodeID) []labrpc.NodeID
	machines         func(from, to labrpc.NodeID) []labrpc.NodeID
	oneTable         func(*chordtest.Machines, int)
	moving           func(size int, members ...labrpc.NodeID) chordtest.RingSetup
	lacking          func(neighbours, chunks int) swarmtest.Crowd
	tolerantRing     func(chordtest.RingSetup) chordtest.RingSetup
	tolerantSwarm    func(swarmtest.Crowd) swarmtest.Crowd

	expectJoinAndOwner, expectValuesAreStoredAgain func(*testing.T)

	runRing     func(*testing.T, chordtest.RingSetup, func(*chordtest.Ring))
	runNapster  func(*testing.T, searchtest.Napster, func(*searchtest.Hub))
	runGnutella func(*testing.T, searchtest.Gnutella, func(*searchtest.Overlay))
	runKazaa    func(*testing.T, searchtest.Kazaa, func(*searchtest.Tiers))
	runSwarm    func(*testing.T, swarmtest.Crowd, func(*swarmtest.Swarm))
	runMeeting  func(*testing.T, swarmtest.Meetings, func(*swarmtest.Meeting))
	runTree     func(*testing.T, chordtest.Tree, func(*chordtest.Grove))
)
