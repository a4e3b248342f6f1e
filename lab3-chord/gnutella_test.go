package chord_test

import (
	"testing"
	"time"

	chord "distlabs/lab3-chord"
	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/searchtest"
	"distlabs/labrpc"
)

func runGnutella(t *testing.T, g searchtest.Gnutella, body func(o *searchtest.Overlay)) {
	t.Helper()
	searchtest.RunGnutella(t, chord.NewLibrary, chord.NewServent, g, body)
}

type songs = map[labrpc.NodeID]chordapi.Share

// In the line 0 - 1 - 2 - 3, the query and the answer pass all servents. The file is
// fetched directly from servent 3. The first query must take exactly three messages.
func TestGnutellaThereAndBack3A(t *testing.T) {
	g := searchtest.Gnutella{
		Graph:    searchtest.Line(4),
		Songs:    songs{1: searchtest.Songs("Girl.mp3"), 3: searchtest.Songs("Yellow Submarine.mp3")},
		Tolerate: searchtest.AnySlip &^ searchtest.Echoes,
	}
	runGnutella(t, g, func(o *searchtest.Overlay) {
		s := o.Search(0, "submarine")
		o.ExpectFloodCost(s)
		o.Get(0, s.Hits[0]).Succeeds()
		o.Search(2, "girl")
	})
}

// The example of the handout. Servents 0, 1 and 2 form a triangle, and so do 1, 2 and 3. Half of the queries reach
// a servent that already has the query, and end there. The search must take exactly eight messages.
func TestGnutellaTriangle3A(t *testing.T) {
	g := searchtest.Gnutella{
		Graph:    searchtest.Graph{{1, 2}, {0, 2, 3}, {0, 1, 3}, {1, 2, 4}, {3}},
		Songs:    songs{4: searchtest.Songs("Girl.mp3")},
		Tolerate: searchtest.AnySlip &^ searchtest.Echoes,
	}
	runGnutella(t, g, func(o *searchtest.Overlay) {
		o.ExpectFloodCost(o.Search(0, "girl"))
	})
}

// With a TTL of 3, servent 0 does not find a file that is four hops away. Servent 1
// finds it.
func TestGnutellaHorizon3A(t *testing.T) {
	share := songs{3: searchtest.Songs("Girl.mp3"), 4: searchtest.Songs("Taxman.mp3")}
	g := searchtest.Gnutella{
		Graph:    searchtest.Line(6),
		Songs:    share,
		TTL:      3,
		Tolerate: searchtest.AnySlip &^ searchtest.LongQueries,
	}
	runGnutella(t, g, func(o *searchtest.Overlay) {
		o.ExpectBall(o.Search(0, "girl"))
		o.ExpectBall(o.Search(0, "taxman"))
		o.ExpectBall(o.Search(1, "taxman"))
	})
}

// Every message arrives twice, and messages overtake each other. The servents process each
// of them once, and return all matching files. The query must take no more messages than without duplicates.
// Then three searches for the same word run at once, two of them on servent 2. These are three different queries.
func TestGnutellaDuplicatesAreNothingNew3A(t *testing.T) {
	many := searchtest.Songs("Love Me Do.mp3", "All You Need Is Love.mp3", "Girl.mp3", "And I Love Her.mp3")
	g := searchtest.Gnutella{
		Graph:    searchtest.Circle(6),
		Wire:     searchtest.Wire{Random: true, Duplicate: 1},
		Songs:    songs{0: many, 1: many, 3: many},
		Tolerate: searchtest.AnySlip &^ searchtest.SplitHits,
	}
	runGnutella(t, g, func(o *searchtest.Overlay) {
		o.ExpectFloodCost(o.Search(0, "LOVE mp3"))
		o.SearchTogether("girl", 2, 2, 4)
	})
}

