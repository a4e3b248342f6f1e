package labrpc_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// A clerk saves what it receives and then replies.
type clerk struct {
	env *labrpc.Env
	w   *simtest.World
}

func (c *clerk) Vote(args *Slip, reply *Slip) {
	c.env.Persister().Save(fmt.Append(nil, args.N), nil)
	reply.N = args.N
}

// Peek replies without a Save.
func (c *clerk) Peek(args *Slip, reply *Slip) { reply.N = args.N }

// Pass saves, calls node 0, saves again, and replies.
func (c *clerk) Pass(args *Slip, reply *Slip) {
	c.env.Persister().Save(fmt.Append(nil, args.N), nil)
	go c.env.Peers()[0].Call("desk.Ask", &Slip{args.N}, new(Slip))
	c.w.Net().Sleep(time.Millisecond)
	c.env.Persister().Save(fmt.Append(nil, args.N+1), nil)
	reply.N = args.N
}

// An office has two nodes. Node 0 is a desk, and node 1 is a clerk with a given
// disk.
type office struct {
	*simtest.World
	desk *desk
	seen *collector
}

func withClerk(t *testing.T, d labrpc.Disk, body func(o *office)) []trace.Event {
	t.Helper()
	seen := &collector{}
	options := simtest.Options{Nodes: 2, CallTimeout: 100 * time.Millisecond, Checkers: []trace.Checker{seen}}
	simtest.Run(t, options, func(w *simtest.World) {
		o := &office{World: w, desk: &desk{w: w}, seen: seen}
		w.Net().SetDisk(1, d)
		w.Net().Start(0, func(env *labrpc.Env) { env.Serve(o.desk) })
		w.Net().Start(1, func(env *labrpc.Env) { env.Serve(&clerk{env, w}) })
		body(o)
	})
	return seen.events
}

// ask calls a method of the clerk. It returns the result, and how long the call
// took.
func (o *office) ask(method string, n int) (ok bool, took time.Duration) {
	before := o.Now()
	ok = o.Net().Ends(0)[1].Call("clerk."+method, &Slip{n}, new(Slip))
	return ok, o.Now() - before
}

// onDisk returns what would remain if the clerk crashed now.
func (o *office) onDisk() string { return string(o.Net().Disk(1).ReadRaftState()) }

// story returns what the clerk's node did, without the messages that it received.
func story(events []trace.Event) []string {
	var lines []string
	for _, e := range events {
		switch {
		case e.Node != 1 || e.Kind == trace.Deliver:
		case e.Kind == trace.Save, e.Kind == trace.Durable:
			lines = append(lines, strings.TrimSpace(fmt.Sprintf("%s %d %s", e.Kind, e.N, e.Value)))
		case e.Kind == trace.Send && e.Reply:
			lines = append(lines, "reply to "+e.Method)
		case e.Kind == trace.Crash:
			lines = append(lines, strings.TrimSpace("crash "+e.Text))
		default:
			words := strings.Fields(fmt.Sprintln(e.Kind, e.Method, writeNumber.FindString(e.Text)))
			lines = append(lines, strings.Join(words, " "))
		}
	}
	return lines
}

var writeNumber = regexp.MustCompile(`write \d+`)

const writes10ms = 10 * time.Millisecond

var slowDisk = labrpc.Disk{Latency: labrpc.Fixed(writes10ms)}

// With the zero Disk, messages do not wait and the trace has no further events.
func TestZeroDiskIsDurableAtOnce(t *testing.T) {
	events := withClerk(t, labrpc.Disk{}, func(o *office) {
		ok, took := o.ask("Vote", 7)
		require.True(o, ok)
		require.Zero(o, took)
		require.Equal(o, "7", o.onDisk())
	})
	require.Equal(t, []string{"save 1", "reply to clerk.Vote"}, story(events))
}

