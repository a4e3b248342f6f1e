package rafttest

import (
	"slices"
	"time"

	"distlabs/labrpc"
)

const ms = time.Millisecond

var (
	// Good is the default link: delays of 1 to 5 ms and no faults.
	Good = labrpc.Link{Delay: labrpc.Uniform(1*ms, 5*ms)}
	// Bad is a link that loses 10 % of the messages, duplicates 10 % of the requests
	// and delays 20 % of the messages.
	Bad = labrpc.Link{
		Delay:     labrpc.Uniform(1*ms, 25*ms),
		Loss:      0.1,
		Duplicate: 0.1,
		Reorder:   0.2,
		ReorderBy: labrpc.Uniform(20*ms, 200*ms),
	}
)

// usualMin is the smallest election timeout for which the delays in the tests are
// chosen.
const usualMin = 150 * ms

// pace returns d, reduced in proportion if the election timeouts are shorter than
// usual. Otherwise a message that takes half an election timeout would depose a
// correct leader.
func (o Options) pace(d time.Duration) time.Duration {
	if least := o.Timing.ElectionMin; least > 0 && least < usualMin {
		return time.Duration(float64(d) * float64(least) / float64(usualMin))
	}
	return d
}

// paceDelay applies pace to a fixed or uniform delay. The tests use no other ones.
func (o Options) paceDelay(d labrpc.Delay) labrpc.Delay {
	d.Min, d.Max = o.pace(d.Min), o.pace(d.Max)
	return d
}

func (o Options) paceLink(l labrpc.Link) labrpc.Link {
	l.Delay, l.ReorderBy = o.paceDelay(l.Delay), o.paceDelay(l.ReorderBy)
	return l
}

// paced returns the options with all delays adjusted to the election timeouts.
func (o Options) paced() Options {
	if o.Link == (labrpc.Link{}) && !o.Instant {
		o.Link = Good
	}
	o.Link = o.paceLink(o.Link)
	o.Disk.Latency = o.paceDelay(o.Disk.Latency)
	o.ServiceTime = o.pace(o.ServiceTime)
	return o
}

// Partition divides the servers: messages are delivered only within a group. A
// server that is in no group is isolated.
func (c *Cluster) Partition(groups ...Group) {
	c.groups = nil
	var sides [][]labrpc.NodeID
	for _, g := range groups {
		c.groups = append(c.groups, slices.Clone(g))
		sides = append(sides, g)
	}
	c.Net().Partition(sides...)
}

// Isolate disconnects servers from all others. The other connections do not
// change.
func (c *Cluster) Isolate(servers ...labrpc.NodeID) {
	groups := c.groups
	if groups == nil {
		groups = []Group{c.All()}
	}
	isolated := Group(servers)
	var left []Group
	for _, g := range groups {
		left = append(left, slices.DeleteFunc(slices.Clone(g), isolated.has))
	}
	c.Partition(left...)
}

// Rejoin connects isolated servers with the first group.
func (c *Cluster) Rejoin(servers ...labrpc.NodeID) {
	groups := slices.Clone(c.groups)
	groups[0] = slices.Concat(groups[0], servers)
	c.Partition(groups...)
}

// Heal connects all servers.
func (c *Cluster) Heal() {
	c.groups = nil
	c.Net().Heal()
}

// near returns the servers that a server is connected with in both directions, including
// itself. A test may have set the conditions with any method of the network.
func (c *Cluster) near(p labrpc.NodeID) Group { return c.Net().Connected(p) }

// SetLinks changes all links to l.
func (c *Cluster) SetLinks(l labrpc.Link) { c.Net().SetLinks(c.o.paceLink(l)) }

// Cut disconnects one server from another in one direction.
func (c *Cluster) Cut(from, to labrpc.NodeID) { c.Net().Cut(from, to) }

// Link changes the link from one server to another to l. This affects the requests
// and the replies that the first server sends.
func (c *Cluster) Link(from, to labrpc.NodeID, l labrpc.Link) {
	c.Net().SetLink(from, to, c.o.paceLink(l))
}

// Slow delays all messages from and to a server by d. The server itself is not
// slowed down.
func (c *Cluster) Slow(p labrpc.NodeID, d labrpc.Delay) { c.Net().SetSlow(p, c.o.paceDelay(d)) }

// SlowDown is like Slow with a fixed delay that increases in small steps, so that
// the election timer of the server does not expire meanwhile.
func (c *Cluster) SlowDown(p labrpc.NodeID, d time.Duration) {
	const step = 20 * ms
	for now := step; now < d; now += step {
		c.Slow(p, labrpc.Fixed(now))
		c.Idle(0.5)
	}
	c.Slow(p, labrpc.Fixed(d))
}

// SetDisk changes the time that servers need to write to their disks.
func (c *Cluster) SetDisk(latency labrpc.Delay, servers ...labrpc.NodeID) {
	for _, p := range servers {
		c.Net().SetDisk(p, labrpc.Disk{Latency: c.o.paceDelay(latency)})
	}
}
