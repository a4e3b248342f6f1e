package chord_test

import (
	"testing"
	"time"

	chord "distlabs/lab3-chord"
	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/lab3-chord/swarmtest"
	"distlabs/labrpc"
)

// Node 3 is silent for too long and is forgotten, although it announces itself for another torrent. Later, so are all
// except the peer that announces itself. The owner must not name peers that it has forgotten. Then another node is the
// owner, which knows no peers yet. Node 1 must not get those that it was told of long ago.
func TestSilentAreGone3E(t *testing.T) {
	runMeeting(t, swarmtest.Meetings{Machines: 4, Options: unusual}, func(m *swarmtest.Meeting) {
		m.InCharge(film, 0)
		m.InCharge(song, 0)
		m.Announce(film, 1, 2, 3)
		m.Sleep(m.Options.Forget - time.Second)
		m.ExpectFound(swarmtest.SilentAreGone, film, 1, 2, 3)
		m.Announce(film, 2)
		m.Announce(song, 3)
		m.Sleep(m.Options.Period + 2*time.Second)
		m.ExpectFound(swarmtest.SilentAreGone, film, 1, 2)
		m.Sleep(m.Options.Forget + m.Options.Period + time.Second)
		m.ExpectFound(swarmtest.SilentAreGone, film, 2)
		m.Sleep(m.Options.Forget + m.Options.Period + time.Second)
		m.InCharge(film, 3)
		m.ExpectFound(swarmtest.SilentAreGone, film, 1)
	})
}

// Node 1 was the owner and is still up, but now node 2 is the owner. Peers must look for the owner at each
// announcement, and not return to the old one. Node 1 still owns another torrent, and must keep its list. In the second
// run there are twelve peers, and each reply must name only five. In the third run, the table finds no owner, so
// Announce must return false.
func TestAnotherComesToBeInCharge3E(t *testing.T) {
	runMeeting(t, swarmtest.Meetings{Machines: 4}, func(m *swarmtest.Meeting) {
		m.InCharge(film, 1)
		m.InCharge(song, 1)
		m.Announce(film, 0, 1)
		m.Announce(song, 0, 2)
		m.InCharge(film, 2)
		m.Announce(film, 0, 1, 2)
		m.ExpectFound(swarmtest.AskedEachTime, film, 3, 0, 1, 2)
		m.ExpectFound(swarmtest.AskedEachTime, film, 0, 1, 2, 3)
		m.ExpectFound(swarmtest.PeersAreFound, song, 3, 0, 2)
	})
	o := chordapi.UsualSwarm()
	o.View = 5
	runMeeting(t, swarmtest.Meetings{Machines: 12, Options: o}, func(m *swarmtest.Meeting) {
		m.InCharge(film, 11)
		m.Announce(film, machines(0, 11)...)
		m.ExpectSome(film, 0, 5)
	})
	runMeeting(t, swarmtest.Meetings{Machines: 2}, func(m *swarmtest.Meeting) { m.ExpectNobody(film, 1) })
}

// The tracker is down, and peer 1 has the file. Peer 5 arrives after the others have become neighbours. The owner
// crashes before peer 6 arrives. All peers must find each other without the tracker, and download the file.
func TestSwarmWhoseTrackerDied3E(t *testing.T) {
	oracle := swarmtest.NewOracle()
	finder := func(env *labrpc.Env) chordapi.Finder { return withoutTracker(env, oracle.At(env)) }
	crowd := swarmtest.Crowd{Peers: 6, Chunks: 8, Seeds: peers(1), Late: peers(5, 6), Finder: finder}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.CrashTracker()
		oracle.InCharge(s.Meta.InfoHash.Key(), 2)
		s.WaitForFile(swarmtest.SwarmGoesOn, time.Minute, 2, 3, 4)
		s.Join(5)
		s.WaitForFile(swarmtest.SwarmGoesOn, time.Minute, 5)
		s.Sleep(s.Options.Period)
		s.Crash(2)
		oracle.InCharge(s.Meta.InfoHash.Key(), 3)
		s.Sleep(s.Options.Period)
		s.Join(6)
		s.WaitForFile(swarmtest.SwarmGoesOn, time.Minute, 6)
	})
}

