// Package rafttest runs the servers of lab 4 on a simulated network and checks
// them.
//
// [Run] starts a [Cluster] of servers and a test that acts on it. Each server has
// a service that executes its commands. A [Peer] is a scripted server: the test
// decides what it sends and replies.
//
//	rafttest.Run(t, raft.MakeWith, rafttest.Options{Servers: 3}, func(c *rafttest.Cluster) {
//		c.Commit("a")
//		c.Crash(c.WaitForLeader())
//		c.Commit("b")
//	})
//
// The rules are in rules.go, and every failure names one of them. Safety rules are
// checked after every event, by messages, saved states and what the services
// receive. Liveness rules are checked when the faults have stopped, with limits
// that depend on the election timeouts: see [Patience].
//
// The files check_*.go decide whether a safety rule is violated, from the state of the run in view.go. The files
// cause*.go only describe failures that have been decided.
//

// [RunForeign] runs a Raft with its own messages and its own format on disk.
//
// A test must not hold a lock that another goroutine needs while it calls methods
// of the cluster or its network.
package rafttest