// The reply leaves when the vote is durable.
func TestReplyLeavesWhenTheSaveIsDurable(t *testing.T) {
	events := withClerk(t, slowDisk, func(o *office) {
		ok, took := o.ask("Vote", 7)
		require.True(o, ok)
		require.InDelta(o, writes10ms, took, 2)
		require.Equal(o, "7", o.onDisk())
	})
	require.Equal(t, []string{"save 1 cached", "durable 1", "reply to clerk.Vote"}, story(events))
}

// Save returns immediately. The incarnation that saved can read the data before it
// is durable.
func TestLifeReadsItsCache(t *testing.T) {
	simtest.Run(t, simtest.Options{Nodes: 1}, func(w *simtest.World) {
		w.Net().SetDisk(0, slowDisk)
		var p *labrpc.Persister
		w.Net().Start(0, func(env *labrpc.Env) { p = env.Persister() })
		test := w.Net().Disk(0)
		before := w.Now()
		p.Save([]byte("state"), []byte("snap"))
		require.Equal(w, before, w.Now())
		require.Equal(w, "state", string(p.ReadRaftState()))
		require.Equal(w, 4, p.SnapshotSize())
		require.Nil(w, test.ReadRaftState())
		require.Zero(w, test.SnapshotSize())
		w.Sleep(writes10ms + time.Microsecond)
		require.Equal(w, "state", string(test.ReadRaftState()))
		require.Equal(w, 4, test.SnapshotSize())
	})
}

// A crash before the vote is durable loses the vote and the reply. For the caller
// it looks as if the reply had been lost.
func TestCrashLosesWhatIsNotDurable(t *testing.T) {
	events := withClerk(t, slowDisk, func(o *office) {
		go func() {
			o.Sleep(5 * time.Millisecond)
			o.Net().Crash(1)
		}()
		ok, took := o.ask("Vote", 7)
		require.False(o, ok)
		require.InDelta(o, 100*time.Millisecond, took, 2)
		require.Empty(o, o.onDisk())

		o.Net().Restart(1)
		ok, _ = o.ask("Vote", 8)
		require.True(o, ok)
		require.Equal(o, "8", o.onDisk())
	})
	require.Equal(t, []string{
		"save 1 cached", "crash",
		"refused write 1",
		"refused clerk.Vote write 1",
		"restart", "save 2 cached", "durable 2", "reply to clerk.Vote",
	}, story(events))
}

func TestCrashKeepsWhatIsDurable(t *testing.T) {
	events := withClerk(t, slowDisk, func(o *office) {
		ok, _ := o.ask("Vote", 7)
		require.True(o, ok)
		o.Net().Crash(1)
		require.Equal(o, "7", o.onDisk())
		var read string
		o.Net().Start(1, func(env *labrpc.Env) { read = string(env.Persister().ReadRaftState()) })
		require.Equal(o, "7", read)
	})
	require.Equal(t, []string{"save 1 cached", "durable 1", "reply to clerk.Vote", "crash", "restart"}, story(events))
}

// Only messages that are sent after a Save wait for it.
func TestOnlyWhatComesAfterASaveIsHeld(t *testing.T) {
	simtest.Run(t, simtest.Options{Nodes: 2}, func(w *simtest.World) {
		d := &desk{w: w}
		w.Net().Start(0, func(env *labrpc.Env) { env.Serve(d) })
		w.Net().SetDisk(1, slowDisk)
		w.Net().Start(1, func(env *labrpc.Env) {
			env.Serve(&clerk{env, w})
			go env.Peers()[0].Call("desk.Ask", &Slip{1}, new(Slip))
			w.Sleep(time.Millisecond)
			env.Persister().Save([]byte("x"), nil)
			go env.Peers()[0].Call("desk.Ask", &Slip{2}, new(Slip))
		})
		began := w.Now()
		require.True(w, w.Net().Ends(0)[1].Call("clerk.Peek", &Slip{3}, new(Slip)),
			"the reply may depend on what was saved")
		require.InDelta(w, writes10ms, w.Now()-began, 10)
		w.Sleep(time.Millisecond)
		require.Equal(w, []int{1, 2}, d.asked())
		require.Less(w, d.askedAt()[0], time.Millisecond)
		require.InDelta(w, began+writes10ms, d.askedAt()[1], 10)

		began = w.Now()
		require.True(w, w.Net().Ends(0)[1].Call("clerk.Peek", &Slip{4}, new(Slip)))
		require.Equal(w, began, w.Now())
	})
}

