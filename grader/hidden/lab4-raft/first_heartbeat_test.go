package raft_test

import (
	"sync"
	"testing"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
)

// A new leader must send heartbeats within one heartbeat interval, and then one in each interval. Otherwise other
// servers start elections that are not necessary. (Raft §5.2)
func TestNewLeaderSendsHeartbeats4A(t *testing.T) {
	run(t, tolerant(alone(2)), func(c *cluster) {
		for range 10 {
			f := &voter{c: c}
			c.MakeCandidate(0, c.Term(0)+1)
			for _, p := range c.Others(0) {
				c.Peer(p).Forget()
				c.Peer(p).Answers(f.script())
			}
			c.Peer(1).WaitForAppend("any contents", func(raftapi.AppendEntriesArgs) bool { return true })
			// One loop may count the votes and another send the heartbeats, each once in an interval.
			if took := f.waited(); took > 2*c.Heartbeat() {
				c.Failf(rafttest.HeartbeatRate,
					"server 0 received votes from every server, but sent its first heartbeat %v later; it should "+
						"send it within one heartbeat interval",
					took)
			}
			c.Peer(1).Forget()
			c.Sleep(10 * c.Heartbeat())
			c.ExpectAtLeast(rafttest.HeartbeatRate, int64(len(c.Peer(1).Appends())), 4,
				"heartbeats were sent to server 1 in ten intervals")
		}
	})
}

// A voter replies to all requests, and records when it was asked for its vote and when
// it received the first heartbeat.
type voter struct {
	c *cluster

	mu           sync.Mutex // protects the fields below
	voted, heard time.Duration
}

func (f *voter) script() rafttest.Script {
	return rafttest.Script{
		Vote: func(a raftapi.RequestVoteArgs) raftapi.RequestVoteReply {
			f.mu.Lock()
			defer f.mu.Unlock()
			f.voted = f.c.Now()
			return rafttest.Willing.Vote(a)
		},
		Append: func(a raftapi.AppendEntriesArgs) raftapi.AppendEntriesReply {
			f.mu.Lock()
			defer f.mu.Unlock()
			if f.heard == 0 {
				f.heard = f.c.Now()
			}
			return rafttest.Willing.Append(a)
		},
	}
}

// waited returns the time between the last vote and the first heartbeat.
func (f *voter) waited() time.Duration {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.heard - f.voted
}
