package kvraft_test

import (
	"testing"

	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// All servers are replaced, one at a time. The clients know both the old and the new servers, so they also try
// servers outside the configuration. The service must remain linearizable and keep working when only new servers are
// left. Some runs replace a single server three times, or three out of five servers. Some set MaxState but don't
// require snapshots. Finally, all servers restart.
func TestAllMachinesAreReplaced5D(t *testing.T) {
	servers := simtest.Vary(t, 3, 3, 1, 5, 5, 1)
	o := withFastReads(simtest.Vary(t, false, true), options{Servers: servers, More: 3, Clients: 2})
	o = withSnapshots(simtest.Vary(t, true, true, false, false), o)
	run(t, o, func(c *cluster) {
		load := c.Begin(busy)
		admin := c.User(0)
		for p := range labrpc.NodeID(3) {
			c.Idle(2)
			admin.ChangeServers(c.Servers()[p+1:][:servers]...)
			c.ExpectSavedChange()
			c.Crash(p)
		}
		c.Idle(4)
		load.Stop()
		c.Restart(c.CrashAll()...)
	})
}
