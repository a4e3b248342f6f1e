package kvtest_test

import (
	"maps"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
)

// A Raft is the Raft of a single server.
type Raft struct{}

func (*Raft) Start(any) (raftapi.Index, raftapi.Term, bool) { return 0, 1, true }
func (*Raft) GetState() (raftapi.Term, bool)                { return 1, true }
func (*Raft) Snapshot(raftapi.Index, []byte)                {}
func (*Raft) Kill()                                         {}
func (*Raft) ChangeServers([]labrpc.NodeID) raftapi.Change  { return raftapi.Done }
func (*Raft) Leader() labrpc.NodeID                         { return 0 }
func (*Raft) ReadIndex() (raftapi.Index, bool)              { return 0, true }

// A KV executes commands immediately.
type KV struct {
	mu       sync.Mutex // protects the fields below
	executed raftapi.Index
	model    kvtest.Model
}

func newKV(*labrpc.Env, kvapi.Options, kvapi.Raft, <-chan raftapi.ApplyMsg) *KV {
	return &KV{model: make(kvtest.Model)}
}

func (kv *KV) Do(args *kvapi.DoArgs, reply *kvapi.DoReply) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	kv.executed++
	reply.Status, reply.Result = kvapi.Done, kv.model.Execute(args.Command)
}

func (kv *KV) State() kvapi.State {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	return kvapi.State{Index: kv.executed, Data: maps.Clone(kv.model)}
}

func (*KV) ChangeServers(*kvapi.ChangeArgs, *kvapi.ChangeReply) {}
func (*KV) Kill()                                               {}

// A clerk sends its requests to server 0.
type clerk struct {
	env        *labrpc.Env
	persistent bool // repeats a request until there is a reply, even if its node has crashed
	id, serial int64
}

func newClerk(env *labrpc.Env, _ []labrpc.NodeID) *clerk {
	return &clerk{env: env, id: env.Rand().Int64()}
}

func newPersistentClerk(env *labrpc.Env, _ []labrpc.NodeID) *clerk {
	return &clerk{env: env, persistent: true, id: env.Rand().Int64()}
}

func (c *clerk) do(command kvapi.Command) kvapi.Result {
	c.serial++
	command.Client, command.Serial = c.id, c.serial
	var reply kvapi.DoReply
	for !c.env.Peers()[0].Call("KV.Do", &kvapi.DoArgs{Command: command}, &reply) && c.persistent {
		time.Sleep(10 * time.Millisecond)
	}
	return reply.Result
}

func (c *clerk) Get(key string) (string, kvapi.Version) {
	r := c.do(kvtest.Get(key))
	return r.Value, r.Version
}
func (c *clerk) Put(key, value string) kvapi.Version { return c.do(kvtest.Put(key, value)).Version }
func (c *clerk) Append(key, value string) kvapi.Version {
	return c.do(kvtest.Append(key, value)).Version
}
func (c *clerk) CompareAndSwap(key string, version kvapi.Version, value string) (kvapi.Version, bool) {
	r := c.do(kvtest.Swap(key, version, value))
	return r.Version, r.OK
}
func (c *clerk) Delete(key string) bool        { return c.do(kvtest.Delete(key)).OK }
func (c *clerk) ChangeServers([]labrpc.NodeID) {}

// The Raft of parts 4A to 4D uses all peers as its cluster. So clients must not be among the
// peers of a server, even after a restart.
func TestPeersAreTheServers(t *testing.T) {
	var peers []int
	raft := func(env *labrpc.Env, o raftapi.Options, _ chan raftapi.ApplyMsg) *Raft {
		peers = append(peers, len(env.Peers()))
		return &Raft{}
	}
	o := kvtest.Options{Servers: 1, More: 1, Clients: 2}
	kvtest.Run(t, kvtest.Of(raft, newKV, newClerk), o, func(c *kvtest.Cluster) {
		c.Crash(1)
		c.Restart(1)
		c.User(1).Put("x", "a")
	})
	require.Equal(t, []int{2, 2, 2}, peers)
}

// The clerks of this test return without a result when their node crashes. The history must not
// contain it, and the load must continue with new clients.
func TestCrashedClientsHaveNoResults(t *testing.T) {
	raft := func(*labrpc.Env, raftapi.Options, chan raftapi.ApplyMsg) *Raft { return &Raft{} }
	kvtest.Run(t, kvtest.Of(raft, newKV, newClerk), kvtest.Options{Servers: 1, Clients: 1}, func(c *kvtest.Cluster) {
		c.User(0).Put("x", "a")
		load := c.Begin(kvtest.Load{Clients: 4, Keys: 1})
		read := c.User(0).Ask(kvtest.Get("x"))
		c.CrashHost(0)
		before := load.Ops()
		c.Idle(10) // the requests of the old clients have timed out
		require.False(c, read.Returned())
		require.Greater(c, load.Ops(), before)
		load.Stop()
	})
}

// The clerks of this test never return when their node crashes. The load must not wait for them.
func TestLoadDoesNotWaitForCrashedClients(t *testing.T) {
	raft := func(*labrpc.Env, raftapi.Options, chan raftapi.ApplyMsg) *Raft { return &Raft{} }
	made := kvtest.Of(raft, newKV, newPersistentClerk)
	kvtest.Run(t, made, kvtest.Options{Servers: 1, Clients: 2}, func(c *kvtest.Cluster) {
		load := c.Begin(kvtest.Load{Clients: 4, Keys: 1})
		for range 3 {
			c.Idle(1)
			c.CrashHost(0)
		}
		load.Stop()
	})
}
