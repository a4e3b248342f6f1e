package kvtest

import (
	"fmt"
	"slices"

	"distlabs/labrpc"
)

// Crash crashes servers. They keep their disks.
func (c *Cluster) Crash(servers ...labrpc.NodeID) {
	for _, p := range servers {
		c.mu.Lock()
		c.nodes[p].up = false
		c.mu.Unlock()
		c.Net().Crash(p)
	}
}

// Restart starts servers that are down.
func (c *Cluster) Restart(servers ...labrpc.NodeID) {
	for _, p := range servers {
		c.Net().Restart(p)
	}
}

// CrashAll crashes all servers that are up, and returns them.
func (c *Cluster) CrashAll() (crashed []labrpc.NodeID) {
	for _, p := range c.Servers() {
		if c.Up(p) {
			crashed = append(crashed, p)
		}
	}
	c.Crash(crashed...)
	return crashed
}

// CrashHost crashes a clients' node and starts it again. The running calls of its clients
// never return. Their commands may or may not be executed.
func (c *Cluster) CrashHost(i int) {
	c.Net().Crash(c.Host(i))
	c.Net().Restart(c.Host(i))
	for _, r := range c.loads {
		r.replace(i)
	}
}

// Split partitions the network into these nodes and all others.
func (c *Cluster) Split(these ...labrpc.NodeID) {
	var others []labrpc.NodeID
	for p := range c.Net().Nodes() {
		if !slices.Contains(these, labrpc.NodeID(p)) {
			others = append(others, labrpc.NodeID(p))
		}
	}
	c.Net().Partition(these, others)
}

// partitioned reports whether a node is not connected with all others.
func (c *Cluster) partitioned() bool {
	for p := range c.Net().Nodes() {
		if len(c.Net().Connected(labrpc.NodeID(p))) < c.Net().Nodes() {
			return true
		}
	}
	return false
}

// Heal removes all partitions.
func (c *Cluster) Heal() { c.Net().Heal() }

// SetDrift makes a server's clock run fast by this share, or slow if drift is negative.
func (c *Cluster) SetDrift(server labrpc.NodeID, drift float64) {
	text := driftText(drift)
	c.history.Mark(c.journal.name(server), "clock drift of "+text)
	c.Acted(driftAction, server, text)
	c.Net().SetClock(server, 0, drift)
}

func driftText(drift float64) string { return fmt.Sprintf("%+.3g %%", 100*drift) }
