package kvtest

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// A service without snapshots, fast reads or membership changes still returns the right results. The steps in this
// file check that such a feature is used at all. They ask for very little, so that one bug doesn't fail every test.

const (
	// fillings is the number of Puts after which a server must have taken a snapshot. Together, they are at least
	// fifteen times as long as MaxState.
	fillings = 120
	// randomBytes is the amount of random data in each of these Puts. No format can store it in less space.
	randomBytes = 200
	// readAttempts is the number of Gets of which one must avoid the log. The others may coincide with entries that a
	// server adds on its own.
	readAttempts = 30
)

// ExpectSnapshot fails the run unless some server saves a snapshot with data in it. If there is no such snapshot yet,
// a client writes until there is. MaxState must be set, and all faults must be over.
func (c *Cluster) ExpectSnapshot() {
	largest := func() (size int) {
		for _, p := range c.Servers() {
			size = max(size, c.Net().Disk(p).SnapshotSize())
		}
		return size
	}
	if largest() >= randomBytes {
		return
	}
	user := c.User(0)
	for range fillings {
		user.Put("filled", filling(c.Rand(), c.o.KV.MaxState))
		c.Sleep(20 * ms) // the server may check the size of its log at intervals
		if largest() >= randomBytes {
			return
		}
	}
	var call *snapshotCall
	for _, p := range c.Servers() {
		call = cmp.Or(call, c.node(p).lastSnapshot.Load())
	}
	c.Fail(noSnapshot(c.o.KV.MaxState, largest(), call))
}

// ExpectSnapshot is like [Cluster.ExpectSnapshot], for a leader whose Raft is scripted.
func (s *Stage) ExpectSnapshot(leader labrpc.NodeID) {
	client, disk := s.Client(), s.Net().Disk(leader)
	for serial := int64(1); disk.SnapshotSize() < randomBytes; serial++ {
		if serial > fillings {
			s.Fail(noSnapshot(s.kv.MaxState, disk.SnapshotSize(), nil))
		}
		client.Do(leader, serial, Put("filled", filling(s.Rand(), s.kv.MaxState)))
		s.Sleep(20 * ms)
	}
}

// filling returns a value that contains randomBytes of random data and is at least an eighth of maxState long.
func filling(r *rand.Rand, maxState int) string {
	var value strings.Builder
	for range max(randomBytes, maxState/16) {
		fmt.Fprintf(&value, "%02x", r.IntN(256))
	}
	return value.String()
}

// noSnapshot describes servers whose largest snapshot has this size after all fillings. call is a service's last
// call of Snapshot, or nil.
func noSnapshot(maxState, size int, call *snapshotCall) *trace.RuleError {
	switch {
	case size > 0:
		return neverSeen(SnapshotOfExecuted,
			"the largest saved snapshot is only %d bytes long, so it can't contain the %d bytes of random data that "+
				"a client stored",
			size, randomBytes)
	case call != nil:
		b := neverSeen(LogIsTrimmed,
			"the service called its Raft's Snapshot method with index %d and %d bytes, but no disk has a snapshot",
			call.index, call.bytes)
		if call.index <= 0 || call.bytes == 0 {
			return b.Because("Pass Snapshot the encoded state and the index of the last command that it includes.")
		}
		return b.Because("The service relies on your Raft to save the snapshot and trim the log, which is part 4D.")
	}
	return neverSeen(LogIsTrimmed,
		"no server saved a snapshot during %d Puts, which together are many times as long as Options.MaxState (%d)",
		fillings, maxState)
}

// ExpectFastRead fails the run unless the service answers some Get without a log entry. FastReads must be set, and no
// other client may be running.
func (c *Cluster) ExpectFastRead() {
	executed := func() (index raftapi.Index) {
		for _, p := range c.Servers() {
			if c.Up(p) {
				index = max(index, c.stateOf(p).Index)
			}
		}
		return index
	}
	user := c.User(0)
	if b := tryFastReads(executed, func() { user.Get("first") }); b != nil {
		c.Fail(b)
	}
}

// ExpectFastRead is like [Cluster.ExpectFastRead], for a leader whose Raft is scripted. It commits the leader's log.
func (s *Stage) ExpectFastRead(leader labrpc.NodeID) {
	if b := tryFastReads(s.logs[leader].Last, func() { s.Client().Do(leader, 1, Get("first")) }); b != nil {
		s.Fail(b)
	}
}

// tryFastReads reads until a read leaves the log's last index unchanged. It returns a violation if none does.
func tryFastReads(last func() raftapi.Index, read func()) *trace.RuleError {
	for range readAttempts {
		before := last()
		read()
		if last() == before {
			return nil
		}
	}
	return neverSeen(ReadsNeedNoEntry,
		"a client sent %v %d times, and the log grew each time, although Options.FastReads is set",
		inLogs(about.EveryNode, Get("first")), readAttempts)
}

// ReadFromDeposedLeader cuts off the leader, changes a key on the other servers, and reads the key from the old leader
// after any lease has expired. A leader that never confirms its leadership then returns a stale value, so the history
// isn't linearizable. The service needs at least three servers and two clients' nodes, and all faults must be over.
func (c *Cluster) ReadFromDeposedLeader() {
	old := c.WaitForSteadyLeader()
	c.User(0).Put("probe", "old")
	c.Split(old, c.Host(0))
	c.Idle(2)
	c.WaitForLeader(c.Others(old)...)
	c.Press(1, Put("probe", "new"), c.Others(old)...)
	c.Try(0, Get("probe"), old)
	c.Idle(1)
	c.Heal()
}

// ExpectSavedChange fails the run unless some server has saved a configuration other than the initial one. Call it
// after [User.ChangeServers], which takes the clerk's word that the change is done.
func (c *Cluster) ExpectSavedChange() {
	initial := c.Servers()[:c.o.Servers]
	hasChanged := func(p labrpc.NodeID) bool {
		config := rafttest.ConfigOn(c.Net().Disk(p), initial)
		return len(config.New) > 0 || !slices.Equal(slices.Sorted(slices.Values(config.Old)), initial)
	}
	for deadline := c.Now() + 2*c.Timeout(); !slices.ContainsFunc(c.Servers(), hasChanged); c.Sleep(20 * ms) {
		if c.Now() > deadline {
			c.Fail(neverSeen(ChangesEnd, "the clerk's ChangeServers returned, but no server has saved a new configuration"))
		}
	}
}

// neverSeen returns a violation about something that never happened, which no short run could show.
func neverSeen(rule, format string, args ...any) *trace.RuleError {
	b := Rules.Broken(rule, format, args...)
	b.Late = true
	return b
}
