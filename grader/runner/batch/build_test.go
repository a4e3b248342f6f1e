package batch

import (
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// Builds run one after the other until one succeeds, and then at the same time.
func TestFirstBuildIsAlone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFirstBuild()
		var begun, running, most atomic.Int32
		build := func() error {
			defer running.Add(-1)
			n := running.Add(1)
			if begun.Add(1) <= 2 {
				require.EqualValues(t, 1, n)
			}
			most.Store(max(most.Load(), n))
			time.Sleep(time.Second)
			if begun.Load() == 1 {
				return errors.New("does not compile")
			}
			return nil
		}
		begin := time.Now()
		var all sync.WaitGroup
		for range 5 {
			all.Go(func() { _ = f.before(t.Context(), build) })
		}
		all.Wait()
		require.Equal(t, 3*time.Second, time.Since(begin), "two alone, and three together")
		require.EqualValues(t, 3, most.Load())
	})
}