// A crash loses a request that waits for the disk. Its Call returns false after the
// timeout.
func TestHeldRequestDiesWithItsSender(t *testing.T) {
	events := withClerk(t, slowDisk, func(o *office) {
		ended := make(chan time.Duration, 1)
		var env *labrpc.Env
		o.Net().Crash(1)
		o.Net().Start(1, func(e *labrpc.Env) { env = e })
		began := o.Now()
		env.Persister().Save([]byte("x"), nil)
		go func() {
			if !env.Peers()[0].Call("desk.Ask", &Slip{1}, new(Slip)) {
				ended <- o.Now()
			}
		}()
		o.Sleep(5 * time.Millisecond)
		o.Net().Crash(1)
		require.InDelta(o, began+100*time.Millisecond, <-ended, 10)
		require.Empty(o, o.desk.asked())
		require.Zero(o, o.Net().Counts().Total.Requests)
	})
	require.Equal(t, []string{
		"crash", "restart", "save 1 cached", "crash",
		"refused write 1",
		"refused desk.Ask write 1",
		"timeout desk.Ask",
	}, story(events))
}

// The timeout of a Call includes the time for which its request waits for the disk.
// The request is still sent afterwards.
func TestHeldCallIsGivenUpInTime(t *testing.T) {
	events := withClerk(t, labrpc.Disk{Latency: labrpc.Fixed(150 * time.Millisecond)}, func(o *office) {
		ok, took := o.ask("Pass", 1)
		require.False(o, ok)
		require.InDelta(o, 100*time.Millisecond, took, 2)
		o.Sleep(200 * time.Millisecond)
		require.Equal(o, []int{1}, o.desk.asked())
	})
	require.Equal(t, []string{
		"save 1 cached", "save 2 cached", "timeout desk.Ask", "durable 1", "send desk.Ask", "drop desk.Ask",
		"durable 2", "reply to clerk.Pass",
	}, story(events))
}

// Writes become durable in the order of the Saves, even if a later one has a
// smaller latency. Each message waits only for the Saves before it.
func TestWritesKeepTheirOrder(t *testing.T) {
	events := withClerk(t, labrpc.Disk{}, func(o *office) {
		held := o.Now()
		o.Net().SetDisk(1, slowDisk)
		go func() {
			o.Sleep(500 * time.Microsecond) // now Pass has saved once
			o.Net().SetDisk(1, labrpc.Disk{})
		}()
		ok, took := o.ask("Pass", 1)
		require.True(o, ok)
		require.InDelta(o, writes10ms, took, 2)
		require.InDelta(o, held+writes10ms, o.desk.askedAt()[0], 10)
		require.Equal(o, "2", o.onDisk())
	})
	want := []string{"save 1 cached", "save 2 cached", "durable 1", "send desk.Ask", "durable 2", "reply to clerk.Pass"}
	require.Equal(t, want, story(events))
}

func TestCrashBetweenTwoWrites(t *testing.T) {
	withClerk(t, slowDisk, func(o *office) {
		go o.ask("Pass", 1)
		o.Sleep(writes10ms + 500*time.Microsecond)
		o.Net().Crash(1)
		require.Equal(o, "1", o.onDisk())
		require.Equal(o, []int{1}, o.desk.asked())
	})
}

