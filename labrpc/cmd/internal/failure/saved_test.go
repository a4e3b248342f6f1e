package failure

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/trace"
)

// Of a large trace, only the end is read. The header is always read.
func TestReadEnd(t *testing.T) {
	path := filepath.Join(t.TempDir(), "trace.jsonl")
	f, err := os.Create(path)
	require.NoError(t, err)
	var events []trace.Event
	for id := range int64(1000) {
		events = append(events, trace.Event{ID: id + 1, Kind: trace.Note, Node: trace.Nobody, Text: "a line"})
	}
	require.NoError(t, trace.Write(f, trace.Header{Lab: "lab1-toy", Seed: 8146}, events))
	require.NoError(t, f.Close())

	all, err := ReadTrace(path)
	require.NoError(t, err)
	require.Len(t, all.Events, 1000)
	end, err := run.ReadEnd(path, 5000)
	require.NoError(t, err)
	require.Equal(t, uint64(8146), end.Header.Seed)
	require.Equal(t, int64(1000), end.Events[len(end.Events)-1].ID)
	require.Less(t, len(end.Events), 500)
	require.Greater(t, len(end.Events), 10)
}

func TestTraceBeyondTheLimit(t *testing.T) {
	path := filepath.Join(t.TempDir(), "trace.jsonl")
	require.NoError(t, os.WriteFile(path, nil, 0o600))
	require.NoError(t, os.Truncate(path, maxTraceBytes+1))
	_, err := ReadTrace(path)
	require.ErrorContains(t, err, "256 MB")
}
