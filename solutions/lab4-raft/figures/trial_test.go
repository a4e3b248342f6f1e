package figures_test

import (
	"bytes"
	"math/rand/v2"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labgob"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"

	raft "distlabs/solutions/lab4-raft"
)

const (
	ms    = time.Millisecond
	drain = 2 * labrpc.DefaultCallTimeout // for goroutines that sleep or wait for a call at the end
)

// conditions describe an election. Each election has its own network and its own
// virtual time.
type conditions struct {
	servers  int
	failed   int   // this many servers, from 0 on, are down from the beginning
	logs     []int // the length of each server's log, with entries of term 1; nil for empty logs
	min, max time.Duration
	link     labrpc.Delay // one way
	disk     disk
	limit    time.Duration

	// heartbeat means that server 0 is one of the failed servers and was the
	// leader of term 1. It sends a heartbeat to all others at time 0, and nothing
	// afterwards.
	heartbeat bool
	oneTerm   bool // only the first term matters
}

// A disk describes how long a write takes and what waits for it.
type disk struct {
	write labrpc.Delay
	// overlapped means that a candidate requests votes while its own vote is being
	// written, and that a voter replies when its vote has been written. Otherwise
	// everything that a server sends waits for what it has saved before, as on the
	// disks of labrpc.
	overlapped bool
}

// An outcome contains the times of an election, measured from its start.
type outcome struct {
	candidate time.Duration // the first server requested votes
	leader    time.Duration // the first leader sent its first heartbeat; 0 if there was none
	heard     time.Duration // all other running servers had accepted it; 0 if they did not
	term      raftapi.Term  // of that leader
}

// hold runs one election.
func (c *conditions) hold(t *testing.T, seed uint64) (out outcome) {
	synctest.Test(t, func(t *testing.T) {
		s := &spectator{
			conditions: c,
			done:       make(chan struct{}),
			asked:      make(map[int64]raftapi.Term),
			came:       make(map[int64]time.Duration),
			followers:  make(map[raftapi.Term]int),
		}
		log := trace.NewLog(trace.Header{}, trace.Options{Keep: 1})
		log.Watch(s)
		n := labrpc.New(labrpc.Config{Nodes: make([]string, c.servers), Seed: seed, Settle: synctest.Wait, Log: log,
			Faults:    &labrpc.Links{Default: labrpc.Link{Delay: c.link}},
			OnProblem: func(p labrpc.Problem) { panic(p.Text) }})
		for id := c.failed; id < c.servers; id++ {
			id := labrpc.NodeID(id)
			if c.logs != nil {
				n.Disk(id).Save(saved(t, c.logs[id]), nil)
			}
			if !c.disk.overlapped {
				n.SetDisk(id, labrpc.Disk{Latency: c.disk.write})
			}
			n.Start(id, c.run)
		}
		if c.heartbeat {
			for id := c.failed; id < c.servers; id++ {
				args := &raftapi.AppendEntriesArgs{Term: 1}
				go n.Ends(0)[id].Call("Raft.AppendEntries", args, &raftapi.AppendEntriesReply{})
			}
		}
		select {
		case <-s.done:
		case <-time.After(c.limit):
		}
		n.Kill()
		n.Cleanup()
		time.Sleep(drain)
		out = s.outcome
	})
	return out
}

// run is the program of each node.
func (c *conditions) run(env *labrpc.Env) {
	o := raftapi.DefaultOptions(env)
	o.ElectionMin, o.ElectionMax, o.Heartbeat = c.min, c.max, c.min/2
	rf := raft.MakeWith(env, o, make(chan raftapi.ApplyMsg))
	if c.disk.overlapped {
		env.Serve(&Raft{Raft: rf, env: env, write: c.disk.write})
		return
	}
	env.Serve(rf)
}

// saved returns a saved state whose log has the given number of entries of term 1.
func saved(t *testing.T, entries int) []byte {
	state := raftapi.Saved{CurrentTerm: 1, VotedFor: raftapi.Nobody}
	for i := range entries {
		state.Log = append(state.Log, raftapi.Entry{Index: i + 1, Term: 1, Command: i})
	}
	var buf bytes.Buffer
	require.NoError(t, labgob.NewEncoder(&buf).Encode(&state))
	return buf.Bytes()
}

// A Raft is the reference with an overlapped disk. A candidate counts its own vote
// immediately. This is correct except in one of thousands of elections, because
// the replies take longer than the write.
type Raft struct {
	*raft.Raft
	env   *labrpc.Env
	write labrpc.Delay
}

// RequestVote replies when the saved state has been written.
func (r *Raft) RequestVote(args *raft.RequestVoteArgs, reply *raft.RequestVoteReply) {
	saves := r.env.Persister().Saves()
	r.Raft.RequestVote(args, reply)
	if r.env.Persister().Saves() > saves {
		r.env.Clock().Sleep(between(r.env.Rand(), r.write))
	}
}

func between(r *rand.Rand, d labrpc.Delay) time.Duration {
	return d.Min + time.Duration(r.Int64N(int64(d.Max-d.Min)+1))
}

// A spectator observes an election by its messages.
type spectator struct {
	*conditions
	outcome   outcome
	asked     map[int64]raftapi.Term  // by call: the term of a leader's heartbeat
	came      map[int64]time.Duration // by call: when it arrived
	followers map[raftapi.Term]int    // by term: the number of servers that have accepted its leader
	over      bool
	done      chan struct{}
}

// Observe records vote requests and heartbeats.
func (s *spectator) Observe(e *trace.Event) error {
	if s.over || s.heartbeat && (e.From == 0 || e.To == 0) {
		return nil // messages from and to the old leader do not count
	}
	switch {
	case e.Method == "Raft.RequestVote" && e.Kind == trace.Send && !e.Reply:
		return s.asks(e)
	case e.Method != "Raft.AppendEntries":
	case e.Kind == trace.Send && !e.Reply:
		return s.leads(e)
	case e.Kind == trace.Send:
		return s.follows(e)
	case e.Kind == trace.Deliver && !e.Reply:
		s.came[e.Call] = e.At
	}
	return nil
}

func (s *spectator) asks(e *trace.Event) error {
	if s.outcome.candidate == 0 {
		s.outcome.candidate = e.At
	}
	if !s.oneTerm {
		return nil
	}
	var args raftapi.RequestVoteArgs
	if err := e.Payload.Unmarshal(&args); err != nil {
		return err
	}
	if args.Term > 1 {
		s.end()
	}
	return nil
}

func (s *spectator) leads(e *trace.Event) error {
	var args raftapi.AppendEntriesArgs
	if err := e.Payload.Unmarshal(&args); err != nil {
		return err
	}
	s.asked[e.Call] = args.Term
	if s.outcome.leader == 0 {
		s.outcome.leader, s.outcome.term = e.At, args.Term
	}
	if s.oneTerm {
		s.end()
	}
	return nil
}

func (s *spectator) follows(e *trace.Event) error {
	var reply raftapi.AppendEntriesReply
	if err := e.Payload.Unmarshal(&reply); err != nil {
		return err
	}
	if reply.Term != s.asked[e.Call] {
		return nil
	}
	s.followers[reply.Term]++
	s.outcome.heard = max(s.outcome.heard, s.came[e.Call])
	if s.followers[reply.Term] == s.servers-s.failed-1 {
		s.end()
	}
	return nil
}

func (s *spectator) end() {
	s.over = true
	close(s.done)
}
