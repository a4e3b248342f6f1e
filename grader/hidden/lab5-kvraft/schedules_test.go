package kvraft_test

import (
	"testing"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc/simtest"
)

// After an initial Put, the test tries random schedules in which messages are reordered or lost and servers crash and
// restart at any time. To each client, the service must look like a single server.
func TestRandomSchedules5A(t *testing.T) { anySchedule(t, options{Servers: 3, Clients: 2}) }

// Once a server has saved a snapshot, the test tries random schedules in which messages are reordered or lost and
// servers crash, restart and take snapshots at any time. To each client, the service must look like a single server.
func TestRandomSchedules5B(t *testing.T) {
	anyScheduleAfter(t, options{Servers: 3, Clients: 2, KV: kvapi.Options{MaxState: 1 << 10}}, (*cluster).ExpectSnapshot)
}

// After a read that avoids the log and a read from a deposed leader, the test tries random schedules in which messages
// are reordered or lost and servers crash and restart at any time. A read that bypasses the log must not return a stale
// value.
func TestRandomSchedules5C(t *testing.T) {
	anyScheduleAfter(t, options{Servers: 3, Clients: 2, KV: fast}, func(c *cluster) {
		c.ExpectFastRead()
		c.ReadFromDeposedLeader()
	})
}

// After adding a server, the test tries random schedules in which messages are reordered or lost and servers crash,
// restart or are replaced at any time. To each client, the service must look like a single server.
func TestRandomSchedules5D(t *testing.T) {
	o := withFastReads(simtest.Vary(t, false, true), options{Servers: 3, More: 1, Clients: 2})
	anyScheduleAfter(t, o, func(c *cluster) {
		c.User(0).ChangeServers(c.Servers()...)
		c.ExpectSavedChange()
	})
}

// After an initial Put, the test tries random schedules in which shards move between two groups and client requests
// are reordered or lost. To each client, the service must look like a single server.
func TestRandomSchedules5E(t *testing.T) {
	o := tolerant(options{Servers: 3, Clients: 2})
	simtest.ExploreTolerantly(t, 2000, func(t *testing.T) { runGroups(t, 2, o, putFirst) })
}

func anySchedule(t *testing.T, o options) { anyScheduleAfter(t, o, putFirst) }

// anyScheduleAfter runs first, and then tries random schedules on a new service with the same options.
func anyScheduleAfter(t *testing.T, o options, first func(*cluster)) {
	simtest.ExploreTolerantly(t, 2500, func(t *testing.T) { run(t, tolerant(o), first) })
}

func putFirst(c *cluster) { c.User(0).Put("x", "first") }
