package labrpc_test

import (
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// A desk replies with the number that it receives, and records it.
type desk struct {
	w *simtest.World

	mu   sync.Mutex // protects the fields below
	got  []int
	at   []time.Duration
	hold time.Duration // how long a reply takes
}

type Slip struct{ N int }

func (d *desk) Ask(args *Slip, reply *Slip) {
	d.mu.Lock()
	d.got = append(d.got, args.N)
	d.at = append(d.at, d.w.Now())
	hold := d.hold
	d.mu.Unlock()
	if hold > 0 {
		d.w.Net().Sleep(hold)
	}
	reply.N = args.N
}

// takes sets how long each reply takes from now on.
func (d *desk) takes(hold time.Duration) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.hold = hold
}

// asked returns the numbers received so far.
func (d *desk) asked() []int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.got)
}

// askedAt returns when they were received.
func (d *desk) askedAt() []time.Duration {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.at)
}

// withDesk calls body in a run with two nodes. Node 1 is a desk.
func withDesk(t *testing.T, o simtest.Options, body func(w *simtest.World, d *desk, end *labrpc.ClientEnd)) {
	t.Helper()
	o.Nodes = 2
	simtest.Run(t, o, func(w *simtest.World) {
		d := &desk{w: w}
		w.Net().Start(1, func(env *labrpc.Env) { env.Serve(d) })
		body(w, d, w.Net().Ends(0)[1])
	})
}

// ask calls the desk. It returns the result, and how long the call took.
func ask(w *simtest.World, end *labrpc.ClientEnd, n int) (ok bool, took time.Duration) {
	before := w.Now()
	var reply Slip
	ok = end.Call("desk.Ask", &Slip{n}, &reply)
	if ok {
		require.Equal(w, n, reply.N)
	}
	return ok, w.Now() - before
}

func TestDelayIsOfEachWay(t *testing.T) {
	withDesk(t, simtest.Options{}, func(w *simtest.World, d *desk, end *labrpc.ClientEnd) {
		w.Net().SetLink(0, 1, labrpc.Link{Delay: labrpc.Fixed(30 * time.Millisecond)})
		w.Net().SetLink(1, 0, labrpc.Link{Delay: labrpc.Fixed(5 * time.Millisecond)})
		began := w.Now()
		ok, took := ask(w, end, 1)
		require.True(w, ok)
		require.InDelta(w, 35*time.Millisecond, took, 2)
		require.InDelta(w, 30*time.Millisecond, d.askedAt()[0]-began, 2)
	})
}

func TestUniformDelayStaysWithinItsBounds(t *testing.T) {
	link := labrpc.Link{Delay: labrpc.Uniform(2*time.Millisecond, 4*time.Millisecond)}
	withDesk(t, simtest.Options{Link: link}, func(w *simtest.World, d *desk, end *labrpc.ClientEnd) {
		var took []time.Duration
		for n := range 500 {
			ok, rtt := ask(w, end, n)
			require.True(w, ok)
			took = append(took, rtt)
		}
		require.GreaterOrEqual(w, slices.Min(took), 4*time.Millisecond)
		require.LessOrEqual(w, slices.Max(took), 8*time.Millisecond+2)
		require.Less(w, slices.Min(took), 5*time.Millisecond)
		require.Greater(w, slices.Max(took), 7*time.Millisecond)
	})
}

// The caller notices a lost message only by its timeout, and cannot distinguish a
// lost request from a lost reply.
func TestLossAnswersAtTheTimeout(t *testing.T) {
	for name, lost := range map[string][2]labrpc.NodeID{"request": {0, 1}, "reply": {1, 0}} {
		t.Run(name, func(t *testing.T) {
			o := simtest.Options{CallTimeout: 700 * time.Millisecond}
			withDesk(t, o, func(w *simtest.World, d *desk, end *labrpc.ClientEnd) {
				w.Net().SetLink(lost[0], lost[1], labrpc.Link{Loss: 1})
				ok, took := ask(w, end, 1)
				require.False(w, ok)
				require.InDelta(w, 700*time.Millisecond, took, 2)
				require.Len(w, d.asked(), map[string]int{"request": 0, "reply": 1}[name])
			})
		})
	}
}

func TestRepliesOnlyLosesOnlyRequests(t *testing.T) {
	withDesk(t, simtest.Options{}, func(w *simtest.World, d *desk, end *labrpc.ClientEnd) {
		w.Net().SetLink(1, 0, labrpc.Link{RepliesOnly: true})
		ok, _ := ask(w, end, 1)
		require.True(w, ok)
		w.Net().SetLink(0, 1, labrpc.Link{RepliesOnly: true})
		ok, _ = ask(w, end, 2)
		require.False(w, ok)
		require.Len(w, d.asked(), 1)
	})
}

