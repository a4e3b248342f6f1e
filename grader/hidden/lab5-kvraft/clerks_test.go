package kvraft_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// Server 2 is the leader, but the other servers point to each other, to themselves or to a crashed server. The clerk
// must still find server 2 instead of going round in circles.
func TestClerkBelievesNoOldHints5A(t *testing.T) {
	to, leads := kvtest.PointsTo, kvtest.Script(kvtest.Leads)
	for _, tc := range []struct {
		name    string
		scripts []kvtest.Script
	}{
		{"in a circle", []kvtest.Script{to(1), to(0), leads, to(raftapi.Nobody)}},
		{"in a larger circle", []kvtest.Script{to(1), to(3), leads, to(0)}},
		{"to who is dead", []kvtest.Script{to(4), to(4), leads, to(4)}},
		{"to itself", []kvtest.Script{to(0), to(1), leads, to(3)}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			onServers(t, 5, func(p *play) {
				p.Answer(tc.scripts...)
				p.Net().Crash(4)
				for range 5 {
					ck := p.Clerk()
					p.Call("Append(x, a)", func() { ck.Append("x", "a") }).ExpectEnd(2 * time.Minute)
					p.ExpectOneCommand()
					p.Forget()
				}
			})
		})
	}
}

// The leader crashes after a clerk has found it, and then the next leader crashes too. The clerk must find the new
// leader each time. A reply may arrive just before Call times out.
func TestClerkLeavesADeadLeader5A(t *testing.T) {
	onServers(t, 3, func(p *play) {
		p.Net().SetLinks(labrpc.Link{Delay: labrpc.Fixed(simtest.Vary(t, 400*time.Millisecond, time.Millisecond))})
		ck := p.Clerk()
		for leader := range 3 {
			scripts := slices.Repeat([]kvtest.Script{kvtest.PointsTo(0)}, 3) // the other servers name server 0
			scripts[leader] = kvtest.Leads
			p.Answer(scripts...)
			p.Call("Append(x, a)", func() { ck.Append("x", "a") }).ExpectEnd(2 * time.Minute)
			if leader < 2 {
				p.Net().Crash(labrpc.NodeID(leader))
			}
		}
	})
}

// A clerk is given three of the four servers, in an unusual order. Each takes a turn as leader while the others point
// to it. A second clerk is given a single server, and a third is given two servers that point to each other until one
// becomes leader. The clerks must find the leader each time, pausing and retrying until there is one.
func TestClerkAsksTheServersItWasGiven5A(t *testing.T) {
	onServers(t, 4, func(p *play) {
		elect := func(leader labrpc.NodeID) {
			scripts := slices.Repeat([]kvtest.Script{kvtest.PointsTo(leader)}, 4)
			scripts[leader] = kvtest.Leads
			p.Answer(scripts...)
		}
		for leader := labrpc.NodeID(1); leader < 4; leader++ {
			elect(leader)
			ck := p.ClerkOf(3, 1, 2)
			p.Call("Append(x, a)", func() { ck.Append("x", "a") }).ExpectEnd(2 * time.Minute)
		}
		for _, servers := range [][]labrpc.NodeID{{3}, {1, 2}} {
			p.AnswerAll(kvtest.Loses) // the first reply
			ck := p.ClerkOf(servers...)
			call := p.Call("Append(x, a)", func() { ck.Append("x", "a") })
			p.Sleep(900 * ms)
			p.Answer(kvtest.Loses, kvtest.PointsTo(2), kvtest.PointsTo(1), kvtest.PointsTo(3)) // not the leader yet
			since := p.Now()
			p.Sleep(time.Second)
			p.ExpectPauses(since)
			elect(servers[0])
			call.ExpectEnd(2 * time.Minute)
		}
		for _, r := range p.Requests() {
			if r.Server == 0 {
				p.Fail(kvtest.Rules.Broken(kvtest.AsksUntilAnswered,
					"a clerk created with servers 3, 1 and 2 sent a request to server 0").
					Because("A clerk may only call the servers in its list. " +
						"A server's position in the list is not its id."))
			}
		}
	})
}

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

// Every command must have a unique id, even if several clerks share a node or the node restarts.
func TestClerksHaveIDsOfTheirOwn5A(t *testing.T) {
	onServers(t, 3, func(p *play) {
		type id struct{ client, serial int64 }
		seen := make(map[id]bool)
		clients := make(map[int64]bool)
		for life := range 3 {
			if life > 0 {
				p.RestartClients()
			}
			for range 3 {
				ck := p.Clerk()
				var last kvapi.Command
				for i := range 3 {
					p.Forget()
					p.Call("Append(x, a)", func() { ck.Append("x", "a") }).ExpectEnd(soon)
					c := p.ExpectOneCommand()
					switch {
					case i == 0 && clients[c.Client] || seen[id{c.Client, c.Serial}]:
						p.Failf(kvtest.NewIDForNew,
							"a new clerk sent a command with client id %d and serial %d, "+
								"but another clerk already uses id %d",
							c.Client, c.Serial, c.Client)
					case i > 0 && (c.Client != last.Client || c.Serial <= last.Serial):
						p.Failf(kvtest.NewIDForNew,
							"a clerk sent a command with client id %d and serial %d, "+
								"then one with client id %d and serial %d; expected the same id and a higher serial",
							last.Client, last.Serial, c.Client, c.Serial)
					case c.Serial < 1:
						p.Failf(kvtest.NewIDForNew, "a clerk sent a command with serial %d; expected at least 1",
							c.Serial)
					}
					seen[id{c.Client, c.Serial}] = true
					clients[c.Client] = true
					last = c
				}
			}
		}
	})
}

// After a clerk's first request, another client appends to the same key. Neither append may be lost.
func TestAppendLosesNothing5A(t *testing.T) {
	onServers(t, 3, func(p *play) {
		ck := p.Clerk()
		appended := false
		p.AnswerAll(func(p *kvtest.Play, c kvapi.Command) (kvapi.DoReply, bool) {
			reply, ok := kvtest.Leads(p, c)
			if !appended {
				appended = true
				p.Execute(kvtest.Append("x", "b"))
			}
			return reply, ok
		})
		p.Call("Append(x, a)", func() { ck.Append("x", "a") }).ExpectEnd(soon)
		if got := p.Held("x").Value; !strings.Contains(got, "a") || !strings.Contains(got, "b") {
			p.Failf(kvtest.AppendIsOneCommand,
				"a clerk appended %q while another client appended %q, but the value is %q", "a", "b", got)
		}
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
