package solotest

import (
	"slices"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// A peer is one of the servers that the test plays. It has no timers: steps decide when it acts.
type peer struct {
	term      int
	vote      labrpc.NodeID
	log       *entry
	committed *entry
	hasLeader bool // it is the leader of its term, or has heard from it
}

// handle changes the peer as a request demands, and returns the reply.
func (p *peer) handle(m request) reply {
	if m.term > p.term {
		p.term = m.term
		p.vote = raftapi.Nobody
		p.hasLeader = false
	}
	r := reply{method: m.method, term: p.term}
	switch {
	case m.term < p.term:
	case m.method == requestVote:
		free := p.vote == raftapi.Nobody || p.vote == m.from
		if r.yes = free && !p.log.newer(m.last); r.yes {
			p.vote = m.from
		}
	default:
		p.hasLeader = true
		if r.yes = p.log.has(m.prev); r.yes {
			p.log = p.log.with(m.last)
			p.committed = p.committed.with(m.last.upTo(m.commit))
		}
	}
	return r
}

// A reign is a term that a peer has won.
type reign struct {
	leader    labrpc.NodeID
	term      int
	log       *entry
	committed *entry
	match     []int // by server
}

// stored records that a server has stored the leader's log up to an index, and commits what a majority stores.
func (g *reign) stored(server labrpc.NodeID, index int) {
	g.match[server] = max(g.match[server], index)
	g.match[g.leader] = g.log.index
	if e := g.log.upTo(quorum(slices.Clone(g.match))); e.term == g.term {
		g.committed = g.committed.with(e)
	}
}

// A cluster is everything except the real server and its service.
type cluster struct {
	peers  []peer           // by server; the element of the real server is not used
	bids   []request        // the vote request of each election that a peer has started
	backed map[request]bool // the bids for which the real server has voted
	reigns []*reign
}

func newCluster(servers int) cluster {
	blank := peer{vote: raftapi.Nobody, log: empty, committed: empty}
	return cluster{peers: slices.Repeat([]peer{blank}, servers), backed: make(map[request]bool)}
}

// campaign lets a peer start the election of a bid, unless it has done so.
func (c *cluster) campaign(bid request) {
	if candidate := &c.peers[bid.from]; candidate.term < bid.term {
		candidate.handle(bid)
		c.bids = append(c.bids, bid)
	}
}

// open reports whether the peer of a bid is still a candidate in its term.
func (c *cluster) open(bid request) bool {
	candidate := c.peers[bid.from]
	return candidate.term == bid.term && !candidate.hasLeader
}

// elect sends a bid to peers until it has a majority. It returns the new reign, or nil if the peer has not won.
func (c *cluster) elect(bid request, voters []labrpc.NodeID) *reign {
	c.campaign(bid)
	votes := 1
	if c.backed[bid] {
		votes++
	}
	won := func() bool { return 2*votes > len(c.peers) }
	for _, voter := range voters {
		if voter != bid.from && !won() && c.peers[voter].handle(bid).yes {
			votes++
		}
	}
	if !won() {
		return nil
	}
	winner := &c.peers[bid.from]
	winner.hasLeader = true
	g := &reign{
		leader:    bid.from,
		term:      bid.term,
		log:       winner.log,
		committed: winner.committed,
		match:     make([]int, len(c.peers)),
	}
	c.reigns = append(c.reigns, g)
	return g
}

// lasts reports whether the leader of a reign is still in its term.
func (c *cluster) lasts(g *reign) bool { return c.peers[g.leader].term == g.term }

// replicate lets the leader of a reign that lasts copy its log, up to last, to other peers.
func (c *cluster) replicate(g *reign, last *entry, followers []labrpc.NodeID) {
	for _, follower := range followers {
		m := request{method: appendEntries, term: g.term, prev: empty, last: last, commit: g.committed.index}
		if follower != g.leader && c.peers[follower].handle(m).yes {
			g.stored(follower, last.index)
		}
	}
	c.peers[g.leader].log = g.log
	c.peers[g.leader].committed = g.committed
}
