package raft_test

import (
	"slices"
	"testing"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc/simtest"
)

// Clients send commands while servers crash, are isolated and return. Executed commands must not be lost, and when the
// faults end, new commands must be executed.
func TestChurn4C(t *testing.T) {
	run(t, tolerant(options{Servers: 5, RealTime: true}), func(c *cluster) {
		c.WaitForLeader()
		clients := c.StartClients(2)
		c.Churn(5)
		executed := clients.Stop()
		c.Commit("last")
		c.ExpectExecuted(executed...)
	})
}

// All servers crash at once, several times and at random times: during elections, before anything is saved, and while
// entries are being replicated. Committed commands must remain, and new ones must be executed after each restart. In
// the second run, a server that is alone crashes several times when it has executed unusual texts and numbers.
func TestAllCrashAtAnyMoment4C(t *testing.T) {
	run(t, tolerant(options{Servers: 3}), func(c *cluster) {
		c.Commit("first")
		clients := c.StartClients(2)
		for range 8 {
			c.Idle(c.Rand().Float64())
			c.CrashAll()
			c.RestartAll()
		}
		executed := clients.Stop()
		c.Commit("last")
		c.ExpectExecuted(append(executed, "first")...)
	})
	t.Run("one server", func(t *testing.T) {
		run(t, tolerant(options{Servers: 1, Timing: simtest.Vary(t, raftapi.Options{}, slow)}), func(c *cluster) {
			var commands []any
			for i, text := range simtest.Texts() {
				commands = append(commands, text, i-1)
			}
			for some := range slices.Chunk(commands, 6) {
				for _, command := range some {
					c.Commit(command)
				}
				c.CrashAll()
				c.RestartAll()
			}
			c.Commit("last")
			c.ExpectExecuted(commands...)
		})
	})
}
