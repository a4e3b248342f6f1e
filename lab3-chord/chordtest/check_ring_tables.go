package chordtest

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// states returns the tables of all nodes of the ring that are not scripted.
func (c *Ring) states() map[labrpc.NodeID]chordapi.RingState {
	out := make(map[labrpc.NodeID]chordapi.RingState)
	for _, p := range c.Members() {
		if c.Node(p) != nil {
			out[p] = c.stateOf(p)
		}
	}
	return out
}

// ExpectRing fails the test unless the tables of all nodes are correct, and each key is
// at its owner and nowhere else.
//
// Without rounds, nodes do not learn of a change elsewhere on the ring. After a node has
// joined, only the first entry of a successor list must be correct, and the finger tables
// only after [Ring.FixFingers].
func (c *Ring) ExpectRing() {
	deadline := c.Now() + soonLimit
	c.soon(func() *trace.RuleError { return c.badRing(Neighbours, deadline) })
}

// badRing returns a violation if a table is wrong or a key is misplaced. Until the deadline, a slip looks just like a
// repair that is still under way, so it is tolerated only from then on.
func (c *Ring) badRing(rule string, deadline time.Duration) *trace.RuleError {
	var tolerate Slips
	if c.Now() >= deadline || c.hasSlipped.Load() {
		tolerate = c.tolerate
		c.hasSlipped.Store(true)
	}
	b := c.badNeighbours(rule, tolerate)
	if b == nil && !tolerate.has(WrongFingers) {
		b = c.badFingers()
	}
	return cmp.Or(b, c.badKeys())
}

// soonLimit is how long [Ring.soon] waits.
const soonLimit = 2 * time.Second

// soon fails the test if bad still returns a violation after the messages that are on
// their way, and what nodes do because of them.
func (c *Ring) soon(bad func() *trace.RuleError) {
	c.Sleep(2 * ringDelay) // for the last acknowledgement
	c.Settle(soonLimit, ringDelay, bad)
}

// WaitForRing waits until [Ring.ExpectRing] would succeed. If the predecessors and
// successors are not correct after a time limit, rule is violated.
func (c *Ring) WaitForRing(rule string) {
	limit := 40*c.options.Stabilise + 22*time.Second // a round that looks up all 160 rows takes seconds
	deadline := c.Now() + limit
	c.Settle(limit, c.options.Stabilise/2, func() *trace.RuleError {
		b := c.badRing(rule, deadline)
		if b != nil {
			b.Add("; this should have been repaired by %s, %s after the last change",
				trace.Seconds(deadline), peertest.Seconds(limit))
		}
		return b
	})
}

// ExpectNeighbours fails the test with rule unless the predecessor and the successors of
// a node are correct.
func (c *Ring) ExpectNeighbours(rule string, p labrpc.NodeID) {
	if b := c.badNeighbour(c.truth(), p, c.stateOf(p), rule); b != nil {
		c.addNews(b, p)
		c.Fail(b)
	}
}

// ExpectKeys fails the test unless each key is at its owner and nowhere else.
func (c *Ring) ExpectKeys() { c.soon(c.badKeys) }

// ExpectKept fails the test with rule unless each key is at some node of the ring.
func (c *Ring) ExpectKept(rule string) {
	kept := make(map[string]bool)
	for _, s := range c.states() {
		for _, key := range s.Keys {
			kept[key] = true
		}
	}
	for _, key := range c.Keys() {
		if !kept[key] {
			c.failKey(rule, key, "the key %q is missing from State().Keys on every node in the ring", storedKey(key))
		}
	}
}

// badNeighbours returns a violation if a node has a wrong predecessor or successor.
func (c *Ring) badNeighbours(rule string, tolerate Slips) *trace.RuleError {
	t := c.truth()
	states := c.states()
	for _, p := range slices.Sorted(maps.Keys(states)) {
		s := states[p]
		if tolerate.has(WrongListLength) {
			s.Successors = c.withRightLength(s.Successors, t.successors(c.ids[p]))
		}
		if b := c.badNeighbour(t, p, s, rule); b != nil {
			return b
		}
	}
	return nil
}

