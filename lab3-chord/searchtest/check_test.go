package searchtest_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/searchtest"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
	"distlabs/labrpc/trace/tracetest"
)

// A floodStory has queries and hits.
type floodStory struct {
	tracetest.Story
	calls int64 // the number of calls so far
}

// tellFlood returns the rule that a checker reports for a story, or "".
func tellFlood(t *testing.T, c trace.Checker, f func(s *floodStory)) string {
	s := &floodStory{Story: tracetest.NewStory(t, c)}
	f(s)
	return tracetest.Rule(t, s.Violation)
}

// sends adds a message that has not arrived yet.
func (s *floodStory) sends(from, to int, method string, args any) trace.Event {
	e := trace.Event{Kind: trace.Send, Node: from, From: from, To: to, Method: method, Payload: s.Payload(args)}
	s.calls++
	e.Call = s.calls
	e.ID = s.Add(e)
	return e
}

// ends adds an event that ends a call: its timeout, the loss of a message, or the arrival of the reply.
func (s *floodStory) ends(e trace.Event, kind trace.Kind, isReply bool) {
	s.Add(trace.Event{Kind: kind, Method: e.Method, Call: e.Call, Reply: isReply})
}

// arrives adds the arrival of a message, which may be a duplicate.
func (s *floodStory) arrives(e trace.Event, kind trace.Kind) {
	s.Add(trace.Event{Kind: kind, Node: e.To, From: e.From, To: e.To, Method: e.Method, Cause: e.ID})
}

// query adds a query with the ID 9, which arrives after 10 ms.
func (s *floodStory) query(from, to, ttl int) trace.Event {
	args := &chordapi.QueryArgs{ID: 9, TTL: ttl, From: labrpc.NodeID(from), Query: "help"}
	e := s.sends(from, to, "Servent.Query", args)
	s.Now += 10 * time.Millisecond
	s.arrives(e, trace.Deliver)
	return e
}

// hit adds an answer, which arrives after 10 ms.
func (s *floodStory) hit(from, to int, id chordapi.MessageID) {
	e := s.sends(from, to, "Servent.Hit", &chordapi.HitArgs{ID: id, Hits: []chordapi.Hit{{Owner: labrpc.NodeID(from)}}})
	s.Now += 10 * time.Millisecond
	s.arrives(e, trace.Deliver)
}

