package chordapi

import (
	"fmt"

	"distlabs/labrpc/trace"
)

// The String methods of the messages are for diagrams and short runs. They omit the sender,
// because an arrow shows it.

func init() {
	trace.Describe("Chord.Next", NextArgs{}, NextReply{})
	trace.Describe("Chord.Neighbours", NeighboursArgs{}, NeighboursReply{})
	trace.Describe("Chord.Notify", NotifyArgs{}, NotifyReply{})
	trace.Describe("Chord.NewSuccessor", NewSuccessorArgs{}, nil)
	trace.Describe("Chord.Take", TakeArgs{}, TakeReply{})
	trace.Describe("Chord.Leaving", LeavingArgs{}, LeavingReply{})
	trace.Describe("Chord.Ping", PingArgs{}, PingReply{})
	trace.Describe("Chord.Store", StoreArgs{}, StoreReply{})
	trace.Describe("Chord.Fetch", FetchArgs{}, FetchReply{})
	for _, service := range []string{"Servent.", "Supernode."} {
		trace.Describe(service+"Query", QueryArgs{}, nil)
		trace.Describe(service+"Hit", HitArgs{}, nil)
	}
	trace.Describe("OrdinaryNode.Hit", HitArgs{}, nil)
	trace.Describe("Torrent.Handshake", HandshakeArgs{}, HandshakeReply{})
	trace.Describe("Torrent.Have", HaveArgs{}, nil)
	trace.Describe("Torrent.Unchoke", UnchokeArgs{}, nil)
	trace.Describe("Torrent.Choke", ChokeArgs{}, nil)
	trace.Describe("Torrent.Request", RequestArgs{}, RequestReply{})

	trace.Describe("Index.Register", RegisterArgs{}, nil)
	trace.Describe("Index.Leave", LeaveArgs{}, nil)
	trace.Describe("Index.Query", IndexQueryArgs{}, IndexQueryReply{})
	trace.Describe("Library.Fetch", BlockArgs{}, BlockReply{})
	trace.Describe("Servent.Connect", ConnectArgs{}, nil)
	trace.Describe("Servent.Ping", ServentPingArgs{}, nil)
	trace.Describe("Servent.Pong", ServentPongArgs{}, nil)
	trace.Describe("Supernode.Publish", RegisterArgs{}, PublishReply{})
	trace.Describe("Supernode.Search", SearchArgs{}, nil)
	trace.Describe("Tracker.Announce", AnnounceArgs{}, AnnounceReply{})
	trace.Describe("Trackerless.Track", AnnounceArgs{}, AnnounceReply{})
	trace.Describe("Kademlia.Ping", HelloArgs{}, HelloReply{})
	trace.Describe("Kademlia.FindNode", FindNodeArgs{}, FindNodeReply{})
	trace.Describe("Kademlia.FindValue", FindValueArgs{}, FindValueReply{})
	trace.Describe("Kademlia.Store", KeepArgs{}, nil)
}

// either returns yes if ok is true, and otherwise no.
func either(ok bool, yes, no string) string {
	if ok {
		return yes
	}
	return no
}

// String returns a text such as "next node for 5" or "next node for 5, avoid [3]".
func (a NextArgs) String() string {
	text := fmt.Sprintf("next node for %v", a.ID)
	if len(a.Avoid) > 0 {
		text += fmt.Sprintf(", avoid %v", a.Avoid)
	}
	return text
}

// String returns "owner 7", "continue at 3" or "lost".
func (r NextReply) String() string {
	if r.Lost {
		return "lost"
	}
	return fmt.Sprintf("%s %v", either(r.Done, "owner", "continue at"), r.Node)
}

// String returns "neighbours?".
func (NeighboursArgs) String() string { return "neighbours?" }

// String returns "predecessor 3, successors [5 7]".
func (r NeighboursReply) String() string {
	return fmt.Sprintf("predecessor %s, successors %v",
		either(r.HasPredecessor, r.Predecessor.String(), "unknown"), r.Successors)
}

// String returns "notify: predecessor 3", and ", joining" if the node joins.
func (a NotifyArgs) String() string {
	return fmt.Sprintf("notify: predecessor %v%s", a.Node, either(a.Joining, ", joining", ""))
}

// String returns a text such as "accepted, predecessor was 2".
func (r NotifyReply) String() string {
	return fmt.Sprintf("%s, predecessor was %s",
		either(r.Accepted, "accepted", "refused"), either(r.HasPredecessor, r.Predecessor.String(), "unknown"))
}

// String returns "new successor 3".
func (a NewSuccessorArgs) String() string { return fmt.Sprintf("new successor %v", a.Node) }

// String returns "take 2 items".
func (a TakeArgs) String() string { return fmt.Sprintf("take %d items", len(a.Items)) }

// String returns "taken" or "refused".
func (r TakeReply) String() string { return either(r.Taken, "taken", "refused") }

// String returns "3 leaves, with 2 items".
func (a LeavingArgs) String() string {
	return fmt.Sprintf("%v leaves, with %d items", a.Node, len(a.Items))
}

// String returns "items taken" or "no items taken".
func (r LeavingReply) String() string { return either(r.Taken, "items taken", "no items taken") }

// String returns "ping".
func (PingArgs) String() string { return "ping" }

// String returns "in a ring" or "in no ring".
func (r PingReply) String() string { return either(r.InRing, "in a ring", "in no ring") }

// String returns `store "k" = "v"`.
func (a StoreArgs) String() string { return fmt.Sprintf("store %q = %q", a.Key, a.Value) }

// String returns "stored" or "not the owner".
func (r StoreReply) String() string { return either(r.Mine, "stored", "not the owner") }

// String returns `fetch "k"`.
func (a FetchArgs) String() string { return fmt.Sprintf("fetch %q", a.Key) }

// String returns the value, "no value" or "not the owner".
func (r FetchReply) String() string {
	return either(r.Mine, either(r.Found, fmt.Sprintf("%q", r.Value), "no value"), "not the owner")
}

// String returns `query "a b", TTL 7`.
func (a QueryArgs) String() string { return fmt.Sprintf("query %q, TTL %d", a.Query, a.TTL) }

// String returns "hit: 2 files".
func (a HitArgs) String() string { return fmt.Sprintf("hit: %d files", len(a.Hits)) }

// chunks returns "2 of 3 chunks".
func chunks(have []bool) string {
	n := 0
	for _, has := range have {
		if has {
			n++
		}
	}
	return fmt.Sprintf("%d of %d chunks", n, len(have))
}

// String returns "handshake, has 2 of 3 chunks".
func (a HandshakeArgs) String() string { return "handshake, has " + chunks(a.Have) }

// String returns "has 2 of 3 chunks".
func (r HandshakeReply) String() string { return "has " + chunks(r.Have) }

// String returns "has chunks [1 2]".
func (a HaveArgs) String() string { return fmt.Sprintf("has chunks %v", a.Chunks) }

// String returns "unchoke".
func (UnchokeArgs) String() string { return "unchoke" }

// String returns "choke".
func (ChokeArgs) String() string { return "choke" }

// String returns "request chunk 3".
func (a RequestArgs) String() string { return fmt.Sprintf("request chunk %d", a.Chunk) }

// String returns "1024 bytes" or "no chunk".
func (r RequestReply) String() string {
	return either(len(r.Data) > 0, fmt.Sprintf("%d bytes", len(r.Data)), "no chunk")
}
