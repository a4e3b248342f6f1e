package postgres

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/store"
	"distlabs/grader/runner/store/storetest"
)

// onBoth runs a test with a file and with a server. open opens the same database each time.
func onBoth(t *testing.T, test func(t *testing.T, open func() *store.Store)) {
	t.Run("file", func(t *testing.T) {
		path := filepath.Join(t.TempDir(), "a folder", "grader.db")
		test(t, func() *store.Store {
			s, err := store.Open(t.Context(), path, store.Work)
			require.NoError(t, err)
			return s
		})
	})
	t.Run("server", func(t *testing.T) {
		address := storetest.Postgres(t).Address
		test(t, func() *store.Store {
			s, err := store.Open(t.Context(), address, store.Work)
			require.NoError(t, err)
			return s
		})
	})
}

// rawOf opens a server without a store.
func rawOf(t *testing.T, address string) *server {
	t.Helper()
	db, s, err := servers{}.Open(t.Context(), address, store.Look, "")
	require.NoError(t, err)
	t.Cleanup(func() {
		require.NoError(t, db.Close())
		s.Close()
	})
	return s.(*server)
}

func result(key string, run int, verdict string) store.Result {
	return store.Result{
		Key:     key,
		Suite:   "suite",
		Test:    "TestX",
		Run:     run,
		Verdict: verdict,
		Cause:   "race",
		Rule:    "DataRace",
		Outcome: []byte(`{"a":1}`),
		Worker:  "w",
		Sandbox: "box",
		Took:    5 * time.Millisecond,
		At:      time.UnixMilli(1000),
	}
}

// The first result with a key stays, also after the database was closed.
func TestTheFirstResultStays(t *testing.T) {
	onBoth(t, func(t *testing.T, open func() *store.Store) {
		s := open()
		first, err := s.Record(t.Context(), result("k", 3, "pass"))
		require.NoError(t, err)
		require.True(t, first)
		first, err = s.Record(t.Context(), result("k", 3, "fail"))
		require.NoError(t, err)
		require.False(t, first)
		require.NoError(t, s.Close())

		s = open()
		defer s.Close()
		all, err := s.Outcomes(t.Context(), "suite")
		require.NoError(t, err)
		require.Equal(t, map[string]store.Result{"k": {
			Key:     "k",
			Test:    "TestX",
			Run:     3,
			Verdict: "pass",
			Cause:   "race",
			Rule:    "DataRace",
			Outcome: []byte(`{"a":1}`),
		}}, all)
		some, err := s.ResultsOf(t.Context(), "suite", "TestY")
		require.NoError(t, err)
		require.Empty(t, some)
		boxes, err := s.Sandboxes(t.Context(), "suite")
		require.NoError(t, err)
		require.Equal(t, []string{"box"}, boxes)

		n, err := s.Forget(t.Context(), "suite", "pass")
		require.NoError(t, err)
		require.EqualValues(t, 1, n)
		first, err = s.Record(t.Context(), result("k", 3, "fail"))
		require.NoError(t, err)
		require.True(t, first, "the run was made again")
	})
}

func TestBlobs(t *testing.T) {
	onBoth(t, func(t *testing.T, open func() *store.Store) {
		s := open()
		defer s.Close()
		data := make([]byte, 1<<20)
		copy(data, "mostly zeros")
		digest, err := s.PutBlob(t.Context(), data)
		require.NoError(t, err)
		again, err := s.PutBlob(t.Context(), data)
		require.NoError(t, err)
		require.Equal(t, digest, again)
		back, err := s.Blob(t.Context(), digest)
		require.NoError(t, err)
		require.Equal(t, data, back)
	})
}

// A student's folder may have a name in Latin-1.
func TestNamesThatAreNotUTF8(t *testing.T) {
	onBoth(t, func(t *testing.T, open func() *store.Store) {
		s := open()
		defer s.Close()
		const name = "Zo\xeb"
		task := store.Task{Key: "task", Suite: "suite", Spec: []byte("{}")}
		require.NoError(t, s.PutTask(t.Context(), "b", name, task, 1))
		require.NoError(t, s.Renew(t.Context(), "b", []string{name}))
		require.NoError(t, s.Replace(t.Context(), "b", name, task.Key))
		needs, err := s.Needs(t.Context())
		require.NoError(t, err)
		require.Len(t, needs, 1)

		_, err = s.Erase(t.Context(), name)
		require.NoError(t, err)
		needs, err = s.Needs(t.Context())
		require.NoError(t, err)
		require.Empty(t, needs)
	})
}

