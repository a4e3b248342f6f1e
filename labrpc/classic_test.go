package labrpc_test

import (
	"bytes"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/labgob"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// classic creates a network in the way of the classic labs. It has a server with
// the name 99, and an end that is connected to it and enabled.
func classic(t *testing.T, body func(w *simtest.World, net *labrpc.Network, d *desk, end *labrpc.ClientEnd)) {
	t.Helper()
	limits := simtest.Limits{Virtual: time.Hour}
	simtest.Run(t, simtest.Options{Limits: limits}, func(w *simtest.World) {
		net := labrpc.MakeNetwork()
		defer net.Cleanup()
		d := &desk{w: w}
		server := labrpc.MakeServer()
		server.AddService(labrpc.MakeService(d))
		net.AddServer(99, server)
		end := net.MakeEnd("end1-99")
		net.Connect("end1-99", 99)
		net.Enable("end1-99", true)
		body(w, net, d, end)
	})
}

func TestClassicReliableIsInstant(t *testing.T) {
	classic(t, func(w *simtest.World, net *labrpc.Network, d *desk, end *labrpc.ClientEnd) {
		for n := range 100 {
			ok, took := ask(w, end, n)
			require.True(w, ok)
			require.Zero(w, took)
		}
		require.Equal(w, 100, net.GetCount(99))
		require.Equal(w, 100, net.GetTotalCount())
	})
}

// Messages are counted with the bytes that a new encoder of labgob would write.
func TestClassicCountsBytesAsGob(t *testing.T) {
	classic(t, func(w *simtest.World, net *labrpc.Network, d *desk, end *labrpc.ClientEnd) {
		ask(w, end, 7)
		var buf bytes.Buffer
		require.NoError(w, labgob.NewEncoder(&buf).Encode(&Slip{7}))
		require.EqualValues(w, 2*buf.Len(), net.GetTotalBytes())
	})
}

func TestClassicUnreliableLosesATenthEachWayAtOnce(t *testing.T) {
	classic(t, func(w *simtest.World, net *labrpc.Network, d *desk, end *labrpc.ClientEnd) {
		net.Reliable(false)
		good := 0
		var slowest time.Duration
		for n := range 4000 {
			ok, took := ask(w, end, n)
			if ok {
				good++
			}
			slowest = max(slowest, took)
		}
		require.InDelta(w, 3240, good, 125) // 0.81 × 4000, σ = 25
		require.InDelta(w, 3600, len(d.asked()), 95)
		require.LessOrEqual(w, slowest, 26*time.Millisecond+2)
		require.Greater(w, slowest, 25*time.Millisecond)
	})
}

func TestClassicLongReorderingHoldsTwoRepliesInThree(t *testing.T) {
	classic(t, func(w *simtest.World, net *labrpc.Network, d *desk, end *labrpc.ClientEnd) {
		net.LongReordering(true)
		late := 0
		for n := range 1500 {
			ok, took := ask(w, end, n)
			require.True(w, ok)
			if took > 0 {
				late++
				require.GreaterOrEqual(w, took, 200*time.Millisecond)
				require.LessOrEqual(w, took, 2200*time.Millisecond+2)
			}
		}
		require.InDelta(w, 1000, late, 90) // σ = 18
	})
}

// A Call on a disabled end, or to a server that does not exist, returns false after
// up to 100 ms, or up to 7 s with long delays.
func TestClassicUnreachable(t *testing.T) {
	for name, cutOff := range map[string]func(net *labrpc.Network){
		"not enabled": func(net *labrpc.Network) { net.Enable("end1-99", false) },
		"deleted":     func(net *labrpc.Network) { net.DeleteServer(99) },
	} {
		for _, long := range []bool{false, true} {
			t.Run(name, func(t *testing.T) {
				classic(t, func(w *simtest.World, net *labrpc.Network, d *desk, end *labrpc.ClientEnd) {
					net.LongDelays(long)
					cutOff(net)
					most := 100 * time.Millisecond
					if long {
						most = 7 * time.Second
					}
					var waits []time.Duration
					for n := range 200 {
						ok, took := ask(w, end, n)
						require.False(w, ok)
						waits = append(waits, took)
					}
					require.Empty(w, d.asked())
					require.LessOrEqual(w, slices.Max(waits), most+2)
					require.Greater(w, slices.Max(waits), most*9/10)
					require.Less(w, slices.Min(waits), most/10)
				})
			})
		}
	}
}

// classicCuts are the ways to cut off a call in progress.
var classicCuts = map[string]func(net *labrpc.Network){
	"disabled": func(net *labrpc.Network) { net.Enable("end1-99", false) },
	"deleted":  func(net *labrpc.Network) { net.DeleteServer(99) },
	"replaced": func(net *labrpc.Network) { net.AddServer(99, labrpc.MakeServer()) },
	"disabled and enabled": func(net *labrpc.Network) {
		net.Enable("end1-99", false)
		net.Enable("end1-99", true)
	},
}

// Calls fail when they are cut off, whether they are waiting for the handler or for a
// delayed reply. Long delays apply only to new calls.
func TestClassicCallsInProgressFail(t *testing.T) {
	const calls, cutAt = 20, 20 * time.Millisecond
	for name, cut := range classicCuts {
		for _, handling := range []time.Duration{0, cutAt + time.Millisecond, 5 * time.Second} {
			t.Run(name+"/"+handling.String(), func(t *testing.T) {
				classic(t, func(w *simtest.World, net *labrpc.Network, d *desk, end *labrpc.ClientEnd) {
					net.LongDelays(true)
					net.LongReordering(true)
					d.takes(handling)
					var callers sync.WaitGroup
					for n := range calls {
						callers.Go(func() {
							if ok, took := ask(w, end, n); took > 0 {
								assert.False(t, ok)
								assert.InDelta(t, cutAt, took, 5)
							}
						})
					}
					w.Sleep(cutAt)
					cut(net)
					callers.Wait()
					w.Sleep(10 * time.Second)
					require.Len(w, d.asked(), calls)
				})
			})
		}
	}
}

func TestClassicCutLeavesOtherCallsAlone(t *testing.T) {
	for name, cut := range classicCuts {
		t.Run(name, func(t *testing.T) {
			classic(t, func(w *simtest.World, net *labrpc.Network, d *desk, _ *labrpc.ClientEnd) {
				d.takes(500 * time.Millisecond)
				server := labrpc.MakeServer()
				server.AddService(labrpc.MakeService(d))
				net.AddServer(98, server)
				other := net.MakeEnd("end1-98")
				net.Connect("end1-98", 98)
				net.Enable("end1-98", true)
				peer := net.Ends(1)[0] // to server 99, but not from MakeEnd

				var callers sync.WaitGroup
				callers.Go(func() {
					ok, _ := ask(w, other, 1)
					assert.True(t, ok)
				})
				callers.Go(func() {
					_, took := ask(w, peer, 2)
					assert.GreaterOrEqual(t, took, 500*time.Millisecond)
				})
				w.Sleep(20 * time.Millisecond)
				cut(net)
				callers.Wait()
			})
		})
	}
}

func TestClassicServerIsReplaced(t *testing.T) {
	classic(t, func(w *simtest.World, net *labrpc.Network, d *desk, end *labrpc.ClientEnd) {
		ask(w, end, 1)
		second := &desk{w: w}
		server := labrpc.MakeServer()
		server.AddService(labrpc.MakeService(second))
		net.AddServer(99, server)
		ask(w, end, 2)
		require.Equal(w, []int{1}, d.asked())
		require.Equal(w, []int{2}, second.asked())
		require.Equal(w, 1, net.GetCount(99))
	})
}

// The functions and methods that the classic labs use.
var (
	_ func() *labrpc.Network                         = labrpc.MakeNetwork
	_ func() *labrpc.Server                          = labrpc.MakeServer
	_ func(any) *labrpc.Service                      = labrpc.MakeService
	_ func() *labrpc.Persister                       = labrpc.MakePersister
	_ func(*labrpc.Server, *labrpc.Service)          = (*labrpc.Server).AddService
	_ func(*labrpc.Server) int                       = (*labrpc.Server).GetCount
	_ func(*labrpc.ClientEnd, string, any, any) bool = (*labrpc.ClientEnd).Call
	_ interface {
		MakeEnd(name any) *labrpc.ClientEnd
		Connect(end, server any)
		Enable(end any, enabled bool)
		Reliable(yes bool)
		LongDelays(yes bool)
		LongReordering(yes bool)
		AddServer(name any, server *labrpc.Server)
		DeleteServer(name any)
		GetCount(name any) int
		GetTotalCount() int
		GetTotalBytes() int64
		Cleanup()
	} = (*labrpc.Network)(nil)
	_ interface {
		Save(state, snapshot []byte)
		ReadRaftState() []byte
		ReadSnapshot() []byte
		RaftStateSize() int
		SnapshotSize() int
		Copy() *labrpc.Persister
	} = (*labrpc.Persister)(nil)
)
