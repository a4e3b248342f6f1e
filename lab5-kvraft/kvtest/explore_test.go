package kvtest_test

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// A schedule repeats the calls of the clients, and only messages that it delivers arrive.
func TestFollowSchedule(t *testing.T) {
	const server, host = 0, 1
	call := func(what string) explore.Step {
		return explore.Step{Kind: explore.Act, From: host, To: host, Method: "call", Arg: what}
	}
	request := explore.Step{Kind: explore.Deliver, From: host, To: server, Method: "KV.Do"}
	reply := explore.Step{Kind: explore.Deliver, From: server, To: host, Method: "KV.Do", Reply: true}
	schedule := simtest.Schedule{Test: t.Name(), Seed: 1, Steps: []explore.Step{
		call(`Put(x, "a (1), \"b\"") by client 1`), request, reply,
		call(`CompareAndSwap(x, version 1, "c") by client 1`), request, reply,
		call(`Append(x, "d") by client 0`), request,
		call(`Append(x, "skipped") by client 0`), // its previous call has not returned
		call(`Append(x, "e") by client 1000 to server 0`), request,
		call(`Append(x, "e") by client 1000 to server 0`), request, // has the same id
		call(`Delete(x) by client 1`), // does not arrive
	}}
	for i := range schedule.Steps {
		schedule.Steps[i].At = time.Duration(i) * time.Millisecond
	}
	file := filepath.Join(t.TempDir(), "schedule.json")
	require.NoError(t, schedule.Write(file))

	var kv *KV
	made := kvtest.Of(func(*labrpc.Env, raftapi.Options, chan raftapi.ApplyMsg) *Raft { return &Raft{} },
		func(env *labrpc.Env, o kvapi.Options, rf kvapi.Raft, applyCh <-chan raftapi.ApplyMsg) *KV {
			kv = newKV(env, o, rf, applyCh)
			return kv
		}, newClerk)
	simtest.Follow(t, file, func(t *testing.T) {
		kvtest.Run(t, made, kvtest.Options{Servers: 1, Clients: 1}, func(*kvtest.Cluster) {
			t.Error("the script of the test runs")
		})
	})
	require.Equal(t, map[string]kvapi.Value{"x": {Value: "cdee", Version: 5}}, kv.State().Data)
}

// A schedule sets clocks.
func TestFollowClockDrift(t *testing.T) {
	schedule := simtest.Schedule{Test: t.Name(), Seed: 1, Steps: []explore.Step{
		{Kind: explore.Act, Method: "clock drift", Arg: "+20 %"},
		{Kind: explore.Wait, At: time.Minute},
	}}
	file := filepath.Join(t.TempDir(), "schedule.json")
	require.NoError(t, schedule.Write(file))

	var ahead time.Duration
	raft := func(env *labrpc.Env, _ raftapi.Options, _ chan raftapi.ApplyMsg) *Raft {
		go func() {
			env.Sleep(10 * time.Second)
			ahead = time.Until(env.Clock().Now())
		}()
		return &Raft{}
	}
	simtest.Follow(t, file, func(t *testing.T) {
		o := kvtest.Options{Servers: 1, Clients: 1, Timing: raftapi.Options{MaxDrift: 0.2}}
		kvtest.Run(t, kvtest.Of(raft, newKV, newClerk), o, func(*kvtest.Cluster) {
			t.Error("the script of the test runs")
		})
	})
	require.InDelta(t, 2*time.Second, ahead, float64(time.Millisecond))
}

// A schedule can begin with fewer servers.
func TestFollowSmallSchedule(t *testing.T) {
	schedule := simtest.Schedule{Test: t.Name(), Seed: 1, Steps: []explore.Step{
		{Kind: explore.Act, From: trace.Nobody, To: trace.Nobody, Method: explore.Small},
		{Kind: explore.Act, From: 3, To: 3, Method: "call", Arg: `Put(x, "a") by client 1`},
		{Kind: explore.Deliver, From: 3, To: 0, Method: "KV.Do"},
	}}
	file := filepath.Join(t.TempDir(), "schedule.json")
	require.NoError(t, schedule.Write(file))

	var servers []*KV
	made := kvtest.Of(func(*labrpc.Env, raftapi.Options, chan raftapi.ApplyMsg) *Raft { return &Raft{} },
		func(env *labrpc.Env, o kvapi.Options, rf kvapi.Raft, applyCh <-chan raftapi.ApplyMsg) *KV {
			require.Less(t, o.MaxState, 1000)
			servers = append(servers, newKV(env, o, rf, applyCh))
			return servers[len(servers)-1]
		}, newClerk)
	simtest.Follow(t, file, func(t *testing.T) {
		o := kvtest.Options{Servers: 5, Clients: 1, KV: kvapi.Options{MaxState: 1000}}
		kvtest.Run(t, made, o, func(*kvtest.Cluster) { t.Error("the script of the test runs") })
	})
	require.Len(t, servers, 3)
	require.Equal(t, map[string]kvapi.Value{"x": {Value: "a", Version: 1}}, servers[0].State().Data)
}

// An admin records the changes of the servers.
type admin struct {
	*clerk
	changes *[][]labrpc.NodeID
}

func (a admin) ChangeServers(servers []labrpc.NodeID) { *a.changes = append(*a.changes, servers) }

// Schedules have an action for a change of the servers in all tests of part 5D, and in no others.
func TestChangesAreOffered5D(t *testing.T) { require.Len(t, changesOf(t), 1) }

func TestChangesAreNotOffered5C(t *testing.T) { require.Empty(t, changesOf(t)) }

func changesOf(t *testing.T) (changes [][]labrpc.NodeID) {
	schedule := simtest.Schedule{Test: t.Name(), Seed: 1, Steps: []explore.Step{
		{Kind: explore.Act, From: 3, To: 3, Method: "change servers", Arg: "ChangeServers([0 2]) by client 1"},
		{Kind: explore.Wait, At: time.Second},
	}}
	file := filepath.Join(t.TempDir(), "schedule.json")
	require.NoError(t, schedule.Write(file))
	made := kvtest.Of(func(*labrpc.Env, raftapi.Options, chan raftapi.ApplyMsg) *Raft { return &Raft{} }, newKV,
		func(env *labrpc.Env, servers []labrpc.NodeID) admin { return admin{newClerk(env, servers), &changes} })
	simtest.Follow(t, file, func(t *testing.T) {
		kvtest.Run(t, made, kvtest.Options{Servers: 3, Clients: 1}, func(*kvtest.Cluster) {
			t.Error("the script of the test runs")
		})
	})
	return changes
}