// Eight servents join, each through one other servent, and find two more neighbours. They must not send more Connects
// than they need neighbours. Joining through a crashed servent must fail.
//
// In the second run, the TTL option is 3. Servent 1 hears of five others and connects to one of them. Later all its
// neighbours crash at once, so it must connect to others that it has heard of.
//
// In the third run, five servents join through servent 0. It must accept them all, although it needs only one.
//
// In the fourth run, queries must get past neighbours that have just crashed. Servents then restart and join again.
// They must be accepted, and must not reuse a query ID.
func TestGnutellaJoin3A(t *testing.T) {
	g := searchtest.Gnutella{
		Graph:      make(searchtest.Graph, 8),
		Neighbours: 3,
		Period:     400 * ms,
		Songs:      songs{5: searchtest.Songs("Help.mp3")},
		Tolerate:   searchtest.AnySlip &^ searchtest.LongPings,
	}
	runGnutella(t, g, func(o *searchtest.Overlay) {
		for m := labrpc.NodeID(1); m < 8; m++ {
			o.Join(m, m/2)
		}
		o.WaitForNeighbours(4)
		o.ExpectFewConnects()
		o.ExpectEverybody(o.Search(0, "help"))
		o.Crash(7)
		o.JoinInVain(0, 7)
	})
	g = searchtest.Gnutella{
		Graph:      searchtest.Graph{{1}, {0}, {}, {}, {}, {}, {}},
		TTL:        3,
		Neighbours: 2,
		Played:     nodes(0, 2, 3, 4, 5, 6),
		Tolerate:   searchtest.AnySlip &^ searchtest.LongPings,
	}
	runGnutella(t, g, func(o *searchtest.Overlay) {
		o.Play(0).NamesOthers(1, 2, 3, 4, 5, 6)
		o.WaitForNeighbours(5)
		o.Sleep(10 * o.Options.Period)
		o.CrashNeighbours(1)
		o.WaitForNeighbours(5)
	})
	g = searchtest.Gnutella{
		Graph:      make(searchtest.Graph, 6),
		Neighbours: 1,
		Period:     400 * ms,
		Tolerate:   searchtest.AnySlip &^ searchtest.LongPings,
	}
	runGnutella(t, g, func(o *searchtest.Overlay) {
		for m := labrpc.NodeID(1); m < 6; m++ {
			o.Join(m, 0)
			o.Sleep(o.Options.Period / 4)
			o.ExpectLink(m, 0)
		}
	})
	expectFloodsSurviveCrashes(t, searchtest.AnySlip)
}

// expectFloodsSurviveCrashes uses a star with servent 0 at its centre. The Period is long, so that servent 0 learns of
// each crash in the middle of a flood, and not from a ping.
func expectFloodsSurviveCrashes(t *testing.T, tolerate searchtest.Slips) {
	g := searchtest.Gnutella{
		Graph:    searchtest.RegularTree(7, 1),
		Period:   time.Minute,
		Songs:    songs{6: searchtest.Songs("Help.mp3")},
		Tolerate: tolerate,
	}
	runGnutella(t, g, func(o *searchtest.Overlay) {
		o.Sleep(time.Second)
		o.Crash(2, 4)
		o.ExpectEverybody(o.Search(7, "help"))
		o.Crash(3, 7)
		o.ExpectEverybody(o.Search(0, "help"))

		o.Sleep(time.Second)
		o.Restart(2, 7)
		o.Sleep(time.Second) // a call that failed before the restart could otherwise remove the new link
		for _, m := range nodes(2, 7) {
			o.Join(m, 0)
			o.ExpectLink(m, 0)
		}
		o.ExpectEverybody(o.Search(7, "help"))
	})
}

// Servent 1's neighbours, servents 0 and 2, are scripted. Servent 1 must answer a query with a TTL of 1 without
// forwarding it, and must forward a query with a TTL of 2. It must ignore further copies, even after a thousand other
// queries, and pass all hits to servent 0, which sent the first copy. Pings and pongs travel in the same way.
//
// Servent 1 has enough neighbours, so its own pings must have a TTL of 1. It must not forward a hit for an unknown
// query or for its own search, even if that search has ended.
func TestGnutellaServentAlone3A(t *testing.T) {
	g := searchtest.Gnutella{
		Graph:  searchtest.Line(3),
		Played: nodes(0, 2),
		Songs:  songs{1: searchtest.Songs("Girl.mp3"), 2: searchtest.Songs("Girl.mp3")},
	}
	runGnutella(t, g, func(o *searchtest.Overlay) {
		left, right := o.Play(0), o.Play(2)
		left.Asks(1, 71, 1, "girl")
		left.ExpectHits(71, 1)
		right.ExpectQueries(71)
		left.Asks(1, 72, 2, "girl")
		right.ExpectQueries(72, 1)
		right.Asks(1, 72, 5, "girl")
		left.ExpectHits(72, 1)
		left.ExpectQueries(72)
		right.ExpectHits(72)
		for id := range chordapi.MessageID(1000) {
			go left.Asks(1, 1000+id, 1, "help")
		}
		o.Sleep(o.Options.Period)
		left.Asks(1, 72, 2, "girl")
		right.ExpectQueries(72, 1)
		left.ExpectHits(72, 1)
		right.Asks(1, 72, 5, "girl")
		right.AnswersWhatItHas(1, 72, "girl")
		left.ExpectHits(72, 1, 2)
		right.AnswersWhatItHas(1, 73, "girl") // there is no such query
		left.ExpectHits(73)
		left.Asks(1, 74, 1, " ") // this query matches nothing
		left.ExpectHits(74)

		left.SaysPing(1, 81, 1)
		left.ExpectPongs(81, 1)
		right.ExpectPings(81)
		left.SaysPing(1, 82, 2)
		right.ExpectPings(82, 1)
		right.SaysPong(1, 82)
		left.ExpectPongs(82, 1, 2)

		o.Search(1, "help")
		right.AnswersWhatItHas(1, right.LastQuery(), "girl")
		o.Sleep(o.Options.Period)
		o.ExpectOncePerPeriod("Servent.Ping", o.Options.Period)
	})
}