// The timeout of a call names its reason if the handler runs longer than the call.
func TestCallReturnsWithinItsTimeoutWhateverTheHandlerDoes(t *testing.T) {
	seen := &collector{}
	o := simtest.Options{CallTimeout: 300 * time.Millisecond, Checkers: []trace.Checker{seen}}
	withDesk(t, o, func(w *simtest.World, d *desk, end *labrpc.ClientEnd) {
		d.takes(time.Second)
		ok, took := ask(w, end, 1)
		require.False(w, ok)
		require.InDelta(w, 300*time.Millisecond, took, 2)
		w.Sleep(time.Second)
		d.takes(0)
		w.Net().SetLink(1, 0, labrpc.Link{Loss: 1})
		ask(w, end, 2)
	})
	var reasons []string
	for _, e := range seen.events {
		if e.Kind == trace.Timeout {
			reasons = append(reasons, e.Text)
		}
	}
	require.Equal(t, []string{trace.HandlerRunning, ""}, reasons)
}

func TestLossRateIsTheLinks(t *testing.T) {
	o := simtest.Options{Link: labrpc.Link{Loss: 0.2}, CallTimeout: 100 * time.Millisecond}
	withDesk(t, o, func(w *simtest.World, d *desk, end *labrpc.ClientEnd) {
		good := 0
		for n := range 4000 {
			if ok, _ := ask(w, end, n); ok {
				good++
			}
		}
		// Requests and replies arrive with probability 0.8 each: 2560 of 4000 calls
		// succeed, σ = 30.
		require.InDelta(w, 2560, good, 150)
		require.InDelta(w, 3200, len(d.asked()), 125)
	})
}

// A request that arrives twice is handled twice. The caller gets one reply.
func TestDuplicateRunsTheHandlerAgain(t *testing.T) {
	link := labrpc.Link{Delay: labrpc.Uniform(time.Millisecond, 5*time.Millisecond), Duplicate: 1}
	withDesk(t, simtest.Options{Link: link}, func(w *simtest.World, d *desk, end *labrpc.ClientEnd) {
		for n := range 50 {
			ok, _ := ask(w, end, n)
			require.True(w, ok)
		}
		w.Sleep(100 * time.Millisecond)
		require.Len(w, d.asked(), 100)
		counts := w.Net().Counts()
		require.EqualValues(w, 50, counts.Total.Requests)
		require.EqualValues(w, 50, counts.Total.Duplicates)
		require.EqualValues(w, 50, counts.Links[[2]labrpc.NodeID{0, 1}].Requests)
	})
}

func TestReorderHoldsSomeMessages(t *testing.T) {
	for name, from := range map[string]labrpc.NodeID{"requests": 0, "replies": 1} {
		t.Run(name, func(t *testing.T) {
			o := simtest.Options{CallTimeout: 5 * time.Second}
			withDesk(t, o, func(w *simtest.World, d *desk, end *labrpc.ClientEnd) {
				by := labrpc.Uniform(100*time.Millisecond, 300*time.Millisecond)
				w.Net().SetLink(from, 1-from, labrpc.Link{Reorder: 0.5, ReorderBy: by})
				answers := make(chan int, 40)
				for n := range 40 {
					go func() {
						var reply Slip
						if end.Call("desk.Ask", &Slip{n}, &reply) {
							answers <- reply.N
						}
					}()
					w.Sleep(time.Millisecond)
				}
				w.Sleep(time.Second)
				require.Len(w, answers, 40)
				var back []int
				for range 40 {
					back = append(back, <-answers)
				}
				require.Equal(w, name == "requests", !slices.IsSorted(d.asked()))
				require.False(w, slices.IsSorted(back))
			})
		})
	}
}

// Only the messages of a slow node take longer, not its timers or the messages of
// other nodes.
func TestSlowMachineSlowsItsMessagesOnly(t *testing.T) {
	const d = 20 * time.Millisecond
	link := labrpc.Link{Delay: labrpc.Fixed(time.Millisecond)}
	simtest.Run(t, simtest.Options{Nodes: 3, Link: link}, func(w *simtest.World) {
		desks := make([]*desk, 3)
		var clock *labrpc.Clock
		for id := range labrpc.NodeID(3) {
			desks[id] = &desk{w: w}
			w.Net().Start(id, func(env *labrpc.Env) {
				env.Serve(desks[id])
				if id == 1 {
					clock = env.Clock()
				}
			})
		}
		takes := func(from, to labrpc.NodeID, there, back time.Duration) {
			w.Helper()
			before := w.Now()
			ok, took := ask(w, w.Net().Ends(from)[to], 1)
			require.True(w, ok)
			at := desks[to].askedAt()
			require.InDelta(w, there, at[len(at)-1]-before, 10)
			require.InDelta(w, there+back, took, 10)
		}
		w.Net().SetSlow(1, labrpc.Fixed(d))
		takes(0, 1, d+time.Millisecond, d+time.Millisecond)
		takes(1, 0, d+time.Millisecond, d+time.Millisecond)
		takes(0, 2, time.Millisecond, time.Millisecond)
		before := w.Now()
		clock.Sleep(time.Millisecond)
		require.InDelta(w, time.Millisecond, w.Now()-before, 10)

		w.Net().SetSlow(2, labrpc.Fixed(d))
		takes(1, 2, 2*d+time.Millisecond, 2*d+time.Millisecond)
		w.Net().SetSlow(1, labrpc.Delay{})
		takes(0, 1, time.Millisecond, time.Millisecond)
	})
}

