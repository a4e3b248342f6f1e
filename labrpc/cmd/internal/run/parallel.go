package run

import (
	"context"
	"sync"
	"sync/atomic"
)

// InOrder calls run n times, partly in parallel, and calls done with the outcomes in the
// order of their numbers. It returns early if run returns an error, or if ctx ends.
func InOrder[T any](ctx context.Context, n, parallel int,
	run func(context.Context, int) (T, error), done func(T)) error {
	ctx, cancel := context.WithCancelCause(ctx)
	outcomes := make([]chan T, n)
	for i := range outcomes {
		outcomes[i] = make(chan T, 1)
	}
	var started atomic.Int64
	var workers sync.WaitGroup
	defer workers.Wait()
	defer cancel(nil)
	for range max(1, min(parallel, n)) {
		workers.Go(func() {
			for {
				i := int(started.Add(1)) - 1
				if i >= n || ctx.Err() != nil {
					return
				}
				o, err := run(ctx, i)
				if err != nil {
					cancel(err)
					return
				}
				outcomes[i] <- o
			}
		})
	}
	for _, o := range outcomes {
		if ctx.Err() != nil { // done may have ended it
			return context.Cause(ctx)
		}
		select {
		case o := <-o:
			done(o)
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	return nil
}
