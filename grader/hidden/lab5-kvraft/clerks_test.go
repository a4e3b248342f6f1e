package kvraft_test

import (
	"fmt"
	"slices"
	"strconv"
	"testing"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// All servers are down for forty minutes. Two then come back, but neither is the leader. The third returns two
// minutes later, and becomes leader either immediately or after six minutes. The clerk must keep trying every server,
// without letting its pauses grow indefinitely.
func TestClerkOutlastsASilence5A(t *testing.T) {
	onServers(t, 3, func(p *play) {
		ck := p.Clerk()
		for i := range 3 {
			p.Net().Crash(labrpc.NodeID(i))
		}
		call := p.Call("Append(x, a)", func() { ck.Append("x", "a") })
		wait := func(why string, long time.Duration) {
			p.Sleep(long)
			if call.Ended() {
				p.Fail(kvtest.Rules.Broken(kvtest.AsksUntilAnswered,
					"the clerk's Append(x, a) returned, although %s", why).
					Because("A clerk never gives up, no matter how long it has to wait."))
			}
		}
		wait("all servers are down", 40*time.Minute)
		leader := simtest.Vary(t, 0, 1, 2)
		scripts := slices.Repeat([]kvtest.Script{kvtest.PointsTo(raftapi.Nobody)}, 3)
		p.Answer(scripts...)
		p.Net().Restart(labrpc.NodeID((leader + 1) % 3))
		p.Net().Restart(labrpc.NodeID((leader + 2) % 3))
		wait("there is no leader", 2*time.Minute)
		p.Net().Restart(labrpc.NodeID(leader))
		wait("there is no leader", simtest.Rarely(t, 6*time.Minute, 0))
		scripts[leader] = kvtest.Leads
		p.Answer(scripts...)
		call.ExpectEnd(soon)
		p.ExpectOneCommand()
	})
}

// A thousand clerks on one node append at the same time. Each needs its own client id, so that no append is mistaken
// for another clerk's.
func TestManyClerks5A(t *testing.T) {
	const clerks = 1000
	onServers(t, 3, func(p *play) {
		p.Answer(kvtest.PointsTo(2), kvtest.PointsTo(raftapi.Nobody), kvtest.Leads)
		var calls []*kvtest.Calling
		for i := range clerks {
			ck := p.Clerk()
			calls = append(calls, p.Call(fmt.Sprintf("Append(x, %d)", i), func() { ck.Append("x", strconv.Itoa(i)) }))
		}
		for _, c := range calls {
			c.ExpectEnd(soon)
		}
		type id struct{ client, serial int64 }
		seen := make(map[id]kvapi.Command)
		for _, r := range p.Requests() {
			c := r.Command
			other, used := seen[id{c.Client, c.Serial}]
			if used && other != c {
				p.Failf(kvtest.NewIDForNew,
					"two of the %d clerks both used client id %d and serial %d, for Append(x, %s) and Append(x, %s)",
					clerks, c.Client, c.Serial, other.Value, c.Value)
			}
			seen[id{c.Client, c.Serial}] = c
		}
	})
}
