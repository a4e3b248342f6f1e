package figures_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
	"distlabs/solutions/plot"
	"distlabs/solutions/plot/plottest"

	raft "distlabs/solutions/lab4-raft"
	kvraft "distlabs/solutions/lab5-kvraft"
)

// The nodes of most scenes are two clients and three servers. The first server becomes the leader.
const (
	clients = 2
	leader  = labrpc.NodeID(clients)
)

var (
	servers = []labrpc.NodeID{leader, leader + 1, leader + 2}
	nodes   = []string{"client 0", "client 1", "server 0", "server 1", "server 2"}
	link    = labrpc.Link{Delay: labrpc.Uniform(ms, 3*ms)}
)

// A scene is a run that a figure shows.
type scene struct {
	t      *testing.T
	names  []string // of the nodes
	net    *labrpc.Network
	record plot.Record
	clerks [clients]*kvraft.Clerk
	envs   [clients]*labrpc.Env
	calls  sync.WaitGroup
}

// run runs body in a new network. Calls time out after timeout.
func (s *scene) run(link labrpc.Link, timeout time.Duration, body func()) {
	synctest.Test(s.t, func(t *testing.T) {
		log := trace.NewLog(trace.Header{Nodes: s.names}, trace.Options{Keep: 1})
		log.Watch(&s.record)
		s.net = labrpc.New(labrpc.Config{Nodes: s.names, Seed: 1, Settle: synctest.Wait, Log: log, CallTimeout: timeout,
			Faults: &labrpc.Links{Default: link}, OnProblem: func(p labrpc.Problem) { panic(p.Text) }})
		body()
		s.calls.Wait()
		s.net.Kill()
		s.net.Cleanup()
		time.Sleep(drain)
	})
}

// play elects the leader and then runs body.
func play(t *testing.T, fast bool, timeout time.Duration, body func(s *scene)) *scene {
	s := &scene{t: t, names: nodes}
	s.run(link, timeout, func() {
		section := func(env *labrpc.Env) *labrpc.Env { return env.Section(leader, len(servers)) }
		for _, id := range servers {
			s.net.Start(id, func(env *labrpc.Env) { serve(section(env), kvapi.Options{FastReads: fast}) })
		}
		for i := range s.clerks {
			s.net.Start(labrpc.NodeID(i), func(env *labrpc.Env) {
				s.clerks[i], s.envs[i] = kvraft.MakeClerk(section(env), []labrpc.NodeID{0, 1, 2}), env
			})
		}
		for _, ck := range s.clerks {
			ck.Get("x") // finds the leader
		}
		s.net.Sleep(60 * ms) // after the next heartbeat all servers have executed the Gets
		body(s)
	})
	return s
}

// serve starts a server of a service whose servers are the peers of env. Server 0 has a shorter election
// timeout.
func serve(env *labrpc.Env, options kvapi.Options) {
	o := raftapi.DefaultOptions(env)
	if env.ID() == 0 {
		o.ElectionMin, o.ElectionMax = 60*ms, 70*ms
	}
	committed, executed := make(chan raftapi.ApplyMsg), make(chan raftapi.ApplyMsg)
	rf := raft.MakeWith(env, o, committed)
	kv := kvraft.MakeKV(env, options, rf, executed)
	r := &reporter{done: make(chan struct{})}
	go r.report(env, committed, executed)
	env.Serve(rf)
	env.Serve(kv)
	env.Serve(r)
}

// A reporter forwards the messages from a Raft to its service and records them in the trace.
type reporter struct{ done chan struct{} }

func (r *reporter) Kill() { close(r.done) }

func (r *reporter) report(env *labrpc.Env, from <-chan raftapi.ApplyMsg, to chan<- raftapi.ApplyMsg) {
	for {
		select {
		case <-r.done:
			return
		case m := <-from:
			env.State("executes", fmt.Sprint(m.Command))
			select {
			case to <- m:
			case <-r.done:
				return
			}
		}
	}
}

// call starts a call of a client. The figure shows its result.
func (s *scene) call(client int, what string, do func(ck *kvraft.Clerk) any) {
	s.calls.Go(func() {
		s.envs[client].State("calls", what)
		s.envs[client].State("got", fmt.Sprint(do(s.clerks[client])))
	})
}

// The events at the beginning and end of a call.
func calls(e trace.Event) bool { return e.Kind == trace.State && e.Key == "calls" }
func got(e trace.Event) bool   { return e.Kind == trace.State && e.Key == "got" }

// label returns the call that begins with e, and its result.
func (s *scene) label(e trace.Event) string {
	if !calls(e) {
		return ""
	}
	for _, later := range s.record.Events {
		if later.ID > e.ID && later.Node == e.Node && got(later) {
			return e.Value + " → " + later.Value
		}
	}
	return e.Value
}

// results returns the calls and their results in the order in which they began.
func (s *scene) results() (all []string) {
	for _, e := range s.record.Events {
		if label := s.label(e); label != "" {
			all = append(all, label)
		}
	}
	return all
}

