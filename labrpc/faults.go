package labrpc

import "time"

// A Link describes the network conditions on the way from one node to another. A
// request uses the link from the caller to the server, and its reply uses the link
// back. The zero Link delivers every message immediately.
type Link struct {
	Delay     Delay   // the delay of each message
	Loss      float64 // the share of lost messages, from 0 to 1
	Duplicate float64 // the share of requests that arrive twice, from 0 to 1
	Reorder   float64 // the share of messages that are delayed by ReorderBy in addition, from 0 to 1
	ReorderBy Delay   // the additional delay of a reordered message or a duplicate

	RepliesOnly bool // all requests are lost, as at a firewall, but replies are not affected
}

// Faults is a fault model: it decides what happens to each message. Its decisions
// must depend only on the random numbers in c.
type Faults interface {
	// Message decides what happens to one message.
	Message(from, to NodeID, reply bool, c *chance) outcome
	// Unreachable decides how long a call waits before it returns false, if the
	// called node is down or cannot be reached. If ok is false, the call waits for
	// its timeout.
	Unreachable(c *chance) (wait time.Duration, ok bool)
}

// An outcome is what happens to a message.
type outcome struct {
	lost      bool
	lossKnown bool // if the message is lost, the call returns false immediately
	delay     time.Duration
	again     bool          // the message arrives twice
	later     time.Duration // the time between the two arrivals
}

// Links is the default fault model. It holds a [Link] for each ordered pair of nodes.
// If a message is lost, the caller notices it only by the call timeout.
type Links struct {
	Default Link // applies to each pair that Network.SetLink has not changed
	pairs   map[[2]NodeID]Link
}

// Message implements [Faults].
//
//go:norace
func (l *Links) Message(from, to NodeID, reply bool, c *chance) outcome {
	link := l.link(from, to)
	f := outcome{lost: c.hits(link.Loss), delay: link.Delay.draw(c)}
	f.lost = f.lost || link.RepliesOnly && !reply
	if c.hits(link.Reorder) {
		f.delay += link.ReorderBy.draw(c)
	}
	if !reply && c.hits(link.Duplicate) {
		f.again = true
		f.later = link.Delay.draw(c) + link.ReorderBy.draw(c)
	}
	return f
}

// Unreachable implements [Faults].
func (l *Links) Unreachable(*chance) (time.Duration, bool) { return 0, false }

// link returns the conditions of the link from one node to another.
//
//go:norace
func (l *Links) link(from, to NodeID) Link {
	if link, ok := l.pairs[[2]NodeID{from, to}]; ok {
		return link
	}
	return l.Default
}

func (l *Links) set(from, to NodeID, link Link) {
	if l.pairs == nil {
		l.pairs = make(map[[2]NodeID]Link)
	}
	l.pairs[[2]NodeID{from, to}] = link
}

// Classic is the fault model of the classic labs. By default it neither loses nor
// delays messages.
//
//   - Unreliable: requests are delayed by up to 26 ms. One request in ten and one
//     reply in ten are lost, and the call returns false immediately.
//   - LongReordering: two replies in three are delayed by 200 to 2200 ms.
//   - LongDelays: a call to a node that cannot be reached takes up to 7 s to return
//     false, instead of up to 100 ms.
type Classic struct {
	Unreliable, LongReordering, LongDelays bool
}

// Message implements [Faults].
//
//go:norace
func (f *Classic) Message(_, _ NodeID, reply bool, c *chance) outcome {
	var out outcome
	if f.Unreliable {
		out.lost = c.hits(0.1)
		out.lossKnown = true
		if !reply {
			out.delay = Uniform(0, 26*time.Millisecond).draw(c)
		}
	}
	if reply && !out.lost && f.LongReordering && c.hits(2.0/3) {
		out.delay = Uniform(200*time.Millisecond, 2200*time.Millisecond).draw(c)
	}
	return out
}

// Unreachable implements [Faults].
func (f *Classic) Unreachable(c *chance) (time.Duration, bool) {
	if f.LongDelays {
		return Uniform(0, 7*time.Second).draw(c), true
	}
	return Uniform(0, 100*time.Millisecond).draw(c), true
}

// chance generates random numbers. It depends on the seed and, for a message, on
// its link and its number on that link. So the numbers for a message do not depend
// on the order in which other messages are sent.
type chance struct{ state uint64 }

//go:norace
func newChance(seed uint64, parts ...uint64) chance {
	h := mix(seed)
	for _, p := range parts {
		h = mix(h ^ p)
	}
	return chance{h}
}

// next returns 64 random bits (SplitMix64).
//
//go:norace
func (c *chance) next() uint64 {
	c.state += 0x9e3779b97f4a7c15
	return mix(c.state)
}

// hits returns true with probability p. If p is 0 it uses no random number.
//
//go:norace
func (c *chance) hits(p float64) bool {
	return p > 0 && float64(c.next()>>11)/(1<<53) < p
}

// below returns a number in [0, n). n must not be 0.
//
//go:norace
func (c *chance) below(n uint64) uint64 { return c.next() % n }

// mix is the last step of SplitMix64.
//
//go:norace
func mix(x uint64) uint64 {
	x ^= x >> 30
	x *= 0xbf58476d1ce4e5b9
	x ^= x >> 27
	x *= 0x94d049bb133111eb
	return x ^ x>>31
}