func TestFloodChecker(t *testing.T) {
	for _, c := range []struct {
		name  string
		story func(s *floodStory)
		rule  string
	}{
		{"a query and its answer", func(s *floodStory) {
			s.query(0, 1, 3)
			s.query(1, 2, 2)
			s.query(2, 3, 1)
			s.hit(3, 2, 9)
			s.hit(2, 1, 9)
			s.hit(1, 0, 9)
		}, ""},
		{"two servents answer", func(s *floodStory) {
			s.query(0, 1, 3)
			s.hit(1, 0, 9)
			s.query(1, 2, 2)
			s.hit(2, 1, 9)
			s.hit(1, 0, 9)
		}, ""},
		{"a triangle", func(s *floodStory) {
			s.query(0, 1, 3)
			s.query(0, 2, 3)
			s.query(1, 2, 2)
			s.query(2, 1, 2)
		}, ""},
		{"a short path and a long one", func(s *floodStory) {
			s.query(0, 1, 3)
			s.query(0, 2, 3)
			s.query(1, 2, 2)
			s.query(2, 3, 2)
		}, ""},
		{"a duplicated query and a duplicated hit", func(s *floodStory) {
			e := s.query(0, 1, 3)
			s.arrives(e, trace.Duplicate)
			s.query(1, 2, 2)
			e = s.sends(2, 1, "Servent.Hit", &chordapi.HitArgs{ID: 9})
			s.arrives(e, trace.Deliver)
			s.arrives(e, trace.Duplicate)
			s.hit(1, 0, 9)
			s.hit(1, 0, 9)
		}, ""},
		{"two copies at the same instant", func(s *floodStory) {
			s.query(0, 1, 3)
			s.query(0, 2, 3)
			a := s.sends(1, 3, "Servent.Query", &chordapi.QueryArgs{ID: 9, TTL: 2, From: 1})
			b := s.sends(2, 3, "Servent.Query", &chordapi.QueryArgs{ID: 9, TTL: 2, From: 2})
			s.arrives(a, trace.Deliver)
			s.arrives(b, trace.Deliver)
			s.query(3, 1, 1)
			s.hit(3, 2, 9)
		}, ""},
		{"a query is new after a crash", func(s *floodStory) {
			s.query(0, 1, 3)
			s.query(0, 2, 3)
			s.Add(trace.Event{Kind: trace.Crash, Node: 1})
			s.query(2, 1, 2)
			s.hit(1, 2, 9)
		}, ""},
		{"another method", func(s *floodStory) {
			s.sends(1, 2, "Servent.Connect", &chordapi.ConnectArgs{})
		}, ""},
		{"a scripted servent may send anything", func(s *floodStory) {
			s.query(0, 1, 3)
			s.query(1, 5, 2)
			s.query(5, 1, 7)
			s.query(5, 1, 7)
			s.hit(5, 0, 8)
		}, ""},
		{"the TTL is too large", func(s *floodStory) { s.query(0, 1, 4) }, searchtest.Horizon},
		{"the TTL does not decrease", func(s *floodStory) {
			s.query(0, 1, 3)
			s.query(1, 2, 3)
		}, searchtest.Horizon},
		{"the TTL is used up", func(s *floodStory) {
			s.query(0, 1, 1)
			s.query(1, 2, 0)
		}, searchtest.Horizon},
		{"forwarded before it has arrived", func(s *floodStory) {
			s.query(0, 1, 3)
			s.query(2, 3, 2)
		}, searchtest.Horizon},
		{"back to the sender", func(s *floodStory) {
			s.query(0, 1, 3)
			s.query(1, 0, 2)
		}, searchtest.NeverBack},
		{"forwarded twice", func(s *floodStory) {
			s.query(0, 1, 3)
			s.query(1, 2, 2)
			s.query(1, 2, 2)
		}, searchtest.OnceEach},
		{"started twice", func(s *floodStory) {
			s.query(0, 1, 3)
			s.query(0, 1, 3)
		}, searchtest.OnceEach},
		{"resent after a timeout, a lost request and a lost reply", func(s *floodStory) {
			s.ends(s.query(0, 1, 3), trace.Timeout, false)
			s.ends(s.query(0, 1, 3), trace.Drop, false)
			s.ends(s.query(0, 1, 3), trace.Drop, true)
			s.query(0, 1, 3)
		}, ""},
		{"resent twice after one call that was lost and timed out", func(s *floodStory) {
			e := s.query(0, 1, 3)
			s.ends(e, trace.Drop, false)
			s.ends(e, trace.Timeout, false)
			s.query(0, 1, 3)
			s.query(0, 1, 3)
		}, searchtest.OnceEach},
		{"resent to another neighbour than the silent one", func(s *floodStory) {
			s.query(0, 2, 3)
			s.ends(s.query(0, 1, 3), trace.Timeout, false)
			s.query(0, 2, 3)
		}, searchtest.OnceEach},
		{"resent although only a second reply was lost", func(s *floodStory) {
			e := s.query(0, 1, 3)
			s.ends(e, trace.Deliver, true)
			s.ends(e, trace.Drop, true)
			s.query(0, 1, 3)
		}, searchtest.OnceEach},
		{"resent with another TTL", func(s *floodStory) {
			s.query(0, 1, 3)
			s.ends(s.query(1, 2, 2), trace.Timeout, false)
			s.query(1, 2, 1)
		}, searchtest.Horizon},
		{"an answer is resent after a timeout", func(s *floodStory) {
			s.query(0, 1, 3)
			s.ends(s.sends(1, 0, "Servent.Hit", &chordapi.HitArgs{ID: 9}), trace.Timeout, false)
			s.hit(1, 0, 9)
		}, ""},
		{"two answers to one query", func(s *floodStory) {
			s.query(0, 1, 3)
			s.hit(1, 0, 9)
			s.hit(1, 0, 9)
		}, searchtest.OnceEach},
		{"an answer is sent directly to the origin", func(s *floodStory) {
			s.query(0, 1, 3)
			s.query(1, 2, 2)
			s.hit(2, 0, 9)
		}, searchtest.ReversePath},
		{"an answer follows the path of the second copy", func(s *floodStory) {
			s.query(0, 1, 3)
			s.query(0, 2, 3)
			s.query(1, 2, 2)
			s.hit(2, 1, 9)
		}, searchtest.ReversePath},
		{"From contains an earlier sender", func(s *floodStory) {
			s.query(0, 1, 3)
			s.sends(1, 2, "Servent.Query", &chordapi.QueryArgs{ID: 9, TTL: 2, From: 0})
		}, searchtest.ReversePath},
		{"an answer without a question", func(s *floodStory) { s.hit(1, 0, 9) }, searchtest.ReversePath},
	} {
		t.Run(c.name, func(t *testing.T) {
			checker := searchtest.NewFloodChecker("Servent.Query", "Servent.Hit", 3, 5)
			require.Equal(t, c.rule, tellFlood(t, checker, c.story))
		})
	}
}