// SetSlow does not change messages that are in flight.
func TestSlowIsForWhatSetsOut(t *testing.T) {
	o := simtest.Options{Link: labrpc.Link{Delay: labrpc.Fixed(10 * time.Millisecond)}}
	withDesk(t, o, func(w *simtest.World, d *desk, end *labrpc.ClientEnd) {
		go func() {
			w.Sleep(5 * time.Millisecond)
			w.Net().SetSlow(1, labrpc.Fixed(50*time.Millisecond))
		}()
		before := w.Now()
		_, took := ask(w, end, 1)
		require.InDelta(w, 10*time.Millisecond, d.askedAt()[0]-before, 10)
		require.InDelta(w, 70*time.Millisecond, took, 10)
	})
}

func TestCutIsOneWay(t *testing.T) {
	o := simtest.Options{CallTimeout: 100 * time.Millisecond}
	withDesk(t, o, func(w *simtest.World, d *desk, end *labrpc.ClientEnd) {
		w.Net().Cut(1, 0) // requests arrive, replies do not
		ok, _ := ask(w, end, 1)
		require.False(w, ok)
		require.Equal(w, []int{1}, d.asked())
		w.Net().Mend(1, 0)
		w.Net().Cut(0, 1)
		ok, _ = ask(w, end, 2)
		require.False(w, ok)
		require.Equal(w, []int{1}, d.asked())
		w.Net().Heal()
		ok, _ = ask(w, end, 3)
		require.True(w, ok)
	})
}

func TestCutLosesWhatIsUnderWay(t *testing.T) {
	link := labrpc.Link{Delay: labrpc.Fixed(50 * time.Millisecond)}
	withDesk(t, simtest.Options{Link: link}, func(w *simtest.World, d *desk, end *labrpc.ClientEnd) {
		go func() {
			var reply Slip
			end.Call("desk.Ask", &Slip{1}, &reply)
		}()
		w.Sleep(10 * time.Millisecond)
		w.Net().Cut(0, 1)
		w.Sleep(100 * time.Millisecond)
		require.Empty(w, d.asked())
	})
}

func TestPartitionLetsMessagesPassWithinAGroup(t *testing.T) {
	simtest.Run(t, simtest.Options{Nodes: 4, CallTimeout: 10 * time.Millisecond}, func(w *simtest.World) {
		for id := range labrpc.NodeID(4) {
			w.Net().Start(id, func(env *labrpc.Env) { env.Serve(&desk{w: w}) })
		}
		reach := func(from, to labrpc.NodeID) bool {
			ok, _ := ask(w, w.Net().Ends(from)[to], 1)
			return ok
		}
		w.Net().Partition([]labrpc.NodeID{0, 1}, []labrpc.NodeID{2})
		for from := range labrpc.NodeID(4) {
			for to := range labrpc.NodeID(4) {
				same := from == to || from < 2 && to < 2 // node 3 is in no group
				require.Equal(w, same, reach(from, to), "%d to %d", from, to)
				require.Equal(w, same, slices.Contains(w.Net().Connected(from), to), "%d with %d", from, to)
			}
		}
		w.Net().Heal()
		require.True(w, reach(0, 3))
		w.Net().Cut(0, 1)
		w.Net().SetLink(3, 0, labrpc.Link{Loss: 1})
		w.Net().SetLink(2, 0, labrpc.Link{Loss: 0.9})
		require.Equal(w, []labrpc.NodeID{0, 2}, w.Net().Connected(0))
		require.Equal(w, []labrpc.NodeID{1, 2, 3}, w.Net().Connected(1))
	})
}

// The events of a message name the event that sent it.
func TestTraceTellsWhatBecameOfAMessage(t *testing.T) {
	seen := &collector{}
	o := simtest.Options{CallTimeout: 50 * time.Millisecond, Checkers: []trace.Checker{seen}}
	withDesk(t, o, func(w *simtest.World, d *desk, end *labrpc.ClientEnd) {
		ask(w, end, 1)
		w.Net().SetLink(0, 1, labrpc.Link{Loss: 1})
		ask(w, end, 2)
	})
	var kinds []trace.Kind
	for _, e := range seen.events {
		if e.Method == "" {
			continue
		}
		kinds = append(kinds, e.Kind)
		if e.Kind == trace.Deliver || e.Kind == trace.Drop || e.Kind == trace.Timeout {
			cause := seen.events[e.Cause-1]
			require.Equal(t, trace.Send, cause.Kind)
			require.Equal(t, e.Call, cause.Call)
		}
	}
	want := []trace.Kind{
		trace.Send, trace.Deliver, trace.Send, trace.Deliver, trace.Send, trace.Drop, trace.Timeout,
	}
	require.Equal(t, want, kinds)
}

// A collector records all events.
type collector struct{ events []trace.Event }

func (c *collector) Observe(e *trace.Event) error {
	c.events = append(c.events, *e)
	return nil
}

func (c *collector) count(k trace.Kind) (n int) {
	for _, e := range c.events {
		if e.Kind == k {
			n++
		}
	}
	return n
}
