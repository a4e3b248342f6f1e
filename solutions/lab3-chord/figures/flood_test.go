package figures_test

import (
	"strconv"
	"testing"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/searchtest"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
	chord "distlabs/solutions/lab3-chord"
	"distlabs/solutions/plot"
	"distlabs/solutions/plot/plottest"
)

// TestHandoutFlood draws the network of TestGnutellaTriangle3A, with the queries and hits of a search.
func TestHandoutFlood(t *testing.T) {
	r := plottest.Record(t)
	g := searchtest.Gnutella{
		Graph: searchtest.Graph{{1, 2}, {0, 2, 3}, {0, 1, 3}, {1, 2, 4}, {3}},
		Songs: map[labrpc.NodeID]chordapi.Share{4: searchtest.Songs("Girl.mp3")},
	}
	searchtest.RunGnutella(t, chord.NewLibrary, chord.NewServent, g, func(o *searchtest.Overlay) {
		o.Check(r)
		o.ExpectFloodCost(o.Search(0, "girl"))
	})

	const gap = plot.NodeRadius + 4
	link := plot.Stroke{}
	first := plot.Stroke{Colour: plot.Orange, Arrow: true, Bend: 13, Gap: gap}
	ignored := plot.Stroke{Colour: plot.Orange, Dashed: true, Arrow: true, Bend: 13, Gap: gap}
	hit := plot.Stroke{Colour: plot.Blue, Dotted: true, Arrow: true, Bend: 13, Gap: gap}
	type hop struct{ from, to int }
	messages := make(map[hop]plot.Stroke)
	reached := map[int]bool{0: true}
	for _, e := range r.Events {
		if e.Kind != trace.Deliver || e.Reply {
			continue
		}
		switch {
		case e.Method == "Servent.Hit":
			messages[hop{e.From, e.To}] = hit
		case e.Method == "Servent.Query" && reached[e.To]:
			messages[hop{e.From, e.To}] = ignored
		case e.Method == "Servent.Query":
			messages[hop{e.From, e.To}] = first
			reached[e.To] = true
		}
	}

	c := plot.Canvas{Title: "servent 0 searches for a file of servent 4", Height: 250}
	places := []plot.Point{{25, 125}, {135, 25}, {135, 225}, {245, 125}, {355, 125}}
	for from, neighbours := range g.Graph {
		for _, neighbour := range neighbours {
			to := int(neighbour)
			if from < to {
				c.Line(places[from], places[to], link)
			}
			if stroke, sent := messages[hop{from, to}]; sent {
				c.Line(places[from], places[to], stroke)
			}
		}
	}
	for servent, at := range places {
		c.Node(at, plot.Grey, strconv.Itoa(servent))
	}
	c.Label(plot.Point{40, 200}, "TTL 7")
	c.Label(plot.Point{232, 200}, "TTL 6")
	c.Label(plot.Point{300, 157}, "TTL 5")
	c.Label(plot.Point{355, 92}, "Girl.mp3")
	c.Legend(plot.Point{490, 76}, link, "link between neighbours")
	c.Legend(plot.Point{490, 109}, first, "QUERY, first copy")
	c.Legend(plot.Point{490, 142}, ignored, "QUERY, ignored")
	c.Legend(plot.Point{490, 175}, hit, "HIT")
	plottest.Figure(t, "lab3-chord", "lab3-flood", c.Draw())
}
