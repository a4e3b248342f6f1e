package sandbox

import (
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestEndlessOutputIsNotSlowedDown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, line := &batching{to: io.Discard}, make([]byte, 1<<10)
		pausesFor := func(bytes int) time.Duration {
			began := time.Now()
			for range bytes / len(line) {
				_, err := b.Write(line)
				require.NoError(t, err)
			}
			return time.Since(began)
		}
		require.Positive(t, pausesFor(batchedBytes))
		require.Zero(t, pausesFor(batchedBytes))
	})
}
