package chord_test

import (
	"slices"
	"testing"
	"time"

	"distlabs/lab3-chord"
	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/lab3-chord/swarmtest"
	"distlabs/labrpc"
)

// Sixteen Chord nodes form one table, so each must find the values that the others have stored. Then they announce
// themselves for a torrent, one after another, and each must learn of all the earlier ones.
func TestRingIsOneTable3E(t *testing.T) {
	const count = 16
	finders := make([]chordapi.Finder, count)
	newNode := func(env *labrpc.Env) joiner {
		ring := newRing(env, 0, 0)
		finders[env.ID()] = withoutTracker(env, ring)
		return ring
	}
	chordtest.RunTable(t, newNode, count, func(m *chordtest.Machines) {
		oneTable(m, count)
		for p := range labrpc.NodeID(count) {
			found, ok := finders[p].Announce(film)
			if !ok {
				m.Fail(swarmtest.Rules.Broken(swarmtest.PeersAreFound,
					"Announce on node %d returned false, although all nodes of the ring are up", p))
			}
			if want := machines(0, p-1); !slices.Equal(slices.Sorted(slices.Values(found)), want) {
				m.Fail(swarmtest.Rules.Broken(swarmtest.PeersAreFound,
					"Announce on node %d returned the peers %v; expected %v, which had already announced themselves",
					p, found, want))
			}
		}
	})
}

// The peers of a swarm without a tracker form a ring. The node that owns the info hash crashes, the ring recovers,
// and peer 8 arrives. It must download the file, too.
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

// The peers of a swarm without a tracker are the nodes of a Kademlia tree. The node that owns the info hash crashes,
// the tree recovers, and peer 8 arrives. It must download the file, too.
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
	runSwarm(t, tolerantSwarm(crowd), func(s *swarmtest.Swarm) {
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
