package chordtest

import (
	"fmt"
	"slices"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// Join makes node p join through a node of the ring.
func (c *Ring) Join(p, known labrpc.NodeID) {
	c.Acted(joinAction, p, fmt.Sprint(known))
	if err := c.insist(func() error { return c.Node(p).Join(known) }); err != nil {
		c.Failf(JoinSucceeds, "node %d tried to join through node %d, but Join returned an error: %v", p, known, err)
	}
	if len(c.stateOf(p).Successors) == 0 {
		c.Failf(JoinSucceeds, "node %d joined through node %d, and Join returned nil, but the node has no successor", p, known)
	}
	c.mark(p, true)
}

// operate calls an operation on node p; see insist.
func (c *Ring) operate(p labrpc.NodeID, _ string, call func(node chordapi.DHT) error) error {
	return c.insist(func() error { return call(c.Node(p)) })
}

// insist repeats an operation that may fail while the ring changes, with the time of a
// round in between. On a fixed ring it tries only once. The error includes that of
// the first call, which may have caused the later ones.
func (c *Ring) insist(act func() error) error {
	deadline := c.Now() + roundLimit
	first := act()
	err := first
	for err != nil && c.options.Stabilise != 0 && c.Now() < deadline {
		c.Sleep(c.options.Stabilise)
		err = act()
	}
	if err != nil && err.Error() != first.Error() {
		return fmt.Errorf("%w (the test retried, and the last error was: %w)", first, err)
	}
	return err
}

// ExpectJoinRefused fails the test with rule unless Join returns an error.
func (c *Ring) ExpectJoinRefused(rule string, p, known labrpc.NodeID) {
	if c.Node(p).Join(known) == nil {
		c.Failf(rule, "Join on node %d returned nil, although another node also has the identifier %v", p, c.ids[p])
	}
}

// JoinAtOnce makes several nodes join through the same node at the same time.
func (c *Ring) JoinAtOnce(known labrpc.NodeID, nodes ...labrpc.NodeID) {
	c.Together(len(nodes), func(i int) { c.Join(nodes[i], known) })
}

// Leave makes a node leave the ring. It stays up.
func (c *Ring) Leave(p labrpc.NodeID) {
	c.Acted(leaveAction, p, "")
	if err := c.insist(c.Node(p).Leave); err != nil {
		c.Failf(LeaverHandsOver, "Leave on node %d returned an error: %v", p, err)
	}
	c.mark(p, false)
}

// LeaveAtOnce makes several nodes leave at the same time.
func (c *Ring) LeaveAtOnce(nodes ...labrpc.NodeID) {
	c.Together(len(nodes), func(i int) { c.Leave(nodes[i]) })
}

func (c *Ring) mark(p labrpc.NodeID, member bool) {
	now := c.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	c.changes++
	c.member[p] = member
	if !member {
		c.left[p] = now
	}
	delete(c.apart, p)
}

// follow notices crashes and restarts that the test makes with the methods of the network, and cut links.
func (c *Ring) follow(e *trace.Event) *trace.RuleError {
	switch e.Kind {
	case trace.Partition:
		c.cut.Store(true)
	case trace.Crash:
		c.drop(labrpc.NodeID(e.Node), false)
	case trace.Restart:
		c.mu.Lock()
		defer c.mu.Unlock()
		c.up[e.Node] = true
	}
	return nil
}

// drop removes a node that is up from the ring, and the keys that it may have.
func (c *Ring) drop(p labrpc.NodeID, up bool) {
	t := c.truthOf(c.members())
	c.mu.Lock()
	was := c.up[p]
	member := c.member[p]
	c.up[p] = up
	c.member[p] = false
	c.apart[p] = up
	c.mu.Unlock()
	if !was || !member {
		return
	}
	var lost []string
	for _, key := range c.Keys() {
		last := c.moves(key).Last()
		if t.owner(hashOf(key, c.options.Bits)).Machine == p || last != nil && last.To == int(p) {
			lost = append(lost, key)
		}
	}
	c.lost(lost...)
}

// Crash crashes several nodes at the same time. The values that they stored may be lost.
func (c *Ring) Crash(machines ...labrpc.NodeID) {
	for _, p := range machines {
		if c.Node(p) != nil {
			c.lost(c.stateOf(p).Keys...)
		}
		c.mu.Lock()
		c.up[p] = false
		c.member[p] = false
		c.mu.Unlock()
		c.table.Crash(p)
	}
}

// Kill calls Kill on a node without crashing it.
func (c *Ring) Kill(p labrpc.NodeID) {
	c.KillService("", p, c.Node(p))
	c.mark(p, false)
}

// FixFingers calls FixFingers on every node of the ring.
func (c *Ring) FixFingers() {
	c.mu.Lock()
	before := c.changes
	c.mu.Unlock()
	for _, p := range c.Members() {
		if n := c.Node(p); n != nil {
			n.FixFingers()
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.filled = before
}

// KeysFor returns a key for each of these identifiers, on a small ring.
func (c *Ring) KeysFor(ids ...uint64) (keys []string) {
	for _, id := range ids {
		for i := 0; ; i++ {
			key := fmt.Sprintf("key %d of identifier %d", i, id)
			if hashOf(key, c.options.Bits) == (chordapi.ID{Lo: id}) {
				keys = append(keys, key)
				break
			}
		}
	}
	return keys
}

// Get calls Get on node p, and fails the test unless it returns the latest value.
func (c *Ring) Get(p labrpc.NodeID, key string) { c.expect(GetFindsWhatWasPut, p, key) }

// GetAll gets the value of each key from a random node of the ring.
func (c *Ring) GetAll() { c.expectAll(GetFindsWhatWasPut) }

// Keys returns the keys whose values cannot have been lost, in ascending order.
func (c *Ring) Keys() []string { return slices.Sorted(slices.Values(c.table.Keys())) }
