package chord

import (
	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// A Trackerless announces its node to the owner of a torrent in a hash table. It is also
// the tracker of the torrents that its own node owns. It implements [chordapi.Finder].
//
// The peers are not stored in the hash table. A new owner learns of all peers when each
// has announced itself once.
type Trackerless struct {
	env     *labrpc.Env  // immutable
	table   chordapi.DHT // immutable
	tracker *Tracker     // has its own lock
}

// NewTrackerless returns a Trackerless that uses the given hash table. The caller
// registers it as a service. A Trackerless uses only o.Forget and o.View.
func NewTrackerless(env *labrpc.Env, table chordapi.DHT, o chordapi.SwarmOptions) *Trackerless {
	return &Trackerless{env: env, table: table, tracker: NewTracker(env, o)}
}

// Announce looks up the owner of the torrent's [chordapi.InfoHash.Key] and announces
// this node there with Trackerless.Track. It does this for every announcement, even if
// this node is the owner. If there is no owner or it does not respond, ok is false.
func (t *Trackerless) Announce(torrent chordapi.InfoHash) (peers []labrpc.NodeID, ok bool) {
	owner, err := t.table.Owner(torrent.Key())
	if err != nil {
		return nil, false
	}
	args := &chordapi.AnnounceArgs{From: t.env.ID(), Torrent: torrent}
	var reply chordapi.AnnounceReply
	ok = t.env.Peer(owner).Call("Trackerless.Track", args, &reply)
	return reply.Peers, ok
}

// Track handles the announcement of a peer like [Tracker.Announce].
func (t *Trackerless) Track(args *chordapi.AnnounceArgs, reply *chordapi.AnnounceReply) {
	t.tracker.Announce(args, reply)
}
