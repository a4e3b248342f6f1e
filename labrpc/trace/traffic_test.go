package trace

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTraffic(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make test-all runs it")
	}
	sent := func(method string, n int) []Event {
		return slices.Repeat([]Event{{ID: 1, Kind: Send, Method: method}, {ID: 2, Kind: Deliver, Method: method}}, n)
	}
	for _, c := range []struct {
		events []Event
		want   string
	}{
		{nil, ""},
		{sent("Node.Ask", busy-1), ""},
		{
			append(sent("Torrent.Ask", 5000), sent("Torrent.Have", 15000)...),
			"20,000 messages so far, most of them Torrent.Have",
		},
		{
			slices.Concat(sent("A.A", 400), sent("A.B", 400), sent("A.C", 450)),
			"1,250 messages so far, 36% of them A.C",
		},
		{
			append([]Event{{ID: 7}}, sent("Node.Ask", 1_234_567)...),
			"more than 1,234,567 messages so far, most of them Node.Ask",
		},
	} {
		require.Equal(t, c.want, Trace{Events: c.events}.Traffic())
	}
}
