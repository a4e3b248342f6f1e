package plot_test

import (
	"fmt"
	"testing"

	"distlabs/solutions/plot"
)

// frame draws the outline of a rectangle with these opposite corners.
func frame(c *plot.Canvas, from, to plot.Point, colour plot.Colour) {
	corners := []plot.Point{from, {to[0], from[1]}, to, {from[0], to[1]}}
	for i, corner := range corners {
		c.Line(corner, corners[(i+1)%len(corners)], plot.Stroke{Colour: colour})
	}
}

func TestReplicatedStateMachine(t *testing.T) {
	const (
		serverWidth, serversApart = 124.0, 140.0
		top, bottom               = 80.0, 290.0
		logTop, entryHeight       = 120.0, 30.0
		stateTop                  = 240.0
		legendLeft                = 460.0
	)
	var (
		request   = plot.Stroke{Colour: plot.Orange, Arrow: true}
		replicate = plot.Stroke{Colour: plot.Blue, Arrow: true, Dashed: true}
		execute   = plot.Stroke{Colour: plot.Green, Arrow: true, Dotted: true}
	)
	log := []string{"1: x = 1", "2: add 2", "3: double"}
	servers := []struct {
		name    string
		entries int
		state   string
	}{
		{name: "server 0", entries: 3, state: "x = 6"},
		{name: "leader", entries: 3, state: "x = 6"},
		{name: "server 2", entries: 2, state: "x = 3"},
	}
	c := plot.Canvas{Title: "three servers, each with a log and a copy of the state", Height: 300}
	middle := func(server int) float64 { return 6 + serverWidth/2 + serversApart*float64(server) }
	for i, server := range servers {
		x := middle(i)
		frame(&c, plot.Point{x - serverWidth/2, top}, plot.Point{x + serverWidth/2, bottom}, plot.Grey)
		c.Label(plot.Point{x, top + 20}, server.name)
		y := logTop
		for _, entry := range log[:server.entries] {
			frame(&c, plot.Point{x - 42, y}, plot.Point{x + 42, y + entryHeight}, plot.Blue)
			c.Label(plot.Point{x, y + entryHeight/2}, entry)
			y += entryHeight
		}
		c.Line(plot.Point{x, y}, plot.Point{x, stateTop - 2}, execute)
		frame(&c, plot.Point{x - 42, stateTop}, plot.Point{x + 42, stateTop + 36}, plot.Green)
		c.Label(plot.Point{x, stateTop + 18}, server.state)
	}
	leader := middle(1)
	c.Line(plot.Point{leader - 42, 165}, plot.Point{middle(0) + 45, 165}, replicate)
	c.Line(plot.Point{leader + 42, 165}, plot.Point{middle(2) - 45, 165}, replicate)
	c.Label(plot.Point{leader - 100, 16}, `client: "add 2"`)
	c.Label(plot.Point{leader + 100, 16}, `client: "double"`)
	c.Line(plot.Point{leader - 80, 32}, plot.Point{leader - 20, top - 4}, request)
	c.Line(plot.Point{leader + 80, 32}, plot.Point{leader + 20, top - 4}, request)

	c.Legend(plot.Point{legendLeft, 54}, request, "clients send commands")
	c.Legend(plot.Point{legendLeft, 165}, replicate, "the leader copies its log")
	c.Legend(plot.Point{legendLeft, stateTop + 18}, execute, "each server executes the log")
	figure(t, "lab4-machine", c.Draw())
}

func TestShardsInGroups(t *testing.T) {
	const (
		groupTop, groupBottom = 190.0, 310.0
		groupWidth            = 170.0
		shardsY, serversY     = 246.0, 286.0
		legendLeft            = 460.0
		moving                = 3
	)
	var (
		lookUp = plot.Stroke{Colour: plot.Grey, Arrow: true, Dashed: true}
		send   = plot.Stroke{Colour: plot.Grey, Arrow: true}
		move   = plot.Stroke{Colour: plot.Orange, Arrow: true, Dotted: true}
	)
	groups := []struct {
		left   float64
		colour plot.Colour
		shards []int
	}{
		{left: 6, colour: plot.Blue, shards: []int{0, 1, 2, moving}},
		{left: 240, colour: plot.Green, shards: []int{4, 5, 6, 7}},
	}
	c := plot.Canvas{Title: "a placement service, and two groups with their shards", Height: 320}
	frame(&c, plot.Point{6, 6}, plot.Point{410, 100}, plot.Grey)
	c.Label(plot.Point{208, 24}, "placement service")
	for i, group := range groups {
		number := i + 1
		x := group.left + groupWidth/2
		frame(&c, plot.Point{group.left, groupTop}, plot.Point{group.left + groupWidth, groupBottom}, group.colour)
		c.Label(plot.Point{x, groupTop + 20}, fmt.Sprint("group ", number))
		c.Label(plot.Point{x, serversY}, "3 servers, one Raft")
		for j, shard := range group.shards {
			colour := group.colour
			place := fmt.Sprintf("%d>%[1]d", number)
			if shard == moving {
				colour = plot.Orange
				place = "1>2"
			}
			c.Box(plot.Point{x - 57 + 38*float64(j), shardsY}, colour, fmt.Sprint(shard))
			column := 40 + 48*float64(shard)
			c.Box(plot.Point{column, 54}, colour, fmt.Sprint(shard))
			c.Label(plot.Point{column, 82}, place)
		}
	}
	c.Line(plot.Point{162, shardsY}, plot.Point{236, shardsY}, move)
	c.Label(plot.Point{208, 150}, "client with a key of shard 5")
	c.Line(plot.Point{208, 138}, plot.Point{208, 104}, lookUp)
	c.Line(plot.Point{270, 163}, plot.Point{300, groupTop - 4}, send)

	c.Box(plot.Point{legendLeft + 18, 54}, plot.Green, "5")
	c.Note(plot.Point{legendLeft + 48, 54}, "a shard")
	c.Legend(plot.Point{legendLeft, 120}, lookUp, "first: read the place")
	c.Legend(plot.Point{legendLeft, 172}, send, "then: send the command")
	c.Legend(plot.Point{legendLeft, shardsY}, move, "a shard moves")
	figure(t, "lab5-shards", c.Draw())
}
