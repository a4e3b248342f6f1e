package chord

import (
	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// A Tracker stores which peers are in the swarm of each torrent. It has none of the
// files.
//
// After a restart it has no peers until they announce themselves again.
type Tracker struct {
	// Your fields here (3B).
}

// NewTracker returns a tracker without peers.
func NewTracker(env *labrpc.Env, o chordapi.SwarmOptions) *Tracker {
	// Your code here (3B).
	return &Tracker{}
}

// Announce adds args.From to the swarm of args.Torrent, and replies with other peers of
// this swarm, each once. If there are more than o.View, it replies with o.View of them,
// chosen at random each time.
//
// A peer is removed from a swarm if it hasn't announced that torrent for longer than
// o.Forget.
func (t *Tracker) Announce(args *chordapi.AnnounceArgs, reply *chordapi.AnnounceReply) {
	// Your code here (3B).
}
