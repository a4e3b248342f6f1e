package labrpc_test

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labgob/wire"
	"distlabs/labrpc"
	"distlabs/labrpc/internal/outside"
	"distlabs/labrpc/trace"
)

// A Safe saves each note before it replies with all notes.
type Safe struct{ env *labrpc.Env }

type Note struct{ Text string }

func (s *Safe) Keep(args *Note, reply *Note) {
	reply.Text = string(s.env.Persister().ReadRaftState()) + args.Text
	s.env.State("notes", reply.Text)
	s.env.Persister().Save([]byte(reply.Text), nil)
}

// Two networks stand for two processes. Node 0 runs in the first one, and node 1 in the second one.
func processes(t *testing.T, body func(networks [2]*labrpc.Network, seams [2]outside.Network)) {
	synctest.Test(t, func(t *testing.T) {
		var networks [2]*labrpc.Network
		var seams [2]outside.Network
		for i := range networks {
			networks[i] = labrpc.New(labrpc.Config{Nodes: []string{"S0", "S1"}})
			defer networks[i].Cleanup()
			seams[i] = networks[i].Outside()
		}
		for i := range seams {
			seams[i].Away(1-i, func(from int, method string, args wire.Message, answer outside.Receiver) {
				seams[1-i].Arrive(from, 1-i, method, args, answer)
			})
		}
		body(networks, seams)
	})
}

// A reply to another process leaves when the disk has reported that the Save before it is durable.
func TestARealDiskHoldsReplies(t *testing.T) {
	processes(t, func(networks [2]*labrpc.Network, seams [2]outside.Network) {
		var mu sync.Mutex // protects the variables below
		var writes []int64
		var saved outside.Contents
		var states, replies []string
		locked := func(f func()) {
			mu.Lock()
			defer mu.Unlock()
			f()
		}
		seams[1].SetDisk(1, outside.Contents{State: []byte("a")}, 3, func(number int64, c outside.Contents) {
			locked(func() { writes, saved = append(writes, number), c })
		})
		seams[1].Watch(func(e trace.Event) {
			if e.Kind == trace.State {
				locked(func() { states = append(states, e.Value) })
			}
		})
		networks[1].Start(1, func(env *labrpc.Env) {
			require.Equal(t, 3, env.Life())
			env.Serve(&Safe{env})
		})
		networks[0].Start(0, func(env *labrpc.Env) {
			go func() {
				for range 2 {
					reply := new(Note)
					require.True(t, env.Peer(1).Call("Safe.Keep", &Note{"b"}, reply))
					locked(func() { replies = append(replies, reply.Text) })
				}
			}()
		})
		synctest.Wait()
		locked(func() { require.Empty(t, replies) })
		locked(func() { require.Equal(t, "ab", string(saved.State)) })
		require.Empty(t, networks[1].Disk(1).ReadRaftState()[1:], "the write is not durable yet")

		locked(func() { seams[1].Written(1, writes[0]) })
		synctest.Wait()
		locked(func() { require.Equal(t, []string{"ab"}, replies) })
		locked(func() { seams[1].Written(1, writes[1]) })
		synctest.Wait()
		locked(func() { require.Equal(t, []string{"ab", "abb"}, replies) })
		locked(func() { require.Equal(t, []string{"ab", "abb"}, states) })
	})
}

// A partition in either process cuts the connection. The call then waits until its timeout, as in
// the simulation.
func TestPartitionBetweenProcesses(t *testing.T) {
	for cut := range 2 {
		processes(t, func(networks [2]*labrpc.Network, _ [2]outside.Network) {
			networks[1].Start(1, func(env *labrpc.Env) { env.Serve(&Safe{env}) })
			var client *labrpc.Env
			networks[0].Start(0, func(env *labrpc.Env) { client = env })
			call := func() bool { return client.Peer(1).Call("Safe.Keep", &Note{"b"}, new(Note)) }
			require.True(t, call())
			networks[cut].Partition([]labrpc.NodeID{0}, []labrpc.NodeID{1})
			began := time.Now()
			require.False(t, call())
			require.Equal(t, labrpc.DefaultCallTimeout, time.Since(began).Round(time.Millisecond))
			networks[cut].Heal()
			require.True(t, call())
		})
	}
}

// If a process finds out that a request or its reply is lost, the call returns early.
func TestACarrierReportsALoss(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := labrpc.New(labrpc.Config{Nodes: []string{"S0", "S1"}})
		defer n.Cleanup()
		refuse := func(_ int, _ string, _ wire.Message, answer outside.Receiver) { answer(wire.Message{}, false) }
		n.Outside().Away(1, refuse)
		began := time.Now()
		n.Start(0, func(env *labrpc.Env) { require.False(t, env.Peer(1).Call("Safe.Keep", &Note{}, new(Note))) })
		require.Less(t, time.Since(began), time.Millisecond)
	})
}
