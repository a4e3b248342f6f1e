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
	// Your fields here (3E).
}

// NewTrackerless returns a Trackerless that uses the given hash table. The caller
// registers it as a service. A Trackerless uses only o.Forget and o.View.
func NewTrackerless(env *labrpc.Env, table chordapi.DHT, o chordapi.SwarmOptions) *Trackerless {
	// Your code here (3E).
	return &Trackerless{}
}

// Announce looks up the owner of the torrent's [chordapi.InfoHash.Key] and announces
// this node there with Trackerless.Track. It does this for every announcement, even if
// this node is the owner. If there is no owner or it does not respond, ok is false.
func (t *Trackerless) Announce(torrent chordapi.InfoHash) (peers []labrpc.NodeID, ok bool) {
	// Your code here (3E).
	return nil, false
}

// Track handles the announcement of a peer like [Tracker.Announce].
func (t *Trackerless) Track(args *chordapi.AnnounceArgs, reply *chordapi.AnnounceReply) {
	// Your code here (3E).
}
