package solutions

import (
	"fmt"
	"testing"
	"time"

	"distlabs/lab4-raft/paxostest"
	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"

	raft "distlabs/solutions/lab4-raft"
	kvraft "distlabs/solutions/lab5-kvraft"
)

// The graded tests of labs 4 and 5 mostly split the network cleanly. These tests cut single links of the references
// instead. The labs' checkers watch safety throughout, and each test requires progress once the network has healed.

// fastOrSlow delays each message by either 1 ms or 25 ms. Labs 4 and 5 promise no bound on delays, so these are the
// extremes of the base delay in rafttest.Bad.
var fastOrSlow = labrpc.Link{
	Delay:     labrpc.Fixed(time.Millisecond),
	Reorder:   0.5,
	ReorderBy: labrpc.Fixed(24 * time.Millisecond),
}

// cutLinksInRounds cuts random links between the nodes, in one direction or both, and draws new cuts in each of three
// rounds. It calls act at the start of each round, and leaves the network healed.
func cutLinksInRounds(w *simtest.World, nodes []labrpc.NodeID, act func()) {
	for range 3 {
		for i, p := range nodes {
			for _, q := range nodes[:i] {
				switch w.Rand().IntN(6) {
				case 0:
					w.Net().Cut(p, q)
				case 1:
					w.Net().Cut(q, p)
				case 2:
					w.Net().Cut(p, q)
					w.Net().Cut(q, p)
				}
			}
		}
		act()
		w.Sleep(time.Duration(100+w.Rand().IntN(600)) * time.Millisecond) // some rounds end during an election
		w.Net().Heal()
	}
}

func TestRaftRestartsDuringCuts4D(t *testing.T) {
	repeatAsSubtests(t, func(t *testing.T) {
		o := rafttest.Options{Servers: simtest.Vary(t, 3, 4, 5), Link: fastOrSlow, SnapshotEvery: 4}
		rafttest.Run(t, raft.MakeWith, o, func(c *cluster) {
			c.Commit("before")
			clients := c.StartClients(2)
			cutLinksInRounds(c.World, c.All(), func() {
				restarted := c.Any(c.Rand().IntN(2), c.All())
				c.Crash(restarted...)
				c.Restart(restarted...)
			})
			executed := clients.Stop()
			c.Commit("after")
			c.ExpectExecuted(executed...)
		})
	})
}

func TestRaftChangesServersDuringCuts4E(t *testing.T) {
	repeatAsSubtests(t, func(t *testing.T) {
		o := rafttest.Options{Servers: 3, More: 2, Link: fastOrSlow, SnapshotEvery: 4}
		rafttest.Run(t, raft.MakeWith, o, func(c *cluster) {
			c.Commit("before")
			clients := c.StartClients(1)
			cutLinksInRounds(c.World, c.All(), func() { c.TryChange(c.Any(3, c.All())) })
			executed := clients.Stop()
			c.Change(c.All())
			c.Commit("after")
			c.ExpectExecuted(executed...)
		})
	})
}

func TestPaxosDuringCuts4P(t *testing.T) {
	repeatAsSubtests(t, func(t *testing.T) {
		setup := paxostest.Setup{Proposers: 3, Acceptors: simtest.Vary(t, 3, 4, 5)}
		paxostest.Run(t, raft.NewAcceptor, raft.NewProposer, setup, func(s *paxostest.Synod) {
			s.Net().SetLinks(fastOrSlow)
			nodes := s.Proposers()
			for i := range s.Acceptors() {
				nodes = append(nodes, s.Acceptor(i))
			}
			for _, p := range s.Proposers() {
				s.Propose(p, fmt.Sprint("value ", p))
			}
			cutLinksInRounds(s.World, nodes, func() {})
			s.WaitForChosen(s.Proposers()...)
		})
	})
}

// runServiceUnderLoad runs body on lab 5's reference while clients use it, and then waits for their last calls. The
// nodes are the servers and the clients' hosts.
func runServiceUnderLoad(t *testing.T, o kvtest.Options, body func(c *kvtest.Cluster, nodes []labrpc.NodeID)) {
	o.Clients = 2
	o.Link = fastOrSlow
	o.KV.MaxState = 500
	made := kvtest.Sharded(kvtest.Of(raft.MakeWith, kvraft.MakeKV, kvraft.MakeClerk), kvraft.MakeShardClerk)
	kvtest.Run(t, made, o, func(c *kvtest.Cluster) {
		load := c.Begin(kvtest.Load{Clients: 4, Keys: 2, Think: 40 * time.Millisecond})
		body(c, append(c.Servers(), c.Host(0), c.Host(1)))
		load.Stop()
	})
}

// Reads go through the log, ReadIndex or a lease. With leases, each clock is as fast or as slow as 5C allows.
func TestServiceReadsDuringCuts5C(t *testing.T) {
	for name, o := range map[string]kvtest.Options{
		"log":       {},
		"ReadIndex": {KV: kvapi.Options{FastReads: true}},
		"lease":     {KV: kvapi.Options{FastReads: true}, Timing: raftapi.Options{MaxDrift: 0.1}},
	} {
		t.Run(name, func(t *testing.T) {
			repeatAsSubtests(t, func(t *testing.T) {
				o.Servers = simtest.Vary(t, 3, 5)
				runServiceUnderLoad(t, o, func(c *kvtest.Cluster, nodes []labrpc.NodeID) {
					drifts := []float64{-o.Timing.MaxDrift, o.Timing.MaxDrift}
					for _, p := range c.Servers() {
						c.SetDrift(p, drifts[c.Rand().IntN(2)])
					}
					c.WaitForLeader()
					cutLinksInRounds(c.World, nodes, func() {})
				})
			})
		})
	}
}

func TestServiceChangesServersDuringCuts5D(t *testing.T) {
	repeatAsSubtests(t, func(t *testing.T) {
		o := kvtest.Options{Servers: 3, More: 1, KV: kvapi.Options{FastReads: true}}
		runServiceUnderLoad(t, o, func(c *kvtest.Cluster, nodes []labrpc.NodeID) {
			servers := c.Others(c.WaitForLeader())
			cutLinksInRounds(c.World, nodes, func() {
				for _, p := range c.Servers() {
					c.TryChange(0, servers, p)
				}
			})
			c.User(0).ChangeServers(servers...)
		})
	})
}

func TestShardMovesDuringCuts5E(t *testing.T) {
	repeatAsSubtests(t, func(t *testing.T) {
		runServiceUnderLoad(t, kvtest.Options{Servers: 3, Groups: 2}, func(c *kvtest.Cluster, nodes []labrpc.NodeID) {
			shard := kvapi.ShardOf("k0") // one of the load's keys
			moving := c.User(0).BeginMove(shard, 3-c.HomeOf(shard))
			c.Sleep(time.Duration(c.Rand().IntN(400)) * time.Millisecond) // so that the cuts hit different steps
			cutLinksInRounds(c.World, nodes, func() {})
			moving.Wait()
		})
	})
}
