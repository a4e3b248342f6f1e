package plot_test

import (
	"fmt"
	"slices"
	"strconv"
	"testing"

	"distlabs/solutions/plot"
)

// A chordRing is a ring of identifiers with some nodes on it.
type chordRing struct {
	plot.Circle
	size  int   // the number of identifiers
	nodes []int // in ascending order
}

func (r chordRing) turn(id int) float64  { return float64(id) / float64(r.size) }
func (r chordRing) at(id int) plot.Point { return r.At(r.turn(id)) }

// beside returns the point at a distance outside the ring, or inside it if the distance is negative.
func (r chordRing) beside(id int, distance float64) plot.Point {
	r.Radius += distance
	return r.at(id)
}

// owner returns the first node at or after an identifier.
func (r chordRing) owner(id int) int {
	i, _ := slices.BinarySearch(r.nodes, id)
	return r.nodes[i%len(r.nodes)]
}

// The ring is the one of TestFOOIsAtNodeFour3C.
func TestSketchOfOwners(t *testing.T) {
	c := plot.Canvas{Title: "the owners of eight identifiers", Height: 290}
	ring := chordRing{
		Circle: plot.Circle{Centre: plot.Point{200, 145}, Radius: 120},
		size:   8,
		nodes:  []int{0, 1, 4},
	}
	colours := map[int]plot.Colour{0: plot.Green, 1: plot.Orange, 4: plot.Blue}
	for id := range ring.size {
		c.Arc(ring.Circle, ring.turn(id-1), ring.turn(id), colours[ring.owner(id)])
	}
	for id := range ring.size {
		colour := colours[ring.owner(id)]
		if ring.owner(id) == id {
			c.Node(ring.at(id), colour, strconv.Itoa(id))
			continue
		}
		c.Dot(ring.at(id), colour)
		c.Label(ring.beside(id, 20), strconv.Itoa(id))
	}
	c.Label(ring.beside(2, -40), "FOO →")
	for row, owns := range []string{"(4, 0]: 5, 6, 7 and 0", "(0, 1]: only 1", "(1, 4]: 2, 3 and 4"} {
		node := ring.nodes[row]
		y := 100 + 45*float64(row)
		c.Node(plot.Point{460, y}, colours[node], strconv.Itoa(node))
		c.Note(plot.Point{485, y}, "owns "+owns)
	}
	figure(t, "lab3-owners", c.Draw())
}

// The ring is the one of TestStepsOfALookup3C.
func TestSketchOfFingers(t *testing.T) {
	c := plot.Canvas{Title: "node 0 looks up 45 with fingers", Height: 360}
	ring := chordRing{
		Circle: plot.Circle{Centre: plot.Point{215, 180}, Radius: 145},
		size:   64,
		nodes:  []int{0, 1, 4, 9, 13, 22, 31, 32, 40, 50, 61},
	}
	const key = 45
	calls := []struct {
		node  int
		bend  float64
		reply string
	}{
		{node: 32, bend: 30, reply: "ask node 40"},
		{node: 40, bend: 15, reply: "node 50 is the owner"},
		{node: 50, bend: -10, reply: "I am up"},
	}
	finger := plot.Stroke{Colour: plot.Blue, Dashed: true, Arrow: true, Bend: 15, Gap: 8}
	call := plot.Stroke{Colour: plot.Orange, Arrow: true, Gap: 8}

	c.Arc(ring.Circle, 0, 0.5, plot.Grey)
	c.Arc(ring.Circle, 0.5, 1, plot.Grey)
	c.Legend(plot.Point{470, 35}, finger, "The fingers of node 0 (m = 6)")
	previous := 0
	for row := range 6 {
		start := 1 << row
		owner := ring.owner(start)
		c.Note(plot.Point{470, 62 + 26*float64(row)}, fmt.Sprintf("row %d: the owner of %d is node %d", row+1, start, owner))
		if owner != previous {
			c.Line(ring.at(0), ring.at(owner), finger)
		}
		previous = owner
	}
	c.Legend(plot.Point{470, 240}, call, "Its calls, and their replies")
	path := []int{0}
	for i, to := range calls {
		call.Bend = to.bend
		c.Line(ring.at(0), ring.at(to.node), call)
		c.Note(plot.Point{470, 267 + 26*float64(i)}, fmt.Sprintf("%d. node %d: %s", i+1, to.node, to.reply))
		path = append(path, to.node)
	}
	for _, node := range ring.nodes {
		colour := plot.Grey
		if slices.Contains(path, node) {
			colour = plot.Orange
		}
		c.Dot(ring.at(node), colour)
		label := ring.beside(node, 20)
		if node == 31 {
			label[0] += 8 // away from 32
		}
		c.Label(label, strconv.Itoa(node))
	}
	c.Dot(ring.at(key), plot.Green)
	c.Label(ring.beside(key, 38), fmt.Sprint("key ", key))
	figure(t, "lab3-fingers", c.Draw())
}

