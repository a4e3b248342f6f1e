package trace_test

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/trace"
	"distlabs/labrpc/trace/tracetest"
)

// The pictures of a long run start with what has happened before the page's first event.
func TestWindowOfALongRun(t *testing.T) {
	run := trace.Trace{Header: trace.Header{Nodes: []string{"node 0", "node 1"}}}
	run.Events = []trace.Event{{ID: 1, Kind: trace.Crash, Node: 1}}
	for id := int64(2); id < 100; id++ {
		run.Events = append(run.Events, trace.Event{ID: id, Kind: trace.LogLine, Text: `"before":7,"unread":true`})
	}
	run.Events = append(run.Events, trace.Event{ID: 100, Kind: trace.Violation, Node: trace.Nobody})
	var page bytes.Buffer
	require.NoError(t, trace.WriteHTML(&page, run, trace.HTMLOptions{Max: 20, States: []trace.Event{
		{Cause: 2, Key: "count", Value: "outdated"},
		{Cause: 3, Key: "count", Value: "2", Text: "on disk"},
	}}))
	require.Equal(t, trace.Window{Before: 80, Violation: 100}, trace.WindowOf(page.Bytes()))
	require.False(t, trace.IsUnread(page.Bytes()), "a student's text is not the page's data")
	require.False(t, bytes.Contains(page.Bytes(), []byte("outdated")))

	nodes, err := tracetest.LastPicture(page.Bytes())
	require.NoError(t, err)
	require.Equal(t, map[string]string{"count": "2"}, nodes[0].States)
	require.Equal(t, map[string]string{"count": "on disk"}, nodes[0].Sources)
	require.True(t, nodes[1].Down)
}