// Pings and pongs have other fields than queries and hits.
func TestFloodCheckerReadsPings(t *testing.T) {
	story := func(back int) func(s *floodStory) {
		return func(s *floodStory) {
			s.arrives(s.sends(0, 1, "Servent.Ping", &chordapi.ServentPingArgs{ID: 7, TTL: 2, From: 0}), trace.Deliver)
			s.arrives(s.sends(1, 2, "Servent.Ping", &chordapi.ServentPingArgs{ID: 7, TTL: 1, From: 1}), trace.Deliver)
			s.sends(2, back, "Servent.Pong", &chordapi.ServentPongArgs{ID: 7, Servent: 2})
		}
	}
	checker := func() trace.Checker { return searchtest.NewFloodChecker("Servent.Ping", "Servent.Pong", 7) }
	require.Empty(t, tellFlood(t, checker(), story(1)))
	require.Equal(t, searchtest.ReversePath, tellFlood(t, checker(), story(0)))
}

func TestTierChecker(t *testing.T) {
	query := &chordapi.QueryArgs{ID: 9, TTL: 3, Query: "help"}
	for _, c := range []struct {
		name  string
		story func(s *floodStory)
		rule  string
	}{
		{"between supernodes", func(s *floodStory) { s.sends(0, 1, "Supernode.Query", query) }, ""},
		{"from an ordinary node", func(s *floodStory) {
			s.sends(2, 0, "Supernode.Search", &chordapi.SearchArgs{ID: 9, From: 2, Query: "help"})
		}, ""},
		{"an answer to an ordinary node", func(s *floodStory) {
			s.sends(0, 2, "OrdinaryNode.Hit", &chordapi.HitArgs{ID: 9, Hits: []chordapi.Hit{{Owner: 3}}})
			s.sends(2, 3, "Library.Fetch", &chordapi.BlockArgs{Name: "help"})
		}, ""},
		{"another message to an ordinary node", func(s *floodStory) {
			s.sends(0, 2, "OrdinaryNode.Greeting", &chordapi.LeaveArgs{From: 1})
		}, ""},
		{"a query to an ordinary node", func(s *floodStory) { s.sends(0, 2, "Supernode.Query", query) },
			searchtest.SupernodesOnly},
		{"a query with another method", func(s *floodStory) { s.sends(0, 2, "OrdinaryNode.Asked", query) },
			searchtest.SupernodesOnly},
	} {
		t.Run(c.name, func(t *testing.T) {
			require.Equal(t, c.rule, tellFlood(t, searchtest.NewTierChecker(2), c.story))
		})
	}
}
