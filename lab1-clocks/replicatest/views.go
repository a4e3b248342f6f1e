package replicatest

import (
	"maps"
	"slices"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// mostWatched limits the keys that are read after every message. The others are read when the servers must agree.
const mostWatched = 6

// markDirty makes the watcher look at a server. c.mu must be held.
func (c *Cluster) markDirty(id int) {
	c.nodes[id].isDirty = true
	select {
	case c.wake <- struct{}{}:
	default:
	}
}

// watch looks at each server that has received a message, so that even a brief violation is found.
func (c *Cluster) watch(ended <-chan struct{}) {
	defer c.Recover()
	for {
		select {
		case <-ended:
			return
		case <-c.wake:
		}
		for id := range labrpc.NodeID(Servers) {
			if c.node(id).isDirty {
				c.visit(id, c.lookForChanges)
			}
		}
	}
}

func (c *Cluster) lookForChanges(n node) {
	if v := c.read(n, c.firstKeys(mostWatched)); !c.hasShown(n, v) {
		c.look(n, v)
	}
}

// firstKeys returns at most this many keys, in the order of their first use.
func (c *Cluster) firstKeys(most int) []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clip(c.keys[:min(len(c.keys), most)])
}

// visit calls f if a server is up. No message arrives meanwhile, unless the server waits, which violates a rule.
func (c *Cluster) visit(id labrpc.NodeID, f func(node)) {
	c.turn <- struct{}{}
	defer func() { <-c.turn }()
	c.awaitChecks() // a message may be due at this very instant
	c.mu.Lock()
	n := c.nodes[id]
	c.nodes[id].isDirty = false
	c.mu.Unlock()
	if n.replica != nil {
		f(n)
	}
}

// call calls a method of a server, which must not wait.
func (c *Cluster) call(n node, method string, f func()) {
	defer c.Limit(simtest.Call{Node: n.env.ID(), Method: method, Rule: AnswersAlone})()
	began := c.Now()
	f()
	if took := c.Now() - began; took > 0 {
		c.Failf(AnswersAlone, "%s waited for %v at server %d", method, took.Round(time.Microsecond), n.env.ID())
	}
}

// read reads some keys as a new client.
func (c *Cluster) read(n node, keys []string) view {
	v := make(view, len(keys))
	c.call(n, "Get", func() {
		for _, key := range keys {
			values, _, ok := n.replica.Get(key, "")
			if !ok {
				c.Failf(AnswersAlone, "server %d refused a Get with the empty token", n.env.ID())
			}
			v[key] = slices.Sorted(slices.Values(values))
		}
	})
	return v
}

// hasShown reports whether a server showed the same values when these keys were last read.
func (c *Cluster) hasShown(n node, v view) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.nodes[n.env.ID()].shown.includes(v)
}

// look records and checks a view that no client has seen.
func (c *Cluster) look(n node, v view) {
	c.show(n, v, func(e *trace.Event) *trace.RuleError { return c.history.look(v, e) })
}

// show records a view of a server, which must include the watched keys.
func (c *Cluster) show(n node, v view, check trace.CheckerFunc) {
	watched := v.only(c.firstKeys(mostWatched))
	c.record(n, storesKey, watched.String(), func(e *trace.Event) *trace.RuleError {
		server := &c.nodes[e.Node]
		if !server.shown.includes(watched) {
			c.changedAt = e.At
		}
		if server.shown == nil {
			server.shown = make(view)
		}
		maps.Copy(server.shown, v)
		return check(e)
	})
}

// includes reports whether v has all keys of another view, with the same values.
func (v view) includes(other view) bool {
	for key, values := range other {
		if own, ok := v[key]; !ok || !slices.Equal(own, values) {
			return false
		}
	}
	return true
}

// only returns the part of a view with some keys.
func (v view) only(keys []string) view {
	some := make(view, len(keys))
	for _, key := range keys {
		some[key] = v[key]
	}
	return some
}
