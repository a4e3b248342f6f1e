package kvraft_test

import (
	"slices"
	"testing"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// sameServers compares two configurations regardless of their order.
func sameServers(a, b []labrpc.NodeID) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}

// The Raft refuses a change, begins it and completes it. The server must reply the same. When
// a leader has been removed, it must reply to the requests that wait, although its term stays.
func TestRaftDecidesChanges5D(t *testing.T) {
	onLogs(t, 2, func(s *stage) {
		s.Log(0).Lead(1)
		s.Log(1).Follow(s.Log(0))
		servers := []labrpc.NodeID{1, 0}
		for _, says := range []raftapi.Change{raftapi.Refused, raftapi.UnderWay, raftapi.UnderWay, raftapi.Done} {
			s.Log(0).Changes(says)
			if got := s.ChangeServers(0, servers...).Change; got != says {
				s.Failf(kvtest.RaftDecidesChanges,
					"the Raft of server 0 returned %q for a change, but the server replied %q", says, got)
			}
			if got := s.Log(0).Wanted(); !sameServers(got, servers) {
				s.Failf(kvtest.RaftDecidesChanges,
					"server 0 received a change to the servers %v, but passed %v to its Raft", servers, got)
			}
		}
		if got := s.ChangeServers(1, servers...).Change; got != raftapi.NotLeader {
			s.Failf(kvtest.RaftDecidesChanges, "server 1 is not the leader, but replied %q to a change", got)
		}
		s.Log(1).Lead(2)
		s.Log(0).Follow(s.Log(1))
		s.ExpectHintsOfChange(0, 1)
		waits := s.Client().Propose(1, 1, kvtest.Append("x", "a"))
		s.Log(1).Remove()
		s.ExpectSentAway(kvtest.AnswersAfterExecution, waits)
	})
}

// A clerk requests a change while one server is down and the leader refuses it, because
// another change is under way. It must repeat the request until the change is done, which may take minutes.
func TestClerkAsksUntilTheChangeIsDone5D(t *testing.T) {
	servers := []labrpc.NodeID{2, 0}
	onServers(t, 3, func(p *play) {
		ck := p.Clerk()
		p.Net().Crash(0)
		p.Changing(1, raftapi.Refused)
		call := p.Call("ChangeServers", func() { ck.ChangeServers(slices.Clone(servers)) })
		for _, says := range []raftapi.Change{raftapi.Refused, raftapi.UnderWay} {
			p.Changing(1, says)
			p.Sleep(simtest.Vary(t, time.Minute, 5*time.Second))
			if call.Ended() {
				p.Failf(kvtest.ChangesEnd,
					"ChangeServers of a clerk has returned, although the leader has only replied %q", says)
			}
		}
		p.Changing(2, raftapi.UnderWay, raftapi.UnderWay, raftapi.Done)
		call.ExpectEnd(2 * time.Minute)
		for _, change := range p.Changes() {
			if !sameServers(change.Servers, servers) {
				p.Failf(kvtest.ChangesEnd,
					"ChangeServers was called with the servers %v, but the clerk sent server %d a change to %v",
					servers, change.Server, change.Servers)
			}
		}
	})
}

// A change stays under way or is refused, or there is no leader. The clerk must pause between
// its requests.
func TestClerkPausesWhileAChangeIsUnderWay5D(t *testing.T) {
	for _, says := range []struct {
		name   string
		leader labrpc.NodeID
		change raftapi.Change
	}{
		{"under way", 1, raftapi.UnderWay},
		{"refused", 1, raftapi.Refused},
		{"nobody leads", raftapi.Nobody, raftapi.NotLeader},
	} {
		t.Run(says.name, func(t *testing.T) {
			onServers(t, 3, func(p *play) {
				ck := p.Clerk()
				p.Changing(says.leader, says.change)
				call := p.Call("ChangeServers", func() { ck.ChangeServers([]labrpc.NodeID{0, 1}) })
				p.Sleep(2 * time.Second)
				p.ExpectPauses(0)
				p.Changing(1, raftapi.Done)
				call.ExpectEnd(soon)
			})
		})
	}
}
