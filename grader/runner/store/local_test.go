package store

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// The queue of a file hands out chunks in order, each once until it has ended. The first error ends the work.
func TestLocalQueue(t *testing.T) {
	q := newLocalQueue()
	put := []Chunk{chunk(0), chunk(1), chunk(2)}
	require.NoError(t, q.Add(t.Context(), append(put, put...)))
	var seen []int
	err := q.work(t.Context(), 1, func(ctx context.Context, c Chunk, _ int) (bool, error) {
		seen = append(seen, c.Run)
		require.NoError(t, q.Add(ctx, []Chunk{c}), "it is worked on")
		if c == chunk(2) {
			return false, os.ErrInvalid
		}
		return c == chunk(0), nil
	})
	require.ErrorIs(t, err, os.ErrInvalid)
	require.Equal(t, []int{0, 1, 2}, seen)
	require.Empty(t, q.waiting, "it is empty after the work")
	require.Empty(t, q.known)
}

// A file of an earlier version has the tables of a queue, binaries and unused space. Opening it removes the
// binaries and the space, and keeps the results and the files of runs.
func TestAnOlderFileIsCompacted(t *testing.T) {
	path := filepath.Join(t.TempDir(), "grader.db")
	s, err := Open(t.Context(), path, Work)
	require.NoError(t, err)
	random := func(first byte) []byte { // it cannot be compressed
		data := make([]byte, 4<<20)
		x := uint32(first) + 1
		for i := range data {
			x = x*1664525 + 1013904223
			data[i] = byte(x >> 24)
		}
		return data
	}
	plain, err := s.PutBlob(t.Context(), random(1))
	require.NoError(t, err)
	trace, err := s.PutBlob(t.Context(), []byte("a trace"))
	require.NoError(t, err)
	task := Task{Key: "task", Suite: "suite", Spec: []byte(`{"plain":"` + plain + `"}`)}
	require.NoError(t, s.PutTask(t.Context(), "b", "ada", task, 1))
	_, err = s.Record(t.Context(), Result{Key: "k", Suite: "suite", Run: 1, Verdict: "pass"})
	require.NoError(t, err)
	_, err = s.db.ExecContext(t.Context(),
		`CREATE TABLE river_job (id integer PRIMARY KEY, state text); INSERT INTO river_job VALUES (1, 'running')`)
	require.NoError(t, err)
	require.NoError(t, s.Close())
	require.Greater(t, size(path), int64(4<<20))

	s, err = Open(t.Context(), path, Work)
	require.NoError(t, err)
	all, err := s.Results(t.Context(), "suite")
	require.NoError(t, err)
	require.Len(t, all, 1)
	there, err := s.HasBlob(t.Context(), plain)
	require.NoError(t, err)
	require.False(t, there)
	data, err := s.Blob(t.Context(), trace)
	require.NoError(t, err)
	require.Equal(t, "a trace", string(data))
	require.NoError(t, s.Close())
	require.Less(t, size(path), int64(1<<20))
}

func chunk(run int) Chunk { return Chunk{Task: "task", Part: "1A", Tests: 2, Run: run, Runs: 1} }
