package linear_test

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/linear"
	runresult "distlabs/labrpc/result"
	"distlabs/labrpc/simtest"
)

// A store is a server that executes commands.
type store struct {
	stale bool // a Get returns the value before the last change

	mu          sync.Mutex // protects the fields below
	now, before map[string]held
}

type DoArgs struct{ Op, Key, Value string }

type DoReply struct {
	Value   string
	Version int64
	OK      bool
}

func (s *store) Do(args *DoArgs, reply *DoReply) {
	s.mu.Lock()
	defer s.mu.Unlock()
	from := s.now
	if s.stale && args.Op == "Get" {
		from = s.before
	}
	next, out := kv.Step(from[args.Key], command{op: args.Op, key: args.Key, value: args.Value})
	if args.Op != "Get" {
		s.before[args.Key], s.now[args.Key] = s.now[args.Key], next
	}
	*reply = DoReply{Value: out.value, Version: out.version, OK: out.ok}
}

// watched runs clients of a store and checks their history.
func watched(t *testing.T, stale bool) {
	names := []string{"the store", "another", "clients"}
	link := labrpc.Link{Delay: labrpc.Uniform(time.Millisecond, 9*time.Millisecond)}
	simtest.Run(t, simtest.Options{Lab: "lab0-linear", Nodes: 3, Names: names, Link: link}, func(w *simtest.World) {
		h := linear.NewHistory(kv, w.Now)
		h.Watch(w)
		w.Net().Start(0, func(env *labrpc.Env) {
			env.Serve(&store{stale: stale, now: make(map[string]held), before: make(map[string]held)})
		})
		w.Net().Start(1, func(*labrpc.Env) {})
		var busy sync.WaitGroup
		for number := range 3 {
			client := h.Client(number)
			busy.Go(func() {
				w.Sleep(time.Duration(number) * time.Millisecond)
				for call := range 20 {
					c := command{op: []string{"Append", "Get"}[call%2], key: []string{"x", "y<"}[call/2%2], value: "v"}
					op := client.Begin(c.key, c)
					var reply DoReply
					if w.Net().Ends(2)[0].Call("store.Do", &DoArgs{Op: c.op, Key: c.key, Value: c.value}, &reply) {
						op.End(result{value: reply.Value, version: reply.Version, ok: reply.OK})
					}
				}
			})
		}
		w.Sleep(10 * time.Millisecond)
		w.Net().Crash(1)
		w.Notef("another server is down")
		w.Sleep(10 * time.Millisecond)
		w.Net().Start(1, func(*labrpc.Env) {})
		busy.Wait()
		require.Equal(w, 60, h.Len())
		require.Empty(w, h.Open())
	})
}

func TestWatchedRight(t *testing.T) { watched(t, false) }

// Tests that have to fail run in a separate process.
const child = "LINEAR_WATCHED"

func mayFail(t *testing.T) {
	if os.Getenv(child) == "" {
		t.Skip("TestWatched runs this test")
	}
}

func TestWatchedStale(t *testing.T) {
	mayFail(t)
	watched(t, true)
}

// A call returns a wrong result without a reply. An earlier call has received one.
func TestWatchedSilent(t *testing.T) {
	mayFail(t)
	simtest.Run(t, simtest.Options{Lab: "lab0-linear", Nodes: 2}, func(w *simtest.World) {
		h := linear.NewHistory(kv, w.Now)
		h.Watch(w)
		w.Net().Start(0, func(env *labrpc.Env) {
			env.Serve(&store{now: make(map[string]held), before: make(map[string]held)})
		})
		require.True(w, w.Net().Ends(1)[0].Call("store.Do", &DoArgs{
			Op:    "Append",
			Key:   "x",
			Value: "v",
		}, new(DoReply)))
		op := h.Client(0).Begin("x", command{op: "Get", key: "x"})
		w.Sleep(time.Millisecond)
		op.End(result{version: 7})
	})
}

func TestWatchedHard(t *testing.T) {
	mayFail(t)
	simtest.Run(t, simtest.Options{Lab: "lab0-linear"}, func(w *simtest.World) { silentCrowd(40, "?").Watch(w) })
}

// An illegal history fails the run and leaves a picture, which is the same each time.
// A history that cannot be decided makes the run undecided.
func TestWatched(t *testing.T) {
	t.Run("stale", func(t *testing.T) {
		t.Parallel()
		r, picture := watchedBy(t, "TestWatchedStale")
		require.Equal(t, runresult.Violation, r.Failure.Cause)
		require.Equal(t, linear.Linearizable, r.Failure.Rule)
		require.Equal(t, []string{linear.PictureFile}, r.Failure.Files)
		require.NotEmpty(t, r.Failure.Detail)
		require.Contains(t, r.Failure.Text, "from the store at ")
		require.Len(t, r.Failure.Evidence, 2, "the replies that contradict each other")
		require.Less(t, r.Failure.At, r.Virtual)
		for _, text := range []string{"Append(", `"crash"`, `"restart"`, "another server is down", "another"} {
			require.Contains(t, string(picture), text)
		}
		again, same := watchedBy(t, "TestWatchedStale")
		require.Equal(t, r.Failure, again.Failure)
		require.True(t, bytes.Equal(picture, same), "two runs have different pictures")
	})
	t.Run("silent", func(t *testing.T) {
		t.Parallel()
		r, _ := watchedBy(t, "TestWatchedSilent")
		require.Equal(t, linear.Linearizable, r.Failure.Rule)
		require.NotContains(t, r.Failure.Text, " from ")
	})
	t.Run("hard", func(t *testing.T) {
		t.Parallel()
		r, _ := watchedBy(t, "TestWatchedHard")
		require.Equal(t, runresult.Undecided, r.Failure.Cause)
		require.Equal(t, linear.Linearizable, r.Failure.Rule)
		require.False(t, r.Passed)
	})
}

// watchedBy runs one of the tests that fail and returns its result and picture.
func watchedBy(t *testing.T, test string) (r *runresult.Result, picture []byte) {
	bin, err := os.Executable()
	require.NoError(t, err)
	dir := t.TempDir()
	cmd := exec.CommandContext(t.Context(), bin, "-test.run", "^"+test+"$",
		"-test.artifacts", "-test.outputdir", dir, "-test.cpu", "1")
	cmd.Env = append(os.Environ(), child+"=1")
	out, err := cmd.CombinedOutput()
	var exit *exec.ExitError
	require.True(t, errors.As(err, &exit), "%v: %s", err, out)
	require.NoError(t, filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		switch filepath.Base(path) {
		case runresult.File:
			r, err = runresult.Read(path)
		case linear.PictureFile:
			picture, err = os.ReadFile(path)
		}
		return err
	}))
	require.NotNil(t, r, "%s", out)
	require.Contains(t, string(out), r.Failure.Text)
	return r, picture
}