// badNeighbour returns a violation unless s, the state of node p, has the node's own contact, a successor list that is
// correct and not too long, and the correct predecessor.
func (c *Ring) badNeighbour(t truth, p labrpc.NodeID, s chordapi.RingState, rule string) *trace.RuleError {
	id := c.ids[p]
	if s.Self != c.Contact(p) {
		return Rules.Broken(HashIsSHA1,
			"State on node %d returned Self = node %d with the identifier %v, not node %d with %v",
			p, s.Self.Machine, about.Value(p, "Self", s.Self.ID), p, about.Value(p, "expected", id))
	}
	if most := c.options.Successors; len(s.Successors) > most {
		return Rules.Broken(rule, "node %d has a list of %d successors (%s), but the Successors option is %d",
			p, len(s.Successors), about.Value(p, successorsState, machines(s.Successors)), most)
	}
	if want := t.successors(id); !c.sameList(s.Successors, want, s.Self) {
		return c.wrongSuccessors(rule, p, s.Successors, want)
	}
	return c.badPredecessor(rule, p, s, t.beside(id, -1))
}

// badPredecessor returns a violation if want is not the predecessor in s, the state of
// node p.
func (c *Ring) badPredecessor(rule string, p labrpc.NodeID, s chordapi.RingState,
	want chordapi.Contact) *trace.RuleError {
	if s.HasPredecessor && s.Predecessor == want {
		return nil
	}
	why := peertest.Reason{}
	if s.HasPredecessor {
		why = c.gone(s.Predecessor.Machine)
	}
	return Rules.Broken(rule, "node %d's predecessor is %s, not node %d%v",
		p, about.Value(p, predecessorState, predecessor(s)), about.Value(p, "expected", want.Machine), why)
}

// sameList reports whether the successor list of node self is correct.
//
// The ring may have become smaller than the lists. A node may keep entries of its
// successor's list that follow the node itself there. They can be nodes that have left,
// which no other list would ever remove. So on a changing ring, additional entries at
// the end are ignored.
//
// Without rounds, only the first entry is renewed when a node joins or leaves.
func (c *Ring) sameList(got, want []chordapi.Contact, self chordapi.Contact) bool {
	if oldLists, _ := c.outdated(); oldLists && len(got) > 0 {
		got, want = got[:1], want[:1]
	}
	longer := len(want) < len(got) && len(got) <= c.options.Successors
	if c.options.Stabilise > 0 && longer && !slices.Contains(got[len(want):], self) {
		got = got[:len(want)]
	}
	return slices.Equal(got, want)
}

// outdated reports which tables may be outdated because the ring has changed and there are no
// rounds.
func (c *Ring) outdated() (lists, fingers bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	fixed := c.options.Stabilise == 0
	return fixed && c.changes > 0, fixed && c.changes > c.filled
}

// badFingers returns a violation if a row of a finger table is wrong.
func (c *Ring) badFingers() *trace.RuleError {
	if _, oldFingers := c.outdated(); oldFingers {
		return nil
	}
	t := c.truth()
	states := c.states()
	for _, p := range slices.Sorted(maps.Keys(states)) {
		if b := c.badTable(t, p, states[p].Fingers, t.fingers(c.ids[p])); b != nil {
			return b
		}
	}
	return nil
}

// badTable returns a violation unless got, the finger table of node p, equals want.
func (c *Ring) badTable(t truth, p labrpc.NodeID, got, want []chordapi.Contact) *trace.RuleError {
	if len(got) != len(want) {
		return Rules.Broken(FingerTable, "node %d's finger table has %d rows, not %d",
			p, about.Value(p, "rows", len(got)), about.Value(p, "expected", len(want)))
	}
	for i := range want {
		if got[i] != want[i] {
			return c.wrongRow(t, p, i, got, want)
		}
	}
	return nil
}

// ExpectFingers fails the test unless the finger table of a node contains these nodes.
func (c *Ring) ExpectFingers(p labrpc.NodeID, rows ...labrpc.NodeID) {
	var want []chordapi.Contact
	for _, row := range rows {
		want = append(want, c.Contact(row))
	}
	if b := c.badTable(c.truth(), p, c.stateOf(p).Fingers, want); b != nil {
		c.Fail(b)
	}
}

// badKeys returns a violation if a key is not at its owner, or also elsewhere.
func (c *Ring) badKeys() *trace.RuleError {
	t := c.truth()
	states := c.states()
	holders := make(map[string][]labrpc.NodeID)
	for _, p := range slices.Sorted(maps.Keys(states)) {
		for _, key := range states[p].Keys {
			holders[key] = append(holders[key], p)
		}
	}
	for _, key := range c.Keys() {
		owner := t.owner(hashOf(key, c.options.Bits)).Machine
		scripted := c.Node(owner) == nil
		if !scripted && !slices.Equal(holders[key], []labrpc.NodeID{owner}) {
			return c.misplaced(t, key, holders[key])
		}
	}
	return nil
}
