package electiontest

import (
	"slices"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// Slips is a set of mistakes that leave the algorithm working. The graded tests that aren't about such a mistake
// tolerate it, so that it doesn't cost the whole part. The random schedules of "lab test" tolerate none.
type Slips uint

const (
	// NumbersFromZero lets a client number its requests from 0. The test's own messages then do the same (2A).
	NumbersFromZero Slips = 1 << iota
	// ResentRequests lets a client resend a REQUEST or RELEASE that wasn't lost (2A).
	ResentRequests
	// ElectionAtStart lets processes hold an election when they first start. The test waits for it to end, and doesn't
	// count its messages (2B, 2C).
	ElectionAtStart
	// NeedlessMessages lets a process send ELECTION to processes that aren't heavier, and VICTORY to itself or to a
	// heavier process that is down. These messages aren't counted (2B).
	NeedlessMessages
	// WrongHops lets a COORDINATOR have any hop count. It must still stop circulating (2C).
	WrongHops
	// UnorderedLists lets a list be in any order, and lets the initiator add itself when its ELECTION comes back (2C).
	UnorderedLists
	// BroadcastResult lets the initiator send its COORDINATOR directly to any process (2C).
	BroadcastResult
	// ExtraTakeOvers lets a process answer one ELECTION with several TAKE-OVERs. Only the graded random schedules
	// tolerate this (2B).
	ExtraTakeOvers

	// AnySlip contains all of the above except ExtraTakeOvers.
	AnySlip = ^ExtraTakeOvers
)

func (s Slips) has(slip Slips) bool { return s&slip != 0 }

// skipElectionAtStart waits for the end of any elections that the processes have started on their own.
func (c *Electorate) skipElectionAtStart() {
	c.Sleep(time.Nanosecond) // their goroutines send the first messages
	if c.Sent() > 0 {
		c.Settle()
		c.Count()
	}
}

// counted returns the messages of these kinds that count towards a test's expectations.
func (c *Electorate) counted(methods ...string) trace.Calls {
	sent := c.record.messages().Of(methods...)
	if !c.tolerate.has(NeedlessMessages) {
		return sent
	}
	return sent.Where(func(m *trace.Call) bool { return !c.isNeedless(m) })
}

// isNeedless reports whether m is one of the [NeedlessMessages].
func (c *Electorate) isNeedless(m *trace.Call) bool {
	toHeavier := heavier(c.Config, m.To, m.From)
	switch m.Method {
	case "Bully.Election":
		return !toHeavier
	case "Bully.Victory":
		crash := c.record.crash(m.To)
		return m.To == m.From || toHeavier && crash != nil && crash.ID < m.ID
	}
	return false
}

// inUsualOrder rearranges an ELECTION's list so that it includes the initiator and ends with the sender, provided that
// the sender is on it.
func inUsualOrder(list []labrpc.NodeID, initiator, sender labrpc.NodeID) []labrpc.NodeID {
	if !slices.Contains(list, initiator) {
		list = append([]labrpc.NodeID{initiator}, list...)
	}
	if i := slices.Index(list, sender); i >= 0 {
		list = slices.Concat(list[:i], list[i+1:], list[i:i+1])
	}
	return list
}

// ownNumber returns the number that a client gives to its nth request.
func (c *Clients) ownNumber(client labrpc.NodeID, n int64) int64 {
	if c.tolerate.has(NumbersFromZero) && c.countsFromZero(client) {
		return n - 1
	}
	return n
}

// countsFromZero reports whether a client has sent a REQUEST with the number 0.
func (c *Clients) countsFromZero(client labrpc.NodeID) bool {
	zero := lockMessage{"Coordinator.Request", request{int(client), 0}}
	return newLockHistory(c.record.messages().From(int(client))).sent[zero] != nil
}
