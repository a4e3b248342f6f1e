package simtest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/result"
	"distlabs/labrpc/trace"
)

// What the run did most comes before the places where its goroutines wait.
func TestTrafficOfFailure(t *testing.T) {
	f := &result.Failure{Rule: result.RealBudget, Detail: []string{"The test waits for a sleep."}}
	addTraffic(f, trace.Trace{Events: make([]trace.Event, 3)})
	require.Len(t, f.Detail, 1)
	events := make([]trace.Event, 1500)
	for i := range events {
		events[i] = trace.Event{ID: int64(i) + 1, Kind: trace.Send, Method: "Torrent.Have"}
	}
	addTraffic(f, trace.Trace{Events: events})
	require.Equal(t, "1,500 messages so far, most of them Torrent.Have.", f.Detail[0])
}
