package kvraft_test

import (
	"slices"
	"time"

	"distlabs/lab4-raft/rafttest"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
)

// Three servers grow to five. The leader is cut off with the two new ones, which are a majority of C_new with it.
func expectNewServersConfirmNothing(c *cluster) {
	old := readingLeader(c)
	delayGradually(c, old, c.Others(old, 3, 4))
	separate(c, old, 3, 4)
	c.TryChange(0, c.Servers(), old)
	readFromOldLeader(c, old, c.Others(old, 3, 4))
}

// Three servers have grown to five. Two of the first three are no longer a majority.
func expectReadsAfterAChange(c *cluster) {
	c.WaitForSteadyLeader()
	probe := c.User(0).Ask(kvtest.Get("k0"))
	c.Idle(2)
	answersReads := probe.Returned()
	c.User(0).ChangeServers(c.Servers()...)
	if answersReads {
		c.User(0).Get("k0")
	}

	old := readingLeader(c)
	loyal := c.Others(old)[0]
	delayGradually(c, old, c.Others(old, loyal))
	separate(c, old, loyal)
	readFromOldLeader(c, old, c.Others(old, loyal))
}

// Five servers shrink to three, without the leader. It is cut off with one of the three as soon as it has saved C_new.
func expectRemovedLeaderDoesNotCount(c *cluster) {
	old := readingLeader(c)
	members := c.Others(old)[:3]
	delayGradually(c, old, c.Others(old, members[0]))
	c.TryChange(0, members, old)
	hasLeft := func() bool {
		config := rafttest.ConfigOn(c.Net().Disk(old), c.Servers())
		return !slices.Contains(config.Old, old)
	}
	c.Await(3*time.Second, hasLeft)
	separate(c, old, members[0])
	readFromOldLeader(c, old, c.Others(old, members[0]))
	c.User(0).ChangeServers(members...)
}

// separate cuts off the leader and some companions from the other servers. Only the others' messages to the leader
// still arrive.
func separate(c *cluster, leader labrpc.NodeID, companions ...labrpc.NodeID) {
	for _, p := range c.Others(append(companions, leader)...) {
		c.Net().Cut(leader, p)
		for _, companion := range companions {
			c.Net().Cut(companion, p)
			c.Net().Cut(p, companion)
		}
	}
}

// readingLeader returns a leader that has received a read. It may need an entry of its term before it can answer one.
func readingLeader(c *cluster) labrpc.NodeID {
	leader := c.WaitForSteadyLeader()
	c.Try(0, kvtest.Get("k0"), leader)
	c.Idle(0.5)
	return leader
}

// readFromOldLeader changes a key at the servers of the majority, reads it from a leader that is cut off from them,
// and repairs the network.
func readFromOldLeader(c *cluster, old labrpc.NodeID, majority []labrpc.NodeID) {
	c.WaitForLeader(majority...)
	c.Press(1, kvtest.Put("k0", "new"), majority...)
	c.Try(0, kvtest.Get("k0"), old)
	c.Idle(1)
	c.Heal()
	c.Net().SetLinks(kvtest.Good)
}
