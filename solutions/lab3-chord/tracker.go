package chord

import (
	"maps"
	"slices"
	"sync"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// A Tracker stores which peers are in the swarm of each torrent. It has none of the
// files.
//
// After a restart it has no peers until they announce themselves again.
type Tracker struct {
	env *labrpc.Env           // immutable
	o   chordapi.SwarmOptions // immutable

	mu     sync.Mutex
	swarms map[chordapi.InfoHash]map[labrpc.NodeID]time.Time // time of the last announcement; protected by mu
}

// NewTracker returns a tracker without peers.
func NewTracker(env *labrpc.Env, o chordapi.SwarmOptions) *Tracker {
	return &Tracker{env: env, o: o, swarms: make(map[chordapi.InfoHash]map[labrpc.NodeID]time.Time)}
}

// Announce adds args.From to the swarm of args.Torrent, and replies with other peers of
// this swarm, each once. If there are more than o.View, it replies with o.View of them,
// chosen at random each time.
//
// A peer is removed from a swarm if it hasn't announced that torrent for longer than
// o.Forget.
func (t *Tracker) Announce(args *chordapi.AnnounceArgs, reply *chordapi.AnnounceReply) {
	now := t.env.Clock().Now()
	t.mu.Lock()
	defer t.mu.Unlock()
	swarm := t.swarms[args.Torrent]
	if swarm == nil {
		swarm = make(map[labrpc.NodeID]time.Time)
		t.swarms[args.Torrent] = swarm
	}
	swarm[args.From] = now
	maps.DeleteFunc(swarm, func(_ labrpc.NodeID, heard time.Time) bool { return now.Sub(heard) > t.o.Forget })

	peers := slices.Sorted(maps.Keys(swarm)) // the order of a map does not depend on the seed
	peers = slices.DeleteFunc(peers, func(p labrpc.NodeID) bool { return p == args.From })
	t.env.Rand().Shuffle(len(peers), func(i, j int) { peers[i], peers[j] = peers[j], peers[i] })
	reply.Peers = peers[:min(len(peers), t.o.View)]
}
