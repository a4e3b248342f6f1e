package trace

import "strings"

// nodesAt returns the states of the nodes after the event with the given ID, and which nodes are down. A crash removes
// the states of a node. Nodes without states are missing.
func nodesAt(events []Event, id int64) (states map[int]map[string]string, down map[int]bool) {
	states, down = make(map[int]map[string]string), make(map[int]bool)
	for i := range events {
		e := &events[i]
		if e.ID > id {
			break
		}
		switch e.Kind {
		case State:
			if states[e.Node] == nil {
				states[e.Node] = make(map[string]string)
			}
			states[e.Node][e.Key] = e.Value
		case Crash:
			delete(states, e.Node)
			down[e.Node] = true
		case Restart:
			delete(down, e.Node)
		}
	}
	return states, down
}

// cutLinks follows Partition events. "cut A to B" cuts links until "mended A to B"
// or "healed". Any other text cuts links until "healed".
type cutLinks struct{ cuts map[string]bool }

func (c *cutLinks) observe(e *Event) {
	if e.Kind != Partition {
		return
	}
	verb, which, _ := strings.Cut(e.Text, " ")
	switch {
	case strings.HasPrefix(verb, "heal"):
		c.cuts = nil
		return
	case verb == "mended":
		delete(c.cuts, which)
		return
	case verb != "cut":
		c.cuts = nil // new groups replace earlier cuts
	}
	if c.cuts == nil {
		c.cuts = make(map[string]bool)
	}
	c.cuts[which] = true
}

func (c *cutLinks) any() bool { return len(c.cuts) > 0 }