// A new batch with the same name replaces the tasks of the old one.
func TestTasksOfABatch(t *testing.T) {
	onBoth(t, func(t *testing.T, open func() *store.Store) {
		s := open()
		defer s.Close()
		require.NoError(t, s.Begin(t.Context(), "b"))
		want := store.Task{Key: "task", Suite: "suite", Spec: []byte(`{"x":1}`)}
		require.NoError(t, s.PutTask(t.Context(), "b", "ada", want, 7))
		require.NoError(t, s.PutTask(t.Context(), "b", "ada", want, 8))
		for i, verdict := range []string{"pass", "fail", "broken"} {
			_, err := s.Record(t.Context(), result(fmt.Sprint(i), i, verdict))
			require.NoError(t, err)
		}
		got, found, wanted, err := s.Task(t.Context(), "task")
		require.NoError(t, err)
		require.True(t, found)
		require.True(t, wanted)
		require.Equal(t, want, got)
		needs, err := s.Needs(t.Context())
		require.NoError(t, err)
		require.Equal(t, []store.Need{{Batch: "b", Student: "ada", Task: want, Planned: 8}}, needs)
		made, err := s.Made(t.Context(), "b")
		require.NoError(t, err)
		require.Equal(t, map[string]int{"suite": 3}, made)
		workers, err := s.Workers(t.Context())
		require.NoError(t, err)
		require.Equal(t, []store.Worker{{Name: "w", Made: 3, Last: time.UnixMilli(1000)}}, workers)

		require.NoError(t, s.Begin(t.Context(), "b"))
		_, found, wanted, err = s.Task(t.Context(), "task")
		require.NoError(t, err)
		require.True(t, found)
		require.False(t, wanted)
		_, found, _, err = s.Task(t.Context(), "none")
		require.NoError(t, err)
		require.False(t, found)
	})
}

// works runs a worker until enough chunks have ended, and returns how often each was started.
func works(t *testing.T, s *store.Store, version string, enough int,
	put []store.Chunk, do store.Do) map[store.Chunk]int {
	t.Helper()
	ctx, stop := context.WithTimeout(t.Context(), time.Minute)
	defer stop()
	var mu sync.Mutex
	begun := make(map[store.Chunk]int)
	ended := 0
	q, err := s.Queue(version)
	require.NoError(t, err)
	require.NoError(t, q.Add(ctx, put))
	require.NoError(t, q.Add(ctx, put), "the same chunks again")
	desk := store.Desk{Name: "w", Places: 2, Longest: 10 * time.Second, Log: t.Output()}
	err = s.Work(ctx, version, desk, func(ctx context.Context, c store.Chunk, n int) (bool, error) {
		mu.Lock()
		begun[c]++
		mu.Unlock()
		more, err := do(ctx, c, n)
		mu.Lock()
		defer mu.Unlock()
		if !more && err == nil {
			if ended++; ended == enough {
				stop()
			}
		}
		return more, err
	})
	require.NoError(t, err)
	require.Equal(t, enough, ended)
	return begun
}

func chunk(run int) store.Chunk {
	return store.Chunk{Task: "task", Part: "1A", Tests: 2, Run: run, Runs: 1}
}

// A server hands out a chunk once, or again if its worker stopped or failed, and only to workers of the same version.
// A chunk that has ended can be added again. The smallest pool of connections is enough for all this.
func TestQueue(t *testing.T) {
	address := storetest.Postgres(t).Address
	_, err := store.Open(t.Context(), address+"&pool_max_conns=1", store.Work)
	require.ErrorContains(t, err, "at least 2")
	s, err := store.Open(t.Context(), address+"&pool_max_conns=2", store.Work)
	require.NoError(t, err)
	defer s.Close()
	other, err := s.Queue("v2")
	require.NoError(t, err)
	require.NoError(t, other.Add(t.Context(), []store.Chunk{chunk(9)}))

	fails, stops := chunk(1), chunk(2)
	var mu sync.Mutex
	seen := make(map[store.Chunk]int)
	chunks := []store.Chunk{chunk(0), fails, stops}
	begun := works(t, s, "v1", 3, chunks, func(_ context.Context, c store.Chunk, _ int) (bool, error) {
		mu.Lock()
		defer mu.Unlock()
		seen[c]++
		if seen[c] == 1 && c == fails {
			return false, os.ErrInvalid
		}
		return seen[c] == 1 && c == stops, nil
	})
	require.Equal(t, map[store.Chunk]int{chunk(0): 1, fails: 2, stops: 2}, begun)
	begun = works(t, s, "v1", 1, []store.Chunk{chunk(0)},
		func(context.Context, store.Chunk, int) (bool, error) { return false, nil })
	require.Equal(t, map[store.Chunk]int{chunk(0): 1}, begun)
	waiting, running, err := s.Waiting(t.Context())
	require.NoError(t, err)
	require.Equal(t, map[string]int{"v2": 1}, waiting)
	require.Empty(t, running)
}

// The chunks of a killed worker are handed out again when another worker checks. Those of a running worker are not.
func TestTheDeadAreFound(t *testing.T) {
	address := storetest.Postgres(t).Address
	s, err := store.Open(t.Context(), address, store.Work)
	require.NoError(t, err)
	defer s.Close()
	q, err := s.Queue("v")
	require.NoError(t, err)
	require.NoError(t, q.Add(t.Context(), []store.Chunk{chunk(0), chunk(1)}))
	raw := rawOf(t, address)
	_, err = raw.db.ExecContext(t.Context(), `UPDATE river_job SET state = 'running', attempt = 1, attempted_at = now(),
		attempted_by = ARRAY['first', CASE WHEN args->>'run' = '0' THEN 'dead' ELSE 'living' END]`)
	require.NoError(t, err)
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	require.NoError(t, raw.vouch(ctx, "living", "v", func(err error) { t.Error(err) }))
	begun := works(t, s, "v", 1, nil, func(_ context.Context, _ store.Chunk, begun int) (bool, error) {
		require.Equal(t, 2, begun)
		return false, nil
	})
	require.Equal(t, map[store.Chunk]int{chunk(0): 1}, begun)
	_, running, err := s.Waiting(t.Context())
	require.NoError(t, err)
	require.Equal(t, map[string]int{"v": 1}, running)
}
