// Package solutions tests the labs' harnesses with the reference solutions in its folders.
package solutions

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/rafttest"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"

	raft "distlabs/solutions/lab4-raft"
	kvraft "distlabs/solutions/lab5-kvraft"
)

type cluster = rafttest.Cluster

// isolations are the ways in which a test can disconnect a server from all others.
var isolations = map[string]func(c *cluster, p labrpc.NodeID){
	"Isolate":   func(c *cluster, p labrpc.NodeID) { c.Isolate(p) },
	"Partition": func(c *cluster, p labrpc.NodeID) { c.Net().Partition(c.Others(p)) },
	"Cut": func(c *cluster, p labrpc.NodeID) {
		for _, q := range c.Others(p) {
			c.Cut(p, q)
			c.Cut(q, p)
		}
	},
	"SetLink": func(c *cluster, p labrpc.NodeID) {
		for _, q := range c.Others(p) {
			c.Link(p, q, labrpc.Link{Loss: 1})
			c.Link(q, p, labrpc.Link{Loss: 1})
		}
	},
}

// Students write tests with isolated servers. A correct Raft passes them, whoever has the largest
// term: a server counts only if the leader of a majority can reach it.
func TestIsolatedServersDoNotCount4B(t *testing.T) {
	for name, isolate := range isolations {
		for _, servers := range []int{3, 4, 5, 7} {
			for _, who := range []string{"leader", "follower"} {
				for _, timeouts := range []float64{0, 3} {
					subtest := fmt.Sprintf("%s/%d servers/%s/%v timeouts", name, servers, who, timeouts)
					t.Run(subtest, func(t *testing.T) {
						rafttest.Run(t, raft.MakeWith, rafttest.Options{Servers: servers}, func(c *cluster) {
							leader := c.WaitForLeader()
							away := leader
							if who == "follower" {
								away = c.Any(1, c.Others(leader))[0]
							}
							isolate(c, away)
							c.Idle(timeouts)
							if c.Rand().IntN(2) == 0 {
								c.Commit("a")
							}
							now := c.WaitForLeader()
							c.ProposeAt(now, "b")
							require.NotEqual(c, away, now)
							c.Commit("c")
							c.CommitLong(2, 9)
							c.WaitForAgreement("b")
							c.ExpectExecuted("b", "c")
							require.False(c, c.Executed(away, "c"))
							c.Heal()
							c.SetLinks(rafttest.Good)
							c.Commit("d")
							require.True(c, c.Executed(away, "d"), "Commit waits for a server that is connected again")
						})
					})
				}
			}
		}
	}
}

// A leader needs a majority of its own configuration, which changes in part 4E.
func TestLeaderOfAChangedConfiguration4E(t *testing.T) {
	run := func(name string, o rafttest.Options, body func(c *cluster)) {
		t.Run(name, func(t *testing.T) { rafttest.Run(t, raft.MakeWith, o, body) })
	}
	run("removed servers start elections", rafttest.Options{Servers: 5}, func(c *cluster) {
		leader := c.WaitForLeader()
		members := append(c.Any(2, c.Others(leader)), leader)
		c.Change(members)
		c.Idle(3)
		c.Commit("three")
		require.Contains(c, members, c.WaitForLeader())
		c.WaitForAgreement("three")
	})
	run("new servers have no term", rafttest.Options{Servers: 3, More: 2}, func(c *cluster) {
		c.Isolate(c.WaitForLeader())
		c.Commit("three")
		c.WaitForLeader()
		c.Heal()
		c.Change(c.All())
		c.Commit("five")
		for _, p := range c.All() {
			require.True(c, c.Executed(p, "five"))
		}
	})
	run("two of five are a majority of three", rafttest.Options{Servers: 5}, func(c *cluster) {
		members := c.Any(3, c.All())
		c.Change(members)
		c.Partition(members[:2], c.Rest(members[:2]))
		c.Idle(2)
		c.Commit("two of three")
		require.Contains(c, members[:2], c.WaitForLeader())
	})
	run("an isolated leader cannot begin a change", rafttest.Options{Servers: 4}, func(c *cluster) {
		old := c.WaitForLeader()
		c.Isolate(old)
		require.NotEqual(c, old, c.BeginChange(c.Others(old)))
		c.Change(c.Others(old))
		c.Commit("three")
		c.Heal()
		c.Idle(2)
		c.Commit("without the old leader")
	})
}

// A server that only sends or only receives is not connected, and one that cannot reach another follower is.
func TestPartialPartitions4B(t *testing.T) {
	for _, timeouts := range []float64{0, 3} {
		run := func(name string, body func(c *cluster, leader labrpc.NodeID)) {
			t.Run(fmt.Sprintf("%s/%v timeouts", name, timeouts), func(t *testing.T) {
				rafttest.Run(t, raft.MakeWith, rafttest.Options{Servers: 5}, func(c *cluster) {
					leader := c.WaitForLeader()
					body(c, leader)
					c.Idle(timeouts)
					c.Commit("a")
					c.WaitForLeader()
				})
			})
		}
		run("the leader sends nothing", func(c *cluster, leader labrpc.NodeID) {
			for _, p := range c.Others(leader) {
				c.Cut(leader, p)
			}
		})
		run("a follower sends nothing", func(c *cluster, leader labrpc.NodeID) {
			deaf := c.Any(1, c.Others(leader))[0]
			for _, p := range c.Others(deaf) {
				c.Cut(deaf, p)
			}
		})
		run("a follower receives nothing", func(c *cluster, leader labrpc.NodeID) {
			deaf := c.Any(1, c.Others(leader))[0]
			for _, p := range c.Others(deaf) {
				c.Cut(p, deaf)
			}
		})
		run("two followers are separated", func(c *cluster, leader labrpc.NodeID) {
			pair := c.Any(2, c.Others(leader))
			c.Cut(pair[0], pair[1])
			c.Cut(pair[1], pair[0])
		})
		run("the leader and a follower are separated", func(c *cluster, leader labrpc.NodeID) {
			p := c.Any(1, c.Others(leader))[0]
			c.Cut(leader, p)
			c.Cut(p, leader)
		})
		run("the leader is in the smaller part", func(c *cluster, leader labrpc.NodeID) {
			few := append(c.Any(1, c.Others(leader)), leader)
			c.Partition(few, c.Rest(few))
		})
	}
}

// The same for the key-value service. At the end of the run, the isolated server is connected again.
func TestIsolatedServersDoNotCount5D(t *testing.T) {
	made := kvtest.Of(raft.MakeWith, kvraft.MakeKV, kvraft.MakeClerk)
	for _, servers := range []int{3, 5} {
		for _, who := range []string{"leader", "follower"} {
			for _, timeouts := range []float64{0, 3} {
				t.Run(fmt.Sprintf("%d servers/%s/%v timeouts", servers, who, timeouts), func(t *testing.T) {
					kvtest.Run(t, made, kvtest.Options{Servers: servers, More: 1, Clients: 1}, func(c *kvtest.Cluster) {
						away := c.WaitForLeader()
						if who == "follower" {
							away = c.Others(away, labrpc.NodeID(servers))[c.Rand().IntN(servers-1)]
						}
						c.Split(away)
						c.Idle(timeouts)
						require.NotEqual(c, away, c.WaitForLeader())
						require.NotEqual(c, away, c.WaitForSteadyLeader())
						c.User(0).Put("x", "a")
						c.User(0).ChangeServers(c.Others(away)...)
						require.NotEqual(c, away, c.WaitForLeader())
					})
				})
			}
		}
	}
}
