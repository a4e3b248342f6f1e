package labrpc

import "fmt"

// A stream numbers and counts the messages from one node to another, or the messages of an end made by MakeEnd.
type stream struct {
	key     uint64 // the same in every run
	sent    uint64 // the number of requests
	refused uint64 // the number of calls after a crash, which depends on the Go scheduler
	tally   Tally
}

// A Tally counts messages.
type Tally struct {
	Requests, Replies int64 // the messages that were sent
	Lost, Duplicates  int64 // the messages that were lost, and the requests that arrived again
	Bytes             int64 // the size of the requests and replies, encoded with gob
}

func (t Tally) String() string {
	return fmt.Sprintf("%d requests, %d replies, %d bytes", t.Requests, t.Replies, t.Bytes)
}

// Counts holds the message counts of a network since it began.
type Counts struct {
	Total   Tally               // all messages
	Nodes   []Tally             // by sender
	Links   map[[2]NodeID]Tally // by the caller and the called node
	Methods map[string]Tally    // by method, such as "Raft.RequestVote"
}

// Counts returns the numbers of messages so far.
func (n *Network) Counts() Counts {
	out := Counts{Links: make(map[[2]NodeID]Tally), Methods: make(map[string]Tally)}
	n.do(func() {
		out.Total = n.total
		for _, nd := range n.nodes {
			out.Nodes = append(out.Nodes, nd.tally)
		}
		for link, s := range n.streams {
			out.Links[link] = s.tally
		}
		for method, t := range n.methods {
			out.Methods[method] = *t
		}
	})
	return out
}

//go:norace
func (n *Network) count(s *stream, method string, sender NodeID, add func(*Tally)) {
	add(&n.total)
	add(&s.tally)
	if sender >= 0 && int(sender) < len(n.nodes) {
		add(&n.nodes[sender].tally)
	}
	t, ok := n.methods[method]
	if !ok {
		t = new(Tally)
		n.methods[method] = t
	}
	add(t)
}