// diagram returns a diagram with a bar for each call and a dot for each command that a server
// executes.
func (s *scene) diagram(title string, from, until time.Duration, kinds ...plot.Kind) plot.Diagram {
	return plot.Diagram{Title: title, Lanes: s.names, From: from, Until: until, Kinds: kinds, Label: s.label,
		Bar: func(e trace.Event) (begins, ends bool) { return calls(e), got(e) },
		Dot: func(e trace.Event) bool { return e.Kind == trace.State && e.Key == "executes" }}
}

// show writes the figure with -update. Otherwise it only checks that the file exists, because
// the order in which clerks try servers may change.
func (s *scene) show(name string, d plot.Diagram) {
	file := "../../../handouts/figures/" + name + ".svg"
	if *plottest.Update {
		require.NoError(s.t, os.WriteFile(file, []byte(d.Draw(s.record.Events)), 0o644))
	}
	require.FileExists(s.t, file)
}

// began returns the time of the first call with this prefix.
func (s *scene) began(what string) time.Duration {
	for _, e := range s.record.Events {
		if e.Kind == trace.State && e.Key == "calls" && strings.HasPrefix(e.Value, what) {
			return e.At
		}
	}
	require.FailNow(s.t, "no client calls "+what)
	return 0
}

var (
	asking      = plot.Kind{Method: "KV.Do", Name: "KV.Do", Replies: true}
	replicating = plot.Kind{Method: "Raft.AppendEntries", Name: "AppendEntries", Replies: true}
)

// The leader executes an append, and its reply is lost. The client repeats the command and gets
// the result of the first execution.
func TestHandoutRetry(t *testing.T) {
	s := play(t, false, 20*ms, func(s *scene) {
		s.net.SetLink(leader, 0, labrpc.Link{Loss: 1})
		s.call(0, `Append(x, "a")`, func(ck *kvraft.Clerk) any { return ck.Append("x", "a") })
		s.net.Sleep(12 * ms)
		s.net.SetLink(leader, 0, link)
		s.call(1, `Append(x, "b")`, func(ck *kvraft.Clerk) any { return ck.Append("x", "b") })
		s.net.Sleep(14 * ms)
		s.call(1, `Get(x)`, func(ck *kvraft.Clerk) any {
			value, _ := ck.Get("x")
			return fmt.Sprintf("%q", value)
		})
	})
	began := s.began("Append")
	d := s.diagram("A reply is lost, and the client repeats its command", began-2*ms, began+45*ms, asking, replicating)
	require.Equal(t, []string{`Append(x, "a") → 1`, `Append(x, "b") → 2`, `Get(x) → "ab"`}, s.results())
	s.show("lab5-retry", d)
}

// The leader is cut off together with client 1. The other servers elect a new leader, which
// executes a Put of client 0. The old leader must not return the old value to client 1.
func TestHandoutDeposed(t *testing.T) {
	s := play(t, true, 100*ms, func(s *scene) {
		s.clerks[0].Put("x", "old")
		s.net.Sleep(60 * ms)
		s.net.Partition([]labrpc.NodeID{0, leader + 1, leader + 2}, []labrpc.NodeID{1, leader})
		s.call(0, `Put(x, "new")`, func(ck *kvraft.Clerk) any { return ck.Put("x", "new") })
		s.calls.Wait() // a Get that overlapped the Put could return either value
		s.net.Sleep(60 * ms)
		s.call(1, `Get(x)`, func(ck *kvraft.Clerk) any {
			value, _ := ck.Get("x")
			return fmt.Sprintf("%q", value)
		})
		s.net.Sleep(60 * ms)
		s.net.Heal()
	})
	read := s.began("Get")
	d := s.diagram("A deposed leader does not answer a read", s.began("Put")-5*ms, read+160*ms, asking,
		plot.Kind{Method: "Raft.AppendEntries", Name: "AppendEntries"},
		plot.Kind{Method: "Raft.RequestVote", Name: "RequestVote"})
	require.Equal(t, []string{`Put(x, "new") → 2`, `Get(x) → "new"`}, s.results())
	s.dropHeartbeats(read)
	// Other arrows cover the vote requests, so their dots alone wouldn't identify them.
	election := s.record.Events[slices.IndexFunc(s.record.Events, func(e trace.Event) bool {
		return e.At >= d.From && e.Sends("Raft.RequestVote")
	})]
	d.Label = func(e trace.Event) string {
		if e.ID == election.ID {
			return "← RequestVote"
		}
		return s.label(e)
	}
	s.show("lab5-deposed", d)
}

// dropHeartbeats removes routine heartbeats, which would hide the story. An AppendEntries remains if it has entries,
// or if the first leader sends it right after the read begins.
func (s *scene) dropHeartbeats(read time.Duration) {
	s.record.Events = slices.DeleteFunc(s.record.Events, func(e trace.Event) bool {
		if !e.Sends(replicating.Method) {
			return false
		}
		var args raftapi.AppendEntriesArgs
		require.NoError(s.t, e.Payload.Unmarshal(&args))
		confirmsRead := e.From == int(leader) && e.At >= read && e.At < read+10*ms
		return len(args.Entries) == 0 && !confirmsRead
	})
}
