package searchtest

import (
	"slices"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
)

// A PlayedServent is a scripted servent. It acknowledges and records the messages that
// it receives, and sends only what the test requests.
type PlayedServent struct {
	*peertest.Script
	o *Overlay
}

// Play returns the scripted servent with this number.
func (o *Overlay) Play(m labrpc.NodeID) *PlayedServent { return o.players[m] }

// run starts the servent on its node.
func (s *PlayedServent) run(env *labrpc.Env) {
	type Servent struct{ *PlayedServent } // the type determines the name of the service
	env.Serve(Servent{s})
}

// Connect acknowledges the message.
func (s *PlayedServent) Connect(args *chordapi.ConnectArgs, reply *chordapi.Ack) {}

// Ping acknowledges the message.
func (s *PlayedServent) Ping(args *chordapi.ServentPingArgs, reply *chordapi.Ack) {}

// Pong acknowledges the message.
func (s *PlayedServent) Pong(args *chordapi.ServentPongArgs, reply *chordapi.Ack) {}

// Query acknowledges the message.
func (s *PlayedServent) Query(args *chordapi.QueryArgs, reply *chordapi.Ack) {}

// Hit acknowledges the message.
func (s *PlayedServent) Hit(args *chordapi.HitArgs, reply *chordapi.Ack) {}

// ExpectQueries fails the test unless the servent has received the query exactly once
// with each of these TTLs, in this order.
func (s *PlayedServent) ExpectQueries(id chordapi.MessageID, ttls ...int) {
	s.expectTTLs("Query", id, ttls)
}

// ExpectPings is like ExpectQueries for pings.
func (s *PlayedServent) ExpectPings(id chordapi.MessageID, ttls ...int) {
	s.expectTTLs("Ping", id, ttls)
}

func (s *PlayedServent) expectTTLs(method string, id chordapi.MessageID, want []int) {
	var got []int
	// A ping has the same fields as a query, except Query.
	for _, q := range peertest.Received[chordapi.QueryArgs](s.Script, method) {
		if q.ID == id {
			got = append(got, q.TTL)
		}
	}
	if !slices.Equal(got, want) {
		s.o.Fail(s.wrongTTLs(method, id, got, want))
	}
}

// ExpectHits fails the test unless the servent has received one Hit from each of these
// owners, in this order.
func (s *PlayedServent) ExpectHits(id chordapi.MessageID, owners ...labrpc.NodeID) {
	var got []labrpc.NodeID
	var hits []chordapi.Hit
	for _, h := range peertest.Received[chordapi.HitArgs](s.Script, "Hit") {
		if h.ID == id && len(h.Hits) > 0 {
			got = append(got, h.Hits[0].Owner)
			hits = append(hits, h.Hits...)
		}
	}
	if !slices.Equal(got, owners) {
		s.failHits(id, hits, got, owners)
	}
}

// ExpectPongs fails the test unless the servent has received one pong of each of these
// servents.
func (s *PlayedServent) ExpectPongs(id chordapi.MessageID, servents ...labrpc.NodeID) {
	var got []labrpc.NodeID
	for _, p := range peertest.Received[chordapi.ServentPongArgs](s.Script, "Pong") {
		if p.ID == id {
			got = append(got, p.Servent)
		}
	}
	slices.Sort(got)
	if !slices.Equal(got, servents) {
		s.o.Failf(ReversePath, "servent %d received %s for ping %v; it should have received %s",
			s.Node, about.Value(s.Node, "received", sentBy("pong", got)), id,
			about.Value(s.Node, "expected", sentBy("pong", servents)))
	}
}

// LastQuery returns the ID of the latest query that the servent has received, or 0.
func (s *PlayedServent) LastQuery() (id chordapi.MessageID) {
	for _, q := range peertest.Received[chordapi.QueryArgs](s.Script, "Query") {
		id = q.ID
	}
	return id
}

// Asks sends a query.
func (s *PlayedServent) Asks(to labrpc.NodeID, id chordapi.MessageID, ttl int, query string) {
	s.say(to, "Servent.Query", &chordapi.QueryArgs{ID: id, TTL: ttl, From: s.Node, Query: query})
}

// AnswersWhatItHas sends a Hit with the matching files of the servent.
func (s *PlayedServent) AnswersWhatItHas(to labrpc.NodeID, id chordapi.MessageID, query string) {
	s.say(to, "Servent.Hit", &chordapi.HitArgs{ID: id, Hits: matching(s.o.shares[s.Node], s.Node, query)})
}

// SaysPing sends a ping.
func (s *PlayedServent) SaysPing(to labrpc.NodeID, id chordapi.MessageID, ttl int) {
	s.say(to, "Servent.Ping", &chordapi.ServentPingArgs{ID: id, TTL: ttl, From: s.Node})
}

// SaysPong answers a ping.
func (s *PlayedServent) SaysPong(to labrpc.NodeID, id chordapi.MessageID) {
	s.say(to, "Servent.Pong", &chordapi.ServentPongArgs{ID: id, Servent: s.Node})
}

// NamesOthers answers the latest ping of a neighbour with the pongs of other servents, as if it had forwarded the ping
// to them.
func (s *PlayedServent) NamesOthers(to labrpc.NodeID, others ...labrpc.NodeID) {
	s.WaitFor(KeepsNeighbours, "Ping")
	pings := peertest.Received[chordapi.ServentPingArgs](s.Script, "Ping")
	for _, other := range others {
		args := &chordapi.ServentPongArgs{ID: pings[len(pings)-1].ID, Servent: other}
		s.Send(to, "Servent.Pong", args, &chordapi.Ack{})
	}
}

// say sends a message and waits until its effects are over.
func (s *PlayedServent) say(to labrpc.NodeID, method string, args any) {
	s.Send(to, method, args, &chordapi.Ack{})
	s.o.Sleep(10 * hop) // the servent may send its messages one after another
}
