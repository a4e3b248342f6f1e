package kvraft_test

import (
	"slices"
	"testing"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
)

// soon is the time limit for a call of a clerk if a leader is up.
const soon = 12 * time.Second

// A clerk sends the right commands and returns the results from the replies.
func TestClerkReturnsWhatItWasTold5A(t *testing.T) {
	onServers(t, 3, func(p *play) {
		ck := p.Clerk()
		expect := func(what string, got, want kvapi.Result) {
			if got != want {
				p.Failf(kvtest.AsksUntilAnswered, "the clerk's %s returned %+v; expected %+v, given the earlier calls",
					what, got, want)
			}
		}
		get := func() (r kvapi.Result) {
			r.Value, r.Version = ck.Get("x")
			return r
		}
		swap := func(version kvapi.Version, value string) (r kvapi.Result) {
			r.Version, r.OK = ck.CompareAndSwap("x", version, value)
			return r
		}
		p.Call("one of ten operations", func() {
			expect("Put(x, a)", kvapi.Result{Version: ck.Put("x", "a")}, kvapi.Result{Version: 1})
			expect("Append(x, b)", kvapi.Result{Version: ck.Append("x", "b")}, kvapi.Result{Version: 2})
			expect("CompareAndSwap(x, version 1, c)", swap(1, "c"), kvapi.Result{Version: 2})
			expect("CompareAndSwap(x, version 2, d)", swap(2, "d"), kvapi.Result{OK: true, Version: 3})
			expect("Get(x)", get(), kvapi.Result{Version: 3, Value: "d"})
			expect("Put(x) with an empty value", kvapi.Result{Version: ck.Put("x", "")}, kvapi.Result{Version: 4})
			expect("Get(x)", get(), kvapi.Result{Version: 4})
			expect("Delete(x)", kvapi.Result{OK: ck.Delete("x")}, kvapi.Result{OK: true})
			expect("Delete(x) on a missing key", kvapi.Result{OK: ck.Delete("x")}, kvapi.Result{})
			expect("Get(x) on a missing key", get(), kvapi.Result{})
		}).ExpectEnd(soon)
	})
}

// The servers execute an append, but their replies are lost. The clerk must retry with the same id. (Raft §8)
func TestClerkAsksAgainWithTheSameID5A(t *testing.T) {
	onServers(t, 3, func(p *play) {
		ck := p.Clerk()
		p.AnswerAll(kvtest.Loses)
		call := p.Call("Append(x, a)", func() { ck.Append("x", "a") })
		p.Sleep(5 * time.Second)
		p.AnswerAll(kvtest.Leads)
		call.ExpectEnd(soon)
		p.ExpectOneCommand()
		if got := p.Held("x"); got != (kvapi.Value{Value: "a", Version: 1}) {
			p.Failf(kvtest.SameIDAgain, "a clerk appended %q once, but the value is %q", "a", got.Value)
		}
	})
}

// Server 1 is the leader. The other servers point to it, don't know the leader, or are down. The clerk must find the
// leader and use the same id in every request for a command.
func TestClerkFindsTheLeader5A(t *testing.T) {
	for _, tc := range []struct {
		name   string
		others kvtest.Script
	}{
		{"they know", kvtest.PointsTo(1)},
		{"they do not know", kvtest.PointsTo(raftapi.Nobody)},
		{"they are down", nil},
	} {
		t.Run(tc.name, func(t *testing.T) {
			onServers(t, 3, func(p *play) {
				if tc.others == nil {
					p.Net().Crash(0)
					p.Net().Crash(2)
				} else {
					p.Answer(tc.others, kvtest.Leads, tc.others)
				}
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

// There is no leader for three seconds, and the servers either name nobody or point to each other. The clerk must
// pause between requests and use the same id in all of them.
func TestClerkPauses5A(t *testing.T) {
	for _, tc := range []struct {
		name    string
		scripts []kvtest.Script
	}{
		{"nobody", slices.Repeat([]kvtest.Script{kvtest.PointsTo(raftapi.Nobody)}, 3)},
		{"others", []kvtest.Script{kvtest.PointsTo(1), kvtest.PointsTo(2), kvtest.PointsTo(0)}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			onServers(t, 3, func(p *play) {
				ck := p.Clerk()
				p.Answer(tc.scripts...)
				call := p.Call("Append(x, a)", func() { ck.Append("x", "a") })
				for range 3 {
					since := p.Now()
					p.Sleep(time.Second)
					p.ExpectPauses(since)
				}
				p.AnswerAll(kvtest.Leads)
				call.ExpectEnd(soon)
				p.ExpectOneCommand()
			})
		})
	}
}
