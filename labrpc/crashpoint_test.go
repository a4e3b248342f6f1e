package labrpc_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// A node can crash between two actions that happen at the same virtual time, even
// if its disk needs no time.
func TestCrashPoints(t *testing.T) {
	saved := map[bool][]string{false: {"save 1"}, true: {"save 1 cached", "durable 1"}}
	for _, c := range []struct {
		at     labrpc.CrashPoint
		slow   bool
		onDisk string
		ok     bool
		want   []string
	}{
		{labrpc.BeforeSave(1), false, "", false, []string{
			"save 1 cached", "crash before save 1", "refused write 1",
			"refused clerk.Vote"}},
		{labrpc.BeforeSave(1), true, "", false, []string{
			"save 1 cached", "crash before save 1", "refused write 1", "refused clerk.Vote write 1"}},
		{labrpc.AfterSave(1), false, "7", false, append(saved[false],
			"crash after save 1", "refused clerk.Vote")},
		{labrpc.AfterSave(1), true, "7", false, append(saved[true],
			"crash after save 1", "refused clerk.Vote write 1")},
		{labrpc.BeforeReply("clerk.Vote", 1), false, "7", false, append(saved[false],
			"crash before clerk.Vote reply 1", "refused clerk.Vote")},
		{labrpc.BeforeReply("clerk.Vote", 1), true, "7", false, append(saved[true],
			"crash before clerk.Vote reply 1", "refused clerk.Vote")},
		{labrpc.AfterReply("clerk.Vote", 1), false, "7", true, append(saved[false],
			"reply to clerk.Vote", "crash after clerk.Vote reply 1")},
		{labrpc.AfterReply("", 1), true, "7", true, append(saved[true],
			"reply to clerk.Vote", "crash after reply 1")},
	} {
		t.Run(fmt.Sprint(c.at, ", slow disk ", c.slow), func(t *testing.T) {
			events := withClerk(t, labrpc.Disk{}, func(o *office) {
				if c.slow {
					o.Net().SetDisk(1, slowDisk)
				}
				reached := o.Net().CrashAt(1, c.at)
				ok, took := o.ask("Vote", 7)
				<-reached
				require.False(o, o.Net().Up(1))
				require.Equal(o, c.ok, ok)
				if !ok {
					require.InDelta(o, 100*time.Millisecond, took, 2)
				}
				require.Equal(o, c.onDisk, o.onDisk())
			})
			require.Equal(t, c.want, story(events))
		})
	}
}

// Trim saves a snapshot, immediately afterwards the log after the snapshot, and
// then applies a command.
type archive struct{ env *labrpc.Env }

func (a *archive) Trim(args *Slip, reply *Slip) {
	p := a.env.Persister()
	p.Save(p.ReadRaftState(), []byte("snapshot"))
	p.Save([]byte("log behind it"), p.ReadSnapshot())
	a.env.State("trimmed", "yes")
	a.env.Apply(1, args.N, "")
}

func TestCrashBetweenTwoSaves(t *testing.T) {
	for _, disk := range []labrpc.Disk{{}, slowDisk} {
		for k, want := range []string{"old, ", "old, snapshot", "log behind it, snapshot"} {
			seen := &collector{}
			o := simtest.Options{Nodes: 2, CallTimeout: 50 * time.Millisecond, Checkers: []trace.Checker{seen}}
			simtest.Run(t, o, func(w *simtest.World) {
				w.Net().Disk(1).Save([]byte("old"), nil)
				w.Net().SetDisk(1, disk)
				w.Net().Start(1, func(env *labrpc.Env) { env.Serve(&archive{env}) })
				var reached <-chan struct{}
				if k == 0 {
					reached = w.Net().CrashAt(1, labrpc.BeforeSave(1))
				} else {
					reached = w.Net().CrashAt(1, labrpc.AfterSave(k))
				}
				require.False(w, w.Net().Ends(0)[1].Call("archive.Trim", &Slip{1}, new(Slip)))
				<-reached
				var found string
				w.Net().Start(1, func(env *labrpc.Env) {
					p := env.Persister()
					found = fmt.Sprintf("%s, %s", p.ReadRaftState(), p.ReadSnapshot())
				})
				require.Equal(w, want, found)
				require.EqualValues(w, 3, w.Net().Disk(1).Saves(), "a lost Save counts, too")
			})
			applied := seen.count(trace.Apply)
			require.Equal(t, map[bool]int{true: 1}[disk != labrpc.Disk{}], applied,
				"on a slow disk the node crashes later")
		}
	}
}