// In the first second, the seed sent chunk 0 to peer 2. In the next one, it sent chunk 1 to peer 3, and peer 2 sent
// chunk 0 to peer 4. In the fourth second, each peer can get its last chunk from a different neighbour.
func TestSketchOfASwarm(t *testing.T) {
	c := plot.Canvas{Title: "a swarm shares a file of three chunks", Height: 290}
	peers := []struct {
		at, shelf plot.Point // of the peer, and of its middle chunk
		chunks    []int
	}{
		{at: plot.Point{70, 65}, shelf: plot.Point{70, 25}, chunks: []int{0, 1, 2}},
		{at: plot.Point{70, 225}, shelf: plot.Point{70, 265}, chunks: []int{0}},
		{at: plot.Point{270, 225}, shelf: plot.Point{270, 265}, chunks: []int{1}},
		{at: plot.Point{270, 65}, shelf: plot.Point{270, 25}, chunks: []int{0}},
	}
	link := plot.Stroke{Gap: plot.NodeRadius}
	upload := plot.Stroke{Colour: plot.Orange, Arrow: true, Bend: -16, Gap: plot.NodeRadius + 4}
	announce := plot.Stroke{Colour: plot.Green, Dashed: true, Gap: plot.NodeRadius}
	tracker := plot.Point{350, 145}

	for i, p := range peers {
		for _, other := range peers[:i] {
			c.Line(p.at, other.at, link)
		}
		c.Line(p.at, tracker, announce)
		c.Node(p.at, plot.Blue, strconv.Itoa(i+1))
		for chunk := range 3 {
			name := ""
			if slices.Contains(p.chunks, chunk) {
				name = strconv.Itoa(chunk)
			}
			c.Box(plot.Point{p.shelf[0] + 26*float64(chunk-1), p.shelf[1]}, plot.Orange, name)
		}
	}
	c.Node(tracker, plot.Green, "0")
	c.Label(plot.Point{356, 178}, "tracker")
	c.Label(plot.Point{28, 65}, "seed")
	c.Line(peers[0].at, peers[3].at, upload)
	c.Box(plot.Point{170, 49}, plot.Orange, "2")
	upload.Bend = 16
	c.Line(peers[1].at, peers[2].at, upload)
	c.Box(plot.Point{170, 241}, plot.Orange, "0")
	c.Line(peers[2].at, peers[1].at, upload)
	c.Box(plot.Point{170, 209}, plot.Orange, "1")

	c.Box(plot.Point{508, 95}, plot.Orange, "0")
	c.Note(plot.Point{538, 95}, "chunk 0")
	c.Legend(plot.Point{490, 128}, upload, "upload")
	c.Legend(plot.Point{490, 161}, link, "neighbours")
	c.Legend(plot.Point{490, 194}, announce, "announcements")
	figure(t, "lab3-peers", c.Draw())
}
