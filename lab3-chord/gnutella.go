package chord

import (
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// A Servent is a peer of Gnutella. It is connected to a few other servents, its
// neighbours, and floods queries and pings.
type Servent struct {
	// Your fields here (3A).
}

// NewServent returns a servent that shares the given files and has no neighbours.
func NewServent(env *labrpc.Env, o chordapi.GnutellaOptions, share chordapi.Share) *Servent {
	// Your code here (3A).
	return &Servent{}
}

// Start makes the servent ping its neighbours every Period until it is killed. If it has
// fewer than o.Neighbours, it also looks for more, and its pings start with o.TTL.
// Otherwise their TTL is 1. Start returns immediately. It is called once, when other
// nodes can reach the servent.
func (s *Servent) Start() {
	// Your code here (3A).
}

// Kill stops the servent. It sends nothing after that.
func (s *Servent) Kill() {
	// Your code here (3A).
}

// Join connects the servent to known, and reports whether known has responded.
func (s *Servent) Join(known labrpc.NodeID) bool {
	// Your code here (3A).
	return false
}

// Neighbours returns the present neighbours, in any order.
func (s *Servent) Neighbours() []labrpc.NodeID {
	// Your code here (3A).
	return nil
}

// Search floods a query with a TTL of o.TTL. Then it sleeps for the time wait, and returns
// the hits that have arrived, each file of each owner once. They may include files of this
// servent.
func (s *Servent) Search(query string, wait time.Duration) []chordapi.Hit {
	// Your code here (3A).
	return nil
}

// Connect makes args.From a neighbour, even if the servent has enough.
func (s *Servent) Connect(args *chordapi.ConnectArgs, reply *chordapi.Ack) {
	// Your code here (3A).
}

// Ping handles a ping: the servent answers it with a pong, and forwards it.
func (s *Servent) Ping(args *chordapi.ServentPingArgs, reply *chordapi.Ack) {
	// Your code here (3A).
}

// Pong handles the answer to a ping that this servent has sent or forwarded. It ignores
// any other pong.
func (s *Servent) Pong(args *chordapi.ServentPongArgs, reply *chordapi.Ack) {
	// Your code here (3A).
}

// Query handles a query: the servent answers it with one Hit that contains all its
// matching files, if there are any, and forwards it.
func (s *Servent) Query(args *chordapi.QueryArgs, reply *chordapi.Ack) {
	// Your code here (3A).
}

// Hit handles the answer to a query that this servent has sent or forwarded. It ignores
// any other hit.
func (s *Servent) Hit(args *chordapi.HitArgs, reply *chordapi.Ack) {
	// Your code here (3A).
}