// A request that was sent before its sender crashed is delivered. Only requests to
// this method since CrashAt count.
func TestCrashAtTheKthRequest(t *testing.T) {
	for _, c := range []struct {
		at   labrpc.CrashPoint
		want []int
	}{
		{labrpc.BeforeRequest("desk.Ask", 2), []int{1, 2}},
		{labrpc.AfterRequest("desk.Ask", 2), []int{1, 2, 3}},
		{labrpc.BeforeRequest("", 2), []int{1}},
		{labrpc.AfterRequest("", 2), []int{1, 2}},
		{labrpc.AfterRequest("desk.Ask", 2).OfAnyMethod(), []int{1, 2}},
	} {
		t.Run(fmt.Sprint(c.at), func(t *testing.T) {
			simtest.Run(t, simtest.Options{Nodes: 2, CallTimeout: 50 * time.Millisecond}, func(w *simtest.World) {
				d := &desk{w: w}
				w.Net().Start(1, func(env *labrpc.Env) {
					env.Serve(d)
					env.Serve(&clerk{env, w})
				})
				var peer *labrpc.ClientEnd
				w.Net().Start(0, func(env *labrpc.Env) { peer = env.Peers()[1] })
				ask := func(n int) bool { return peer.Call("desk.Ask", &Slip{n}, new(Slip)) }
				require.True(w, ask(1))
				reached := w.Net().CrashAt(0, c.at)
				peer.Call("clerk.Peek", &Slip{}, new(Slip))
				for n := 2; n < 5; n++ {
					ask(n)
				}
				<-reached
				require.Equal(w, c.want, d.asked())
			})
		})
	}
}

// A crash point that is not reached in this incarnation remains for the next. A
// Save that was lost in a crash does not count. Each crash point is reached once.
func TestCrashPointOutlivesALife(t *testing.T) {
	events := withClerk(t, slowDisk, func(o *office) {
		reached := o.Net().CrashAt(1, labrpc.AfterSave(2))
		ok, _ := o.ask("Vote", 1)
		require.True(o, ok)
		go o.ask("Vote", 2)
		o.Sleep(5 * time.Millisecond)
		o.Net().Crash(1)
		o.Net().Restart(1)
		o.Sleep(100 * time.Millisecond)
		select {
		case <-reached:
			o.Errorf("a lost Save was counted")
		default:
		}
		go o.ask("Vote", 3)
		<-reached
		o.Sleep(100 * time.Millisecond)
		o.Net().Restart(1)
		ok, _ = o.ask("Vote", 4)
		require.True(o, ok)
	})
	require.Contains(t, story(events), "crash after save 2")
}

func TestCrashPointIsCancelled(t *testing.T) {
	simtest.Run(t, simtest.Options{Nodes: 1}, func(w *simtest.World) {
		var env *labrpc.Env
		w.Net().Start(0, func(e *labrpc.Env) { env = e })
		w.Net().CrashAt(0, labrpc.AfterSave(2))
		env.Persister().Save(nil, nil)
		w.Net().CancelCrash(0)
		env.Persister().Save(nil, nil)
		require.True(w, w.Net().Up(0))
	})
}

// Kill is called as in Crash.
func TestKillIsCalledAtACrashPoint(t *testing.T) {
	simtest.Run(t, simtest.Options{Nodes: 1}, func(w *simtest.World) {
		m := &mortal{make(chan struct{})}
		var env *labrpc.Env
		w.Net().Start(0, func(e *labrpc.Env) {
			env = e
			env.Serve(m)
		})
		w.Net().CrashAt(0, labrpc.AfterSave(1))
		env.Persister().Save(nil, nil)
		<-m.killed
		require.False(w, w.Net().Up(0))
	})
}
