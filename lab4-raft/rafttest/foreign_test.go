package rafttest_test

import (
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
)

// An applyMsg is the ApplyMsg of another course.
type applyMsg struct {
	CommandValid bool
	Command      any
	CommandIndex int
}

// A dictator is the Raft of another course: it has its own constructor,
// messages and ApplyMsg, and saves nothing. Server 0 is always the leader and
// sends its log to the others. This is correct as long as nothing fails.
type dictator struct {
	mu      sync.Mutex
	peers   []*labrpc.ClientEnd
	me      int
	applyCh chan applyMsg
	grown   chan struct{} // receives a value when the log has grown
	log     []any
	dead    bool
}

// orders contain the log of the leader.
type orders struct{ Log []any }

type yes struct{}

func makeDictator(peers []*labrpc.ClientEnd, me int, _ *labrpc.Persister, applyCh chan applyMsg) *dictator {
	d := &dictator{peers: peers, me: me, applyCh: applyCh, grown: make(chan struct{}, 1)}
	go d.apply()
	return d
}

func (d *dictator) GetState() (int, bool) { return 1, d.me == 0 }

func (d *dictator) Start(command any) (int, int, bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.me != 0 || d.dead {
		return 0, 1, false
	}
	d.grow(append(d.log, command))
	told := append([]any(nil), d.log...)
	for i, peer := range d.peers {
		if i != d.me {
			go peer.Call("dictator.Obey", &orders{told}, &yes{})
		}
	}
	return len(d.log), 1, true
}

// Obey is the only method that other servers call.
func (d *dictator) Obey(args *orders, _ *yes) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(args.Log) > len(d.log) {
		d.grow(args.Log)
	}
}

// grow adopts a longer log and wakes apply. The caller must hold d.mu.
func (d *dictator) grow(log []any) {
	if d.dead {
		return
	}
	d.log = log
	select {
	case d.grown <- struct{}{}:
	default:
	}
}

// apply sends new commands to the service until the server is killed, and then closes
// the channel, as the MIT labs ask. Only one goroutine runs it, so the order is
// correct.
func (d *dictator) apply() {
	defer close(d.applyCh)
	applied := 0
	for range d.grown {
		d.mu.Lock()
		log := d.log
		d.mu.Unlock()
		for ; applied < len(log); applied++ {
			d.applyCh <- applyMsg{CommandValid: true, Command: log[applied], CommandIndex: applied + 1}
		}
	}
}

func (d *dictator) Snapshot(int, []byte) {}

func (d *dictator) Kill() {
	d.mu.Lock()
	defer d.mu.Unlock()
	if !d.dead {
		d.dead = true
		close(d.grown)
	}
}

// adapt is all that is necessary to run such a Raft. The goroutine is needed only
// because it has its own ApplyMsg.
func adapt(env *labrpc.Env, applyCh chan raftapi.ApplyMsg) raftapi.Raft {
	theirs := make(chan applyMsg)
	go func() {
		defer close(applyCh)
		for m := range theirs {
			applyCh <- raftapi.ApplyMsg{CommandValid: m.CommandValid, Command: m.Command, CommandIndex: m.CommandIndex}
		}
	}()
	return makeDictator(env.Peers(), int(env.ID()), env.Persister(), theirs)
}

// A Raft with its own messages, disk format and constructor works with RunForeign.
func TestForeignRaft(t *testing.T) {
	o := rafttest.Options{Servers: 3, Link: labrpc.Link{Delay: labrpc.Fixed(0)}, Instant: true}
	rafttest.RunForeign(t, adapt, o, func(c *rafttest.Cluster) {
		leader := c.WaitForLeader()
		c.Expect(rafttest.ElectionSafety, leader, labrpc.NodeID(0))
		c.ExpectRising(c.Commit("a"), c.Commit("b"), c.Commit(3))
		c.WaitForProposal(c.ProposeAt(leader, c.NextOnes(10)...), c.All())
		c.Crash(2)
		c.CommitAmong(c.Others(2), "c")
		c.Kill(1)
		c.ExpectSilence(1)
	})
}

// Other testers ignore a message with neither a command nor a snapshot, so a foreign Raft may send one.
func TestForeignRaftSendsAnEmptyMessage(t *testing.T) {
	sendsEmpty := func(env *labrpc.Env, applyCh chan raftapi.ApplyMsg) raftapi.Raft {
		applyCh <- raftapi.ApplyMsg{}
		return adapt(env, applyCh)
	}
	rafttest.RunForeign(t, sendsEmpty, rafttest.Options{Servers: 3, Instant: true}, func(c *rafttest.Cluster) {
		c.ExpectRising(c.Commit("a"), c.Commit("b"))
	})
}

// A dreamer needs some time to start. It records what is called after its node has crashed.
type dreamer struct {
	env  *labrpc.Env
	late *[]any // the commands that a crashed server has received
}

func (d *dreamer) Start(command any) (index int, term int, leads bool) {
	if !d.env.Sleep(0) {
		*d.late = append(*d.late, command)
	}
	return 0, 1, false
}

func (d *dreamer) GetState() (int, bool) { return 1, false }
func (d *dreamer) Snapshot(int, []byte)  {}
func (d *dreamer) Kill()                 {}

// While a server restarts, a schedule sends no commands to its last incarnation.
func TestNoCommandsDuringARestart(t *testing.T) {
	act := func(at time.Duration, method, arg string) explore.Step {
		return explore.Step{Kind: explore.Act, At: at, Method: method, Arg: arg}
	}
	schedule := simtest.Schedule{Test: t.Name(), Seed: 1, Steps: []explore.Step{
		act(1*time.Second, "crash", ""),
		act(2*time.Second, "restart", ""),
		act(2*time.Second+time.Millisecond, "command", "1"),
	}}
	file := filepath.Join(t.TempDir(), "schedule.json")
	require.NoError(t, schedule.Write(file))

	var started atomic.Int32
	var late []any
	slow := func(env *labrpc.Env, _ chan raftapi.ApplyMsg) raftapi.Raft {
		env.Sleep(100 * time.Millisecond)
		started.Add(1)
		return &dreamer{env, &late}
	}
	simtest.Follow(t, file, func(t *testing.T) {
		rafttest.RunForeign(t, slow, rafttest.Options{Servers: 3}, func(*rafttest.Cluster) {
			t.Error("the script of the test runs")
		})
	})
	require.EqualValues(t, 4, started.Load())
	require.Empty(t, late)
}