// Sixteen Chord nodes are one table: each must find the values that any other has stored, and nothing under other keys.
func TestRingIsOneTable3E(t *testing.T) {
	chordtest.RunTable(t, func(env *labrpc.Env) joiner { return newRing(env, 0, 0) }, 16, func(m *chordtest.Machines) {
		oneTable(m, 16)
	})
}

// The peers of a swarm without a tracker form a ring. The owner of the file crashes, the ring recovers, and peer 8
// arrives. It must download the file, too.
func TestSwarmOnARing3E(t *testing.T) {
	swarmOnATable(t, func(env *labrpc.Env) joiner {
		ring := newRing(env, 1, 2*time.Second)
		env.Serve(ring)
		return ring
	})
}

// newRing creates a node of a ring. The node first forms the ring.
func newRing(env *labrpc.Env, first labrpc.NodeID, stabilise time.Duration) joiner {
	ring := chord.NewChord(env, chordapi.RingOptions{Bits: chordapi.MaxBits, Successors: 3, Stabilise: stabilise})
	if env.ID() == first {
		ring.Form([]chordapi.Contact{ring.State().Self})
	}
	return ring
}

// The peers of a swarm without a tracker are the nodes of a Kademlia tree. The owner of the file crashes, the tree
// recovers, and peer 8 arrives. It must download the file, too.
func TestSwarmOnATree3K(t *testing.T) {
	swarmOnATable(t, func(env *labrpc.Env) joiner {
		o := chordapi.TreeOptions{Bits: chordapi.MaxBits, K: 4, Alpha: 3, Refresh: 10 * time.Second}
		tree := chord.NewKademlia(env, o)
		env.Serve(tree)
		return tree
	})
}

// A joiner is a node of a distributed hash table.
type joiner interface {
	chordapi.DHT
	Join(known labrpc.NodeID) error
}

// swarmOnATable runs a swarm whose tracker is down. The peers find each other through a
// hash table that they form themselves. Peer 1 starts the table and has the file. Each
// of the others joins through the one before it.
func swarmOnATable(t *testing.T, newTable func(*labrpc.Env) joiner) {
	tables := make(map[labrpc.NodeID]joiner)
	finder := func(env *labrpc.Env) chordapi.Finder {
		tables[env.ID()] = newTable(env)
		return withoutTracker(env, tables[env.ID()])
	}
	crowd := swarmtest.Crowd{Peers: 8, Chunks: 8, Seeds: peers(1), Late: machines(2, 8), Finder: finder}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		enters := func(p, known labrpc.NodeID) {
			s.Join(p)
			for deadline := s.Now() + time.Minute; ; s.Sleep(time.Second) {
				err := tables[p].Join(known) // while the table changes, this may fail
				if err == nil {
					return
				}
				if s.Now() >= deadline {
					s.Failf(swarmtest.SwarmGoesOn, "peer %d tried to join through peer %d, but Join returned an error: %v",
						p, known, err)
				}
			}
		}
		s.CrashTracker()
		for _, p := range machines(2, 7) {
			enters(p, p-1)
		}
		s.WaitForFile(swarmtest.SwarmGoesOn, 2*time.Minute, machines(2, 7)...)
		owner, err := tables[7].Owner(s.Meta.InfoHash.Key())
		if err != nil {
			s.Failf(swarmtest.SwarmGoesOn, "Owner on peer 7 returned an error: %v", err)
		}
		s.Crash(owner)
		s.Sleep(3 * s.Options.Period)
		enters(8, 2+owner%6)
		s.WaitForFile(swarmtest.SwarmGoesOn, 2*time.Minute, 8)
	})
}

// withoutTracker creates a Trackerless and registers it as a service.
func withoutTracker(env *labrpc.Env, table chordapi.DHT) chordapi.Finder {
	f := chord.NewTrackerless(env, table, chordapi.UsualSwarm())
	env.Serve(f)
	return f
}
