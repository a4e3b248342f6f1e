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

// Server 2 is the leader. The others name each other, themselves or a crashed server. The clerk must find server 2
// nevertheless, and not ask the same servers in a circle.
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
// leader each time. A reply may take almost as long as Call waits.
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

// A clerk is made for three of four servers, in an unusual order. Each of them is the leader once, and the others name
// it. Two other clerks are made for a single server and for two servers, which name each other until one becomes the
// leader. The clerks must find the leader each time, and try again until there is one, with pauses.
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
					"a clerk that was made with the servers 3, 1 and 2 sent a request to server 0").
					Because("It may call only the servers in its list. A position in this list is not the number " +
						"of a server."))
			}
		}
	})
}

// All servers are down for forty minutes. Then two of them are up, but none is the leader for two minutes, until the
// third one returns. It becomes the leader immediately or after six minutes. The clerk must keep trying all servers,
// and its pauses must not become longer and longer.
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
					"Append(x, a) of a clerk has returned, although %s", why).
					Because("It never gives up, however long this takes."))
			}
		}
		wait("all servers are down", 40*time.Minute)
		leader := simtest.Vary(t, 0, 1, 2)
		scripts := slices.Repeat([]kvtest.Script{kvtest.PointsTo(raftapi.Nobody)}, 3)
		p.Answer(scripts...)
		p.Net().Restart(labrpc.NodeID((leader + 1) % 3))
		p.Net().Restart(labrpc.NodeID((leader + 2) % 3))
		wait("no server is the leader", 2*time.Minute)
		p.Net().Restart(labrpc.NodeID(leader))
		wait("no server is the leader", simtest.Rarely(t, 6*time.Minute, 0))
		scripts[leader] = kvtest.Leads
		p.Answer(scripts...)
		call.ExpectEnd(soon)
		p.ExpectOneCommand()
	})
}

// Each command must have a unique id, also among the clerks of one node and after the node has restarted.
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
							"a new clerk sent a command with client %d and serial %d, "+
								"but another clerk already uses client %d",
							c.Client, c.Serial, c.Client)
					case i > 0 && (c.Client != last.Client || c.Serial <= last.Serial):
						p.Failf(kvtest.NewIDForNew,
							"a clerk sent a command with client %d and serial %d, and the next one with client %d "+
								"and serial %d; expected the same client and a larger serial",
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

// Another client appends to the same key after the first request of a clerk. Neither append
// may be lost.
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
				"a clerk appended %q and another client %q at the same time, but the key is %q", "a", "b", got)
		}
	})
}

// A thousand clerks on one node append at the same time. Each must have a number of its own, so that no append is taken
// for that of another clerk.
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
					"two of %d clerks sent commands with client %d and serial %d: Append(x, %s) and Append(x, %s)",
					clerks, c.Client, c.Serial, other.Value, c.Value)
			}
			seen[id{c.Client, c.Serial}] = c
		}
	})
}
