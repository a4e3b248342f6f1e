package simtest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
)

func TestFloodNamesTheSleep(t *testing.T) {
	if testing.Short() && labrpc.RaceEnabled {
		t.Skip("thousands of goroutines are slow under the race detector")
	}
	for _, test := range []string{"TestFlood", "TestFloodAfterCrash", "TestFloodAtEnd"} {
		t.Run(test, func(t *testing.T) {
			dir := t.TempDir()
			p := startWith(t, order.Order{Floods: true, Files: dir}, "^"+test+"$")
			f := p.result(t).Failure
			require.NotNil(t, f)
			require.Equal(t, result.TinySleeps, f.Rule)
			require.Contains(t, f.Text, "node.go:14")
		})
	}
}
