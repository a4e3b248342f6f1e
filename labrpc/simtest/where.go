package simtest

import (
	"fmt"
	"slices"

	"distlabs/labrpc"
)

// Where returns the positions in the code under test at which the goroutines of a node
// wait: "client.go:84, in (*Clerk).do, waits: chan receive". Goroutines that only wait for their next
// task come last.
func (w *World) Where(id labrpc.NodeID) []string {
	return w.where(id, func(*goroutine) bool { return true })
}

// Stuck is like [World.Where], but leaves out the goroutines that sleep, wait for a Call, or wait for their next task.
// These are what a healthy node looks like, so they would only distract from a failure. It keeps all handlers,
// because each of them still owes a reply.
func (w *World) Stuck(id labrpc.NodeID) []string {
	return w.where(id, func(g *goroutine) bool { return g.handler() != nil || !g.waitsHealthily() })
}

func (w *World) where(id labrpc.NodeID, counts func(*goroutine) bool) []string {
	var busy, idle []string
	for _, g := range w.run.mine() {
		if g.node != int(id) || g.studentFrame() == nil || !counts(&g) {
			continue
		}
		line := fmt.Sprintf("%s, waits: %s", g.place(), g.waits())
		if g.waitsForTask() {
			idle = append(idle, line)
		} else {
			busy = append(busy, line)
		}
	}
	return atMost(slices.Concat(busy, idle))
}
