package kvraft_test

import (
	"testing"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc/simtest"
)

// After a first Put, random schedules follow: messages arrive in any order or never, and servers crash and restart at
// any time. Each client must get results as from a single server.
func TestRandomSchedules5A(t *testing.T) { anySchedule(t, options{Servers: 3, Clients: 2}) }

// After a first Put, random schedules follow: messages arrive in any order or never, and servers crash, restart and
// make snapshots at any time. Each client must get results as from a single server.
func TestRandomSchedules5B(t *testing.T) {
	anySchedule(t, options{Servers: 3, Clients: 2, KV: kvapi.Options{MaxState: 1 << 10}})
}

// After a first Put, random schedules follow: messages arrive in any order or never, and servers crash and restart at
// any time. A read without a log entry must not return an old value.
func TestRandomSchedules5C(t *testing.T) { anySchedule(t, options{Servers: 3, Clients: 2, KV: fast}) }

// After a first Put, random schedules follow: servers are replaced, crash and restart at any time, and messages
// arrive in any order or never. Each client must get results as from a single server.
func TestRandomSchedules5D(t *testing.T) {
	anySchedule(t, withFastReads(simtest.Vary(t, false, true), options{Servers: 3, More: 1, Clients: 2}))
}

// After a first Put, random schedules follow: shards move between two groups, and requests of clients arrive in any
// order or never. Each client must get results as from a single server.
func TestRandomSchedules5E(t *testing.T) {
	simtest.Explore(t, 2000, func(t *testing.T) { runGroups(t, 2, options{Servers: 3, Clients: 2}, putFirst) })
}

func anySchedule(t *testing.T, o options) {
	simtest.Explore(t, 2500, func(t *testing.T) { run(t, o, putFirst) })
}

func putFirst(c *cluster) { c.User(0).Put("x", "first") }
