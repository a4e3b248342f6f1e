package chordapi

import (
	"fmt"
	"time"

	"distlabs/labrpc"
)

// GnutellaOptions are the options of a servent.
//
// Servents exchange the messages Servent.Connect, Servent.Ping, Servent.Pong,
// Servent.Query and Servent.Hit. The reply to each of them is an Ack.
type GnutellaOptions struct {
	TTL        int           // initial TTL of queries, and of pings that look for neighbours; usually DefaultTTL
	Neighbours int           // a servent with fewer neighbours looks for more
	Period     time.Duration // interval between pings
}

// DefaultTTL is the usual initial TTL of Gnutella.
const DefaultTTL = 7

// A MessageID identifies a query or ping. It is a random number, and does not show
// which node chose it.
type MessageID uint64

// String returns the number in hexadecimal digits: 0xce136067b21eea07.
func (id MessageID) String() string { return fmt.Sprintf("0x%x", uint64(id)) }

// ConnectArgs makes the sender and the receiver neighbours.
type ConnectArgs struct {
	From labrpc.NodeID
}

// ServentPingArgs asks all servents that it reaches for a pong.
type ServentPingArgs struct {
	ID   MessageID
	TTL  int           // remaining hops, including this one: at least 1
	From labrpc.NodeID // the neighbour that sends it on this hop
}

// ServentPongArgs answers a ping. It travels back along the path of the ping.
type ServentPongArgs struct {
	ID      MessageID     // of the ping
	Servent labrpc.NodeID // the servent that answers
}

// QueryArgs searches for files (Servent.Query, Supernode.Query).
type QueryArgs struct {
	ID    MessageID
	TTL   int           // remaining hops, including this one: at least 1
	From  labrpc.NodeID // the neighbour that sends it on this hop
	Query string        // words separated by spaces
}

// HitArgs contains the files that one node has found. It travels back along the path
// of the query (Servent.Hit, Supernode.Hit, OrdinaryNode.Hit).
type HitArgs struct {
	ID   MessageID // of the query
	Hits []Hit
}