// The latency of a write depends on the seed, the disk and the number of the Save.
// The Saves of other nodes do not change it.
func TestLatencyIsTheSeeds(t *testing.T) {
	latencies := func(seed uint64, noise bool) []time.Duration {
		seen := &collector{}
		synctest.Test(t, func(t *testing.T) {
			n := labrpc.New(labrpc.Config{
				Nodes:  []string{"a", "b"},
				Seed:   seed,
				Log:    trace.NewLog(trace.Header{}, trace.Options{}),
				Settle: synctest.Wait,
			})
			n.Watch(seen)
			var envs []*labrpc.Env
			for id := range labrpc.NodeID(2) {
				n.SetDisk(id, labrpc.Disk{Latency: labrpc.Uniform(time.Millisecond, 9*time.Millisecond)})
				n.Start(id, func(env *labrpc.Env) { envs = append(envs, env) })
			}
			for range 5 {
				if noise {
					envs[1].Persister().Save(nil, nil)
				}
				envs[0].Persister().Save(nil, nil)
				n.Sleep(10 * time.Millisecond)
			}
			n.Cleanup()
		})
		var out []time.Duration
		var saved time.Duration
		for _, e := range seen.events {
			switch {
			case e.Node == 0 && e.Kind == trace.Save:
				saved = e.At
			case e.Node == 0 && e.Kind == trace.Durable:
				out = append(out, e.At-saved)
			}
		}
		return out
	}
	quiet := latencies(1, false)
	require.Len(t, quiet, 5)
	require.NotEqual(t, quiet[0], quiet[1])
	noisy := latencies(1, true)
	for i := range quiet {
		require.InDelta(t, quiet[i], noisy[i], 2) // messages arrive, and writes end, at even nanoseconds
	}
	require.NotEqual(t, quiet, latencies(2, false))
}

// hasty is a scheduler that completes writes immediately.
type hasty struct{}

func (hasty) Next(now time.Duration, pending *labrpc.Pending) labrpc.Decision {
	for c := range pending.All {
		if c.Act == labrpc.Durable {
			return labrpc.Decision{Take: c, Act: labrpc.Durable}
		}
	}
	return labrpc.ByTime{}.Next(now, pending)
}

// The scheduler decides when a write becomes durable. Each disk offers one write at
// a time.
func TestDiskDoneIsAChoice(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		seen := &collector{}
		n := labrpc.New(labrpc.Config{
			Nodes:     []string{"a"},
			Log:       trace.NewLog(trace.Header{}, trace.Options{}),
			Scheduler: hasty{},
			Record:    true,
		})
		n.Watch(seen)
		n.SetDisk(0, labrpc.Disk{Latency: labrpc.Fixed(time.Hour)})
		n.Start(0, func(env *labrpc.Env) {
			for i := range 3 {
				env.Persister().Save([]byte{byte(i)}, nil)
			}
		})
		synctest.Wait()
		require.Equal(t, []byte{2}, n.Disk(0).ReadRaftState())
		durable := 0
		for _, s := range n.Steps() {
			if s.Act == labrpc.Durable {
				durable++
			}
		}
		n.Cleanup()
		require.Equal(t, 3, durable)
		require.Equal(t, 3, seen.count(trace.Durable))
	})
}

// The images of two Saves share an unchanged snapshot, but never memory of the program.
func TestSnapshotIsCopiedOnce(t *testing.T) {
	p := labrpc.MakePersister()
	snapshot := []byte("snapshot")
	p.Save([]byte("1"), snapshot)
	p.Save([]byte("2"), snapshot)
	snapshot[0] = 'S'
	require.Equal(t, "snapshot", string(p.ReadSnapshot()))
	p.Save([]byte("3"), snapshot)
	require.Equal(t, "Snapshot", string(p.ReadSnapshot()))
	p.Save([]byte("4"), nil)
	require.Nil(t, p.ReadSnapshot())
	p.Save([]byte("5"), []byte{})
	require.NotNil(t, p.ReadSnapshot())
	require.Equal(t, "5", string(p.ReadRaftState()))
}
